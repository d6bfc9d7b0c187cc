package labkit.explain.code;

import java.util.Optional;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.explain.code.Heap.Shadow;
import labkit.simulator.InspectedThread;
import labkit.simulator.Inspection;
import labkit.simulator.fields.FieldQuery.Stop;
import org.jspecify.annotations.Nullable;

/**
 * One call of one method under {@code FIELD=}. It shows the recorder the objects that have selected
 * fields, and works out which RPC the call is dealing with. That is plain on a handler's own
 * thread. Any other, such as an event loop, deals with an RPC while a method on its stack has been
 * given that RPC's request or reply.
 */
final class FieldFrame extends StateRecorder.Frame {

  record Rpc(long number, String handler, Caller from, int to) {

    static Rpc of(Event.Sent sent) {
      String handler = sent.method().substring(sent.method().lastIndexOf('.') + 1);
      return new Rpc(sent.rpc(), handler, sent.from(), sent.to());
    }

    String describeRequest() {
      return "handling " + handler + " #" + number + " from " + from;
    }

    String describeReply() {
      return "after S" + to + "'s reply to " + handler + " #" + number;
    }
  }

  /** What one thread is doing. */
  static final class Context {
    @Nullable FieldFrame top;
    int client = Caller.TESTER;
    @Nullable Rpc lastSent;
    @Nullable Rpc served;
    boolean hasEnteredHandler;
    boolean mustStop;

    static Context running() {
      InspectedThread thread = Inspection.runningThreadOrNull();
      return thread == null ? new Context() : thread.attachment(Context.class, _ -> new Context());
    }

    /** Empty if the thread is not known to be dealing with an RPC. */
    String describeRpc() {
      for (FieldFrame frame = top; frame != null; frame = frame.parent) {
        if (frame.rpc != null) {
          return frame.rpc;
        }
      }
      return served == null ? "" : served.describeRequest();
    }
  }

  private final FieldRecorder recorder;
  private final Context thread = Context.running();
  private final @Nullable FieldFrame parent = thread.top;
  private final Method method;
  private final boolean isInConstructor;

  private @Nullable String rpc;
  private boolean isCallingRpc;

  FieldFrame(FieldRecorder recorder, Method method, @Nullable Object[] arguments) {
    super(recorder);
    this.recorder = recorder;
    this.method = method;
    isInConstructor = method.isConstructor() || (parent != null && parent.isInConstructor);
    thread.top = this;
    Rpc served = thread.served;
    if (served != null
        && !thread.hasEnteredHandler
        && arguments.length > 0
        && method.name.equals(served.handler)) {
      thread.hasEnteredHandler = true;
      label(arguments[arguments.length - 1], served.describeRequest());
      recorder.reach(Stop.Kind.RPC, served.number);
    }
    for (Object argument : arguments) {
      Object message = Previews.unwrap(argument);
      Shadow shadow = Heap.hasIdentity(message) ? recorder.findShadow(message) : null;
      rpc = shadow == null || shadow.rpc == null ? rpc : shadow.rpc;
    }
  }

  private void label(@Nullable Object message, String phrase) {
    if (Heap.hasIdentity(message)) {
      recorder.shadowOf(message).rpc = phrase;
    }
  }

  @Override
  @Nullable Step current() {
    return null;
  }

  @Override
  public void read(@Nullable Object owner, int field) {
    thread.top = this; // an exception may have ended the frames above it
    recorder.beforeAccess(owner, recorder.program.variables.get(field).owner(), isInConstructor);
  }

  @Override
  public void write(@Nullable Object owner, @Nullable Object value, int field) {
    read(owner, field);
    super.write(owner, value, field);
  }

  @Override
  public void created(Object object) {
    thread.top = this;
    recorder.onCreated(object);
  }

  @Override
  void addTarget(Shadow shadow) {
    thread.top = this;
    recorder.inspect(() -> recorder.catchUp(shadow));
    super.addTarget(shadow);
  }

  @Override
  public void call(@Nullable Object[] operands, int number) {
    super.call(operands, number);
    isCallingRpc = recorder.program.calls.get(number).isRpc();
  }

  @Override
  public void returned(@Nullable Object result) {
    thread.top = this;
    super.returned(result);
    Rpc sent = thread.lastSent;
    if (isCallingRpc && sent != null && result instanceof Optional<?> reply) {
      String phrase = sent.describeReply();
      reply.ifPresent(it -> label(it, phrase));
      onReply(reply.isPresent() ? phrase : null);
    }
  }

  /** A method that returns an object probably passes the reply on to its caller. */
  private void onReply(@Nullable String phrase) {
    rpc = phrase;
    if (parent != null && !method.model.methodTypeSymbol().returnType().isPrimitive()) {
      parent.onReply(phrase);
    }
  }

  @Override
  public boolean shouldStop() {
    boolean mustStop = thread.mustStop;
    thread.mustStop = false;
    return mustStop;
  }

  @Override
  public void exit() {
    thread.top = parent;
  }
}
