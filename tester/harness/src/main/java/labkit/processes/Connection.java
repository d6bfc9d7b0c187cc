package labkit.processes;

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
import labkit.ProcessGoneException;
import labkit.RemoteThrowable;
import labkit.processes.Frame.Kind;
import labrpc.json.Json;
import org.jspecify.annotations.Nullable;

/**
 * One side of the connection between the test's process and a node. Each side has numbered objects,
 * of which the other side can call the methods of one interface. {@link Values} says what can be an
 * argument or a result.
 *
 * <p>Threading: any thread may call; one thread reads the frames and passes them to {@link #take}.
 */
@SuppressWarnings("this-escape") // it is only kept until the first call
public abstract class Connection {

  /** The exit status of a node whose standard input or output is closed. */
  public static final int DISCONNECTED = 113;

  /** An object that the other side may call. */
  private record Exported(Class<?> face, Object object) {}

  /** Calls an object of the other side. */
  private record Stub(Connection connection, int object) implements InvocationHandler {

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
        throws Throwable {
      if (method.getDeclaringClass() == Object.class) {
        return method.invoke(this, arguments);
      }
      return connection.invoke(object, method, arguments == null ? new Object[0] : arguments);
    }
  }

  private final Consumer<byte[]> out;
  private final int mostCalls;
  private final Values values = new Values(this);
  private final AtomicInteger objects = new AtomicInteger();
  private final Map<Integer, Exported> exported = new ConcurrentHashMap<>();
  private final AtomicInteger calls = new AtomicInteger();
  private final Map<Integer, CompletableFuture<Frame>> open = new ConcurrentHashMap<>();
  private final AtomicInteger underWay = new AtomicInteger();
  private final List<Runnable> atEnd = Collections.synchronizedList(new ArrayList<>());
  private volatile boolean isClosed;

  /**
   * @param out writes a frame to the other side; frames keep the order of the calls
   * @param mostCalls how many calls the other side may have open
   */
  protected Connection(Consumer<byte[]> out, int mostCalls) {
    this.out = out;
    this.mostCalls = mostCalls;
  }

  // ---- objects

  /** Lets the other side call the methods of an interface; returns the number of the object. */
  public final int export(Class<?> face, Object object) {
    int number = objects.getAndIncrement();
    exported.put(number, new Exported(face, object));
    return number;
  }

  /** The object of this side with that number. */
  protected final Object exported(int number) {
    Exported found = exported.get(number);
    if (found == null) {
      throw new BadFrameException("a call to an unknown object: " + number);
    }
    return found.object;
  }

  /** A proxy for an object of the other side. */
  public final <T> T proxy(Class<T> face, int object) {
    return face.cast(
        Proxy.newProxyInstance(face.getClassLoader(), facesOf(face), new Stub(this, object)));
  }

  /** The interfaces of a proxy. */
  protected Class<?>[] facesOf(Class<?> face) {
    return new Class<?>[] {face};
  }

  /** The connection that leads to the object behind a proxy; null if it is no proxy. */
  public static @Nullable Connection of(Object proxy) {
    return stubOf(proxy) instanceof Stub stub ? stub.connection : null;
  }

  /** The number of the object on the other side for which this is a proxy; -1 if it is none. */
  final int numberOf(Object object) {
    return stubOf(object) instanceof Stub(Connection its, int number) && its.equals(this)
        ? number
        : -1;
  }

  private static @Nullable InvocationHandler stubOf(Object object) {
    return Proxy.isProxyClass(object.getClass()) ? Proxy.getInvocationHandler(object) : null;
  }

  // ---- calls to the other side

  /** Called by proxies. */
  protected @Nullable Object invoke(int object, Method method, @Nullable Object... arguments)
      throws Throwable {
    return call(object, method, arguments);
  }

  /**
   * Calls a method of an object of the other side, and waits for the answer.
   *
   * @throws ProcessGoneException if the other side has ended, or ends meanwhile
   * @throws BadFrameException if the answer makes no sense
   */
  protected final @Nullable Object call(int object, Method method, @Nullable Object... arguments)
      throws InterruptedException {
    Signature signature = Signature.of(method);
    List<byte @Nullable []> parts = new ArrayList<>(2 + arguments.length);
    parts.add(Values.ofNumber(object));
    parts.add(signature.bytes());
    for (int i = 0; i < arguments.length; i++) {
      parts.add(values.toBytes(signature.parameters().get(i), arguments[i]));
    }
    if (signature.isTold()) {
      out.accept(new Frame(Kind.CALL, 0, parts).toBytes());
      return null;
    }
    Frame answer = ask(parts, signature.isInterruptible());
    byte[] value = answer.parts().isEmpty() ? null : answer.parts().getFirst();
    if (answer.kind() == Kind.THREW) {
      throw values.<RemoteThrowable>read(RemoteThrowable.class, value).rethrown();
    }
    return values.toObject(method.getGenericReturnType(), value);
  }

  private Frame ask(List<byte @Nullable []> parts, boolean isInterruptible)
      throws InterruptedException {
    int number = calls.updateAndGet(last -> last == Integer.MAX_VALUE ? 1 : last + 1);
    byte[] question = new Frame(Kind.CALL, number, parts).toBytes();
    CompletableFuture<Frame> answer = new CompletableFuture<>();
    open.put(number, answer);
    if (isClosed) {
      open.remove(number);
      throw new ProcessGoneException();
    }
    out.accept(question);
    try {
      return isInterruptible ? answer.get() : answer.join();
    } catch (ExecutionException | CompletionException _) {
      throw new ProcessGoneException();
    }
  }

  // ---- frames from the other side

  /**
   * Handles frames until the other side ends.
   *
   * @throws BadFrameException if one makes no sense
   */
  public final void readAll(InputStream in) {
    try {
      Frame.readAll(in, this::take);
    } catch (IOException _) {
      // The other side has ended.
    }
  }

  /** Handles a frame without waiting. */
  protected void take(Frame frame) {
    if (frame.kind() != Kind.CALL) {
      CompletableFuture<Frame> question = open.remove(frame.number());
      if (question == null) {
        throw new BadFrameException("a reply to a call that was never made");
      }
      question.complete(frame);
      return;
    }
    if (frame.parts().size() < 2) {
      throw new BadFrameException("a call without an object or a method");
    }
    int object = Values.toNumber(frame.parts().getFirst());
    Object method = values.toObject(String.class, frame.parts().get(1));
    Exported called = exported.get(object);
    Signature signature = called == null ? null : Signature.allOf(called.face).get(method);
    if (called == null
        || signature == null
        || signature.parameters().size() != frame.parts().size() - 2) {
      throw new BadFrameException("a call to an unknown method: %d.%s".formatted(object, method));
    }
    if (signature.isTold()) {
      listen(frame, called.object, signature);
    } else if (underWay.incrementAndGet() > mostCalls) {
      throw new BadFrameException("more than %,d calls at once".formatted(mostCalls));
    } else {
      String thread = signature.method().getName() + "() of " + this;
      (signature.isUrgent() ? Thread.ofPlatform().daemon() : Thread.ofVirtual())
          .name(thread)
          .start(() -> answer(frame, called.object, signature));
    }
  }

  private void listen(Frame call, Object object, Signature signature) {
    try {
      execute(call, object, signature);
    } catch (BadFrameException e) {
      throw e;
    } catch (Throwable e) { // null, for instance
      throw new BadFrameException(
          "%s() with wrong arguments: %s".formatted(signature.method().getName(), e));
    }
  }

  private void answer(Frame call, Object object, Signature signature) {
    byte[] answer;
    try {
      Object result = execute(call, object, signature);
      byte[] value = values.toBytes(signature.method().getGenericReturnType(), result);
      answer = new Frame(Kind.ANSWER, call.number(), Collections.singletonList(value)).toBytes();
    } catch (Throwable thrown) {
      if (thrown instanceof BadFrameException bad) {
        isWrong(bad);
      }
      byte[] value = Json.encode(RemoteThrowable.of(thrown));
      answer = new Frame(Kind.THREW, call.number(), List.of(value)).toBytes();
    }
    underWay.decrementAndGet();
    out.accept(answer);
  }

  private @Nullable Object execute(Frame call, Object object, Signature signature)
      throws Throwable {
    @Nullable Object[] arguments = new Object[signature.parameters().size()];
    for (int i = 0; i < arguments.length; i++) {
      arguments[i] = values.toObject(signature.parameters().get(i), call.parts().get(i + 2));
    }
    return signature.invoke(object, arguments);
  }

  /** Called when a call of the other side makes no sense. */
  protected abstract void isWrong(BadFrameException call);

  // ---- the end

  /** Runs an action when the other side has ended. */
  final void atEnd(Runnable action) {
    atEnd.add(action);
  }

  /** Notes that the other side has ended: all open calls to it fail, later ones as well. */
  public final void close() {
    isClosed = true;
    open.values().forEach(call -> call.completeExceptionally(new ProcessGoneException()));
    List.copyOf(atEnd).forEach(Runnable::run);
  }
}
