package labkit.processes;

import codec.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import labkit.cluster.ProcessGoneException;
import labkit.processes.Frame.Kind;
import labkit.usercode.RemoteThrowable;
import labrpc.hooks.Transport;
import org.jspecify.annotations.Nullable;

/**
 * One end of the connection between the test's process and a node, a process that runs a server or
 * clerk. Each end exports numbered objects, which the other end calls through an interface. {@link
 * Values} defines which arguments and results are supported.
 *
 * <p>Threading: any thread may call. One thread passes incoming frames (messages) to {@link
 * #onFrame}.
 */
@SuppressWarnings("this-escape") // Values does not use the connection until the first call
public abstract class Connection {

  /** The exit status of a node whose standard input or output is closed. */
  public static final int EXIT_DISCONNECTED = 113;

  /** An object, and the interface ({@code contract}) through which the other end may call it. */
  private record Exported(Class<?> contract, Object object) {}

  /** Forwards a proxy's calls to an object at the other end. */
  private record Stub(Connection connection, int objectId) implements InvocationHandler {

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
        throws Throwable {
      if (method.getDeclaringClass() == Object.class) {
        return method.invoke(this, arguments);
      }
      return connection.invoke(objectId, method, arguments == null ? new Object[0] : arguments);
    }
  }

  private final Consumer<byte[]> frameWriter;
  private final int maxIncomingCalls;
  private final Values values = new Values(this);
  private final AtomicInteger nextObjectId = new AtomicInteger();
  private final Map<Integer, Exported> exported = new ConcurrentHashMap<>();
  private final AtomicInteger lastCallId = new AtomicInteger();
  private final Map<Integer, CompletableFuture<Frame>> pendingCalls = new ConcurrentHashMap<>();
  private final AtomicInteger incomingCalls = new AtomicInteger();
  private final List<Runnable> closeActions = Collections.synchronizedList(new ArrayList<>());
  private volatile boolean isClosed;

  /**
   * @param frameWriter sends frames to the other end, in the order in which it is called
   * @param maxIncomingCalls how many calls the other end may have outstanding
   */
  protected Connection(Consumer<byte[]> frameWriter, int maxIncomingCalls) {
    this.frameWriter = frameWriter;
    this.maxIncomingCalls = maxIncomingCalls;
  }

  // ---- Objects

  /** Lets the other end call an object through an interface, and returns the object's ID. */
  public final int export(Class<?> contract, Object object) {
    int id = nextObjectId.getAndIncrement();
    exported.put(id, new Exported(contract, object));
    return id;
  }

  protected final Object exportedObject(int id) {
    Exported found = exported.get(id);
    if (found == null) {
      throw new BadFrameException("a call to an unknown object: " + id);
    }
    return found.object;
  }

  /** Creates a proxy for an object that the other end has exported. */
  public final <T> T proxy(Class<T> contract, int objectId) {
    return contract.cast(
        Proxy.newProxyInstance(
            contract.getClassLoader(), proxyInterfaces(contract), new Stub(this, objectId)));
  }

  protected Class<?>[] proxyInterfaces(Class<?> contract) {
    return new Class<?>[] {contract};
  }

  /** The connection behind a proxy, or null if the object is not one. */
  public static @Nullable Connection ofProxy(Object proxy) {
    return handlerOf(proxy) instanceof Stub stub ? stub.connection : null;
  }

  /** The ID of the remote object behind one of this connection's proxies, or -1. */
  final int remoteIdOf(Object object) {
    return handlerOf(object) instanceof Stub(Connection owner, int id) && owner.equals(this)
        ? id
        : -1;
  }

  private static @Nullable InvocationHandler handlerOf(Object object) {
    return Proxy.isProxyClass(object.getClass()) ? Proxy.getInvocationHandler(object) : null;
  }

  // ---- Outgoing calls

  /** Whether this is a server's kill(), which each lab's interface declares for itself. */
  protected static boolean isKill(Method method) {
    return method.getName().equals("kill") && method.getParameterCount() == 0;
  }

  /** Receives each call to a proxy. Subclasses intercept some calls, and forward the rest. */
  protected @Nullable Object invoke(int objectId, Method method, @Nullable Object... arguments)
      throws Throwable {
    return call(objectId, method, arguments);
  }

  /**
   * Calls a remote object, and waits for the result unless the method is one-way.
   *
   * @throws ProcessGoneException if the other end exits first
   * @throws BadFrameException if the reply is malformed
   */
  protected final @Nullable Object call(int objectId, Method method, @Nullable Object... arguments)
      throws InterruptedException {
    Signature signature = Signature.of(method);
    List<byte @Nullable []> parts = new ArrayList<>(2 + arguments.length);
    parts.add(Values.encodeInt(objectId));
    parts.add(signature.bytes());
    for (int i = 0; i < arguments.length; i++) {
      parts.add(values.toBytes(signature.parameters().get(i), arguments[i]));
    }
    if (signature.isOneWay()) {
      frameWriter.accept(new Frame(Kind.CALL, /* callId= */ 0, parts).toBytes());
      return null;
    }
    Frame answer = sendAndWait(parts, signature.isInterruptible());
    byte[] value = answer.parts().isEmpty() ? null : answer.parts().getFirst();
    if (answer.kind() == Kind.ANSWER) {
      return values.toObject(method.getGenericReturnType(), value);
    }
    // The copy of an exception has the original's text, but not its class.
    RuntimeException copy =
        values.<RemoteThrowable>decodeJson(RemoteThrowable.class, value).toUnchecked();
    throw answer.kind() == Kind.INVALID_RPC
        ? new IllegalArgumentException(copy.getMessage(), copy)
        : copy;
  }

  private Frame sendAndWait(List<byte @Nullable []> parts, boolean isInterruptible)
      throws InterruptedException {
    int callId = lastCallId.updateAndGet(last -> last == Integer.MAX_VALUE ? 1 : last + 1);
    byte[] request = new Frame(Kind.CALL, callId, parts).toBytes();
    CompletableFuture<Frame> answer = new CompletableFuture<>();
    pendingCalls.put(callId, answer);
    if (isClosed) {
      pendingCalls.remove(callId);
      throw new ProcessGoneException();
    }
    frameWriter.accept(request);
    try {
      return isInterruptible ? answer.get() : answer.join();
    } catch (ExecutionException | CompletionException _) {
      throw new ProcessGoneException();
    }
  }

  // ---- Incoming frames

  /**
   * Handles frames until the other end exits.
   *
   * @throws BadFrameException if a frame is malformed
   */
  public final void readAll(InputStream in) {
    try {
      Frame.readAll(in, this::onFrame);
    } catch (IOException _) {
      // The other end has exited.
    }
  }

  /** Executes a one-way call on this thread, and any other call on a new one. */
  protected void onFrame(Frame frame) {
    if (frame.kind() != Kind.CALL) {
      CompletableFuture<Frame> answer = pendingCalls.remove(frame.callId());
      if (answer == null) {
        throw new BadFrameException("a reply to a call that was never made");
      }
      answer.complete(frame);
      return;
    }
    if (frame.parts().size() < 2) { // the object ID and the method precede the arguments
      throw new BadFrameException("a call without an object or a method");
    }
    int objectId = Values.decodeInt(frame.parts().getFirst());
    Object method = values.toObject(String.class, frame.parts().get(1));
    Exported target = exported.get(objectId);
    Signature signature = target == null ? null : Signature.allOf(target.contract).get(method);
    if (target == null
        || signature == null
        || signature.parameters().size() != frame.parts().size() - 2) {
      throw new BadFrameException("a call to an unknown method: %d.%s".formatted(objectId, method));
    }
    if (signature.isOneWay()) {
      executeOneWay(frame, target.object, signature);
    } else if (incomingCalls.incrementAndGet() > maxIncomingCalls) {
      throw new BadFrameException("more than %,d calls at once".formatted(maxIncomingCalls));
    } else {
      String threadName = signature.method().getName() + "() of " + this;
      (signature.needsPlatformThread() ? Thread.ofPlatform().daemon() : Thread.ofVirtual())
          .name(threadName)
          .start(() -> executeAndReply(frame, target.object, signature));
    }
  }

  private void executeOneWay(Frame call, Object object, Signature signature) {
    try {
      execute(call, object, signature);
    } catch (BadFrameException e) {
      throw e;
    } catch (Throwable e) { // such as a null argument
      throw new BadFrameException(
          "%s() with wrong arguments: %s".formatted(signature.method().getName(), e));
    }
  }

  private void executeAndReply(Frame call, Object object, Signature signature) {
    byte[] answer;
    try {
      Object result = execute(call, object, signature);
      byte[] value = values.toBytes(signature.method().getGenericReturnType(), result);
      answer = new Frame(Kind.ANSWER, call.callId(), Collections.singletonList(value)).toBytes();
    } catch (Throwable thrown) {
      if (thrown instanceof BadFrameException bad) {
        onBadFrame(bad);
      }
      boolean isRpc = signature.method().getDeclaringClass() == Transport.class;
      Kind kind =
          isRpc && thrown instanceof IllegalArgumentException ? Kind.INVALID_RPC : Kind.THREW;
      byte[] value = Json.encode(RemoteThrowable.of(thrown));
      answer = new Frame(kind, call.callId(), List.of(value)).toBytes();
    }
    incomingCalls.decrementAndGet();
    frameWriter.accept(answer);
  }

  private @Nullable Object execute(Frame call, Object object, Signature signature)
      throws Throwable {
    @Nullable Object[] arguments = new Object[signature.parameters().size()];
    for (int i = 0; i < arguments.length; i++) {
      arguments[i] = values.toObject(signature.parameters().get(i), call.parts().get(i + 2));
    }
    return signature.invoke(object, arguments);
  }

  /** Called when an incoming call has malformed arguments. */
  protected abstract void onBadFrame(BadFrameException error);

  // ---- Closing

  final void onClose(Runnable action) {
    closeActions.add(action);
  }

  /** Fails all calls that await a result, now or later, because the other end has exited. */
  public final void close() {
    isClosed = true;
    pendingCalls.values().forEach(call -> call.completeExceptionally(new ProcessGoneException()));
    List.copyOf(closeActions).forEach(Runnable::run);
  }
}
