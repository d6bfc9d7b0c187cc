package labkit.simulator.hooks;

/**
 * The methods of the kit's network, ApplyChannel, Persister and codecs that the simulator hooks by
 * name: to charge virtual time, to log data, or to learn what a thread is waiting for.
 */
public enum KitMethod {
  CALL(
      "labrpc/ClientEnd",
      "call",
      "(Ljava/lang/String;Ljava/lang/Object;Ljava/lang/Class;)Ljava/util/Optional;"),
  AWAIT_REPLY("labrpc/PendingCall", "awaitReply", "()[B"),
  STOP_WAITING("labrpc/Network", "removePending", "(Llabrpc/PendingCall;)V"),
  SERVE("labrpc/PendingCall", "run", "()V"),
  SERVE_DUPLICATE("labrpc/PendingCall", "runDuplicate", "()V"),
  HANDLE("labrpc/Handler", "handle", "([B)[B"),
  DELIVER("labrpc/PendingCall", "deliver", "([B)Llabrpc/PendingCall$Outcome;"),
  SEND("raft/ApplyChannel", "send", "(Lraft/ApplyMsg;)Z"),
  RECEIVE("raft/ApplyChannel", "receive", "()Ljava/util/Optional;"),
  SAVE("raft/Persister", "save", "([B[B)V"),
  SAVE_SNAPSHOT("raft/Persister", "save", "([B[B)V"),
  APPEND("raft/Persister", "append", "([B)V"),
  ENCODE("codec/Codec", "encode", "(Ljava/lang/Object;)[B"),

  ENCODE_JSON("codec/json/Json", "encode", "(Ljava/lang/Object;)[B");

  public final String owner; // the internal name of the declaring class
  public final String method;
  public final String descriptor;

  KitMethod(String owner, String method, String descriptor) {
    this.owner = owner;
    this.method = method;
    this.descriptor = descriptor;
  }

  /**
   * The local variable that the hook gets: the snapshot, a first argument that is a byte array, or
   * else the receiver.
   */
  public int argumentSlot() {
    if (this == SAVE_SNAPSHOT) {
      return 2;
    }
    return descriptor.startsWith("([B") ? 1 : 0;
  }

  /** Whether the method serializes its argument. Only the race detector hooks such methods. */
  public boolean isEncoder() {
    return method.equals(ENCODE.method);
  }

  /** Whether this method has the given internal class name and name, whatever its parameters. */
  public boolean matches(String otherOwner, String otherMethod) {
    return owner.equals(otherOwner) && method.equals(otherMethod);
  }

  public boolean isOnStack(StackTraceElement[] stack) {
    for (StackTraceElement frame : stack) {
      if (matches(frame.getClassName().replace('.', '/'), frame.getMethodName())) {
        return true;
      }
    }
    return false;
  }
}
