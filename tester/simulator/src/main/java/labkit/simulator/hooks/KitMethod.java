package labkit.simulator.hooks;

/**
 * The methods in src/main/java that the simulator knows by name. A call of one takes time, is
 * recorded, or tells what a thread waits for.
 */
public enum KitMethod {
  CALL(
      "labrpc/ClientEnd",
      "call",
      "(Ljava/lang/String;Ljava/lang/Object;Ljava/lang/Class;)Ljava/util/Optional;"),
  AWAIT_REPLY("labrpc/PendingCall", "awaitReply", "()[B"),
  STOP_WAITING("labrpc/Network", "stopsWaiting", "(Llabrpc/PendingCall;)V"),
  SERVE("labrpc/PendingCall", "run", "()V"),
  SERVE_DUPLICATE("labrpc/PendingCall", "runAgain", "()V"),
  HANDLE("labrpc/Handler", "handle", "([B)[B"),
  DELIVER("labrpc/PendingCall", "deliver", "([B)Llabrpc/PendingCall$Outcome;"),
  SEND("raft/ApplyChannel", "send", "(Lraft/ApplyMsg;)Z"),
  RECEIVE("raft/ApplyChannel", "receive", "()Ljava/util/Optional;"),
  SAVE("raft/Persister", "save", "([B[B)V"),
  APPEND("raft/Persister", "append", "([B)V"),
  ENCODE("codec/Codec", "encode", "(Ljava/lang/Object;)[B"),
  ENCODE_MESSAGE("labrpc/Codec", "encode", "(Ljava/lang/Object;)[B"),
  ENCODE_JSON("labrpc/json/Json", "encode", "(Ljava/lang/Object;)[B");

  /** Its class, as class files name it. */
  public final String owner;

  public final String method;
  public final String descriptor;

  KitMethod(String owner, String method, String descriptor) {
    this.owner = owner;
    this.method = method;
    this.descriptor = descriptor;
  }

  /** Whether it reads all of its argument. Only the search for races needs to know of that. */
  public boolean isEncoder() {
    return method.equals(ENCODE.method);
  }

  /** Whether it has this class and this name, whatever its parameters. */
  public boolean is(String otherOwner, String otherMethod) {
    return owner.equals(otherOwner) && method.equals(otherMethod);
  }

  /** Whether a thread with this stack is in the method. */
  public boolean isIn(StackTraceElement[] stack) {
    for (StackTraceElement frame : stack) {
      if (is(frame.getClassName().replace('.', '/'), frame.getMethodName())) {
        return true;
      }
    }
    return false;
  }
}
