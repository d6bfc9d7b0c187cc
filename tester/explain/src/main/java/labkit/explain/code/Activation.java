package labkit.explain.code;

import java.util.Objects;
import labkit.explain.code.Heap.Shadow;
import org.jspecify.annotations.Nullable;

/** Records the steps of one call of one method, and links each to the steps that it depends on. */
final class Activation extends StateRecorder.Frame implements WriteChecks.Writer<Step> {

  private final Recorder recorder;
  private final ThreadSteps thread;
  private final int server;

  /** The activation below this one on the thread's stack. */
  final @Nullable Activation parent;

  private final @Nullable Step caller;

  /** For a lambda, the step that has captured its values. */
  private final @Nullable Step creator;

  /** By site, its latest step if it is a branch. */
  private final @Nullable Step[] branches;

  /** Null if the method's values cannot be recorded. */
  private final @Nullable ValueFrame values;

  private @Nullable Step current;

  /** The call that is in progress outside the solution, if any. */
  private @Nullable ForeignCall call;

  Activation(
      Recorder recorder, ThreadSteps thread, int server, Method method, @Nullable Step creator) {
    super(recorder.state);
    this.recorder = recorder;
    this.thread = thread;
    this.server = server;
    this.creator = creator;
    parent = thread.top;
    caller = parent != null ? parent.current : creator != null ? creator : thread.request;
    if (parent != null
        && caller != null
        && !caller.site.reached.contains(method)
        && caller.site.callees.contains(method)) {
      caller.site.reached.add(method);
    }

    branches = new Step[method.sites.size()];
    values =
        method.expressions.isEmpty()
                || recorder.program.detail == Program.Detail.STEPS
                || recorder.state.isOver
            ? null
            : new ValueFrame(
                recorder.values, method, server, parent == null ? null : parent.values, creator);
  }

  @Override
  @Nullable Step current() {
    return current;
  }

  /**
   * Whether it is the kit that calls this method now, for instance to compare or encode a value.
   */
  boolean isInKitCall(Method callee) {
    return call != null
        && !call.owner().startsWith("java/")
        && (callee.isObjectMethod()
            || call.owner().startsWith("labrpc/")
            || call.owner().startsWith("codec/json/"));
  }

  @Override
  public void step(int number) {
    call = null;
    Step innermost = thread.top == null ? null : thread.top.current;
    thread.top = this; // an exception may have ended the activations above it
    Site site = recorder.program.sites.get(number);
    Step previous = current;
    Step step = start(site);
    site.count++;
    if (previous != null) {
      finish(previous, site);
      if (previous.exit == null && innermost != null) {
        thread.onCaught(innermost);
      }
      if (site.continuesExpression || previous.exit == null) {
        step.addInput(previous);
      }
    }
    for (int i = 0; i < site.guards.size(); i++) {
      Step branch = branches[site.guards.get(i).from().index];
      if (branch != null && (step.guard == null || branch.number > step.guard.number)) {
        step.guard = branch;
      }
    }
  }

  private Step start(Site site) {
    Step step = recorder.newStep(site, thread.number, server);
    step.caller = caller;
    step.client = server < 0 && caller != null ? caller.client : thread.client;
    if (current == null) {
      step.call.incarnation =
          parent != null && caller != null
              ? caller.call.incarnation
              : recorder.incarnationOf(server);
      step.call.self = parent != null && caller != null ? caller.call.self : null;
      step.call.creator = creator;
      step.call.errand = parent == null ? thread.errand : null;
      thread.getter = null;
      if (step.isInDoOp() && step.callers().skip(1).noneMatch(Step::isInDoOp)) {
        thread.doOp = step.call;
      }
      step.call.handledRpc = parent == null ? thread.requestId : Step.NO_RPC;
    } else if (!recorder.state.isOver) {
      step.follow(current);
    }

    current = step;
    thread.latest = step;
    return step;
  }

  private void finish(Step step, Site next) {
    Site site = step.site;

    for (int i = 0; i < site.exits.size(); i++) {
      Site.Edge edge = site.exits.get(i);
      if (edge.to().equals(next)) {
        step.exit = edge;
      }
    }
    if (site.isBranch()) {
      branches[site.index] = step;
      thread.onBranch(step);
    }
  }

  /** If other steps have run in the middle of the current one, continues it with a new step. */
  private @Nullable Step resume() {
    Step firstPart = current;
    if (firstPart != null && firstPart.number < recorder.stepCount() - 1) {
      Step step = start(firstPart.site);
      step.guard = firstPart.guard;
      step.addInput(firstPart);
    }
    return current;
  }

  /** The source has returned a result to this call, or has built the reply to its RPC. */
  private void onResult(Step source) {
    Step step = resume();
    if (step != null) {
      step.addInput(source);
    }
  }

  @Override
  public void read(@Nullable Object owner, int number) {
    if (values != null) {
      values.outgoing.onFieldRead(recorder.program.variables.get(number));
    }
  }

  @Override
  public void write(@Nullable Object owner, @Nullable Object value, int number) {
    super.write(owner, value, number);
    if (current != null && !recorder.state.isOver) {
      recorder.writes.onWrite(owner, recorder.program.variables.get(number), value, this);
    }
    if (Heap.hasIdentity(value)) {
      recorder.heap.of(value, server).variable = recorder.program.variables.get(number);
    }
  }

  @Override
  public void writeElement(@Nullable Object array, int index, @Nullable Object value) {
    super.writeElement(array, index, value);
    if (current != null && !recorder.state.isOver) {
      recorder.writes.onElementWrite(array, index, value, this);
    }
  }

  @Override
  public int server() {
    return place().home().server;
  }

  @Override
  public boolean isInConstructor() {
    return place().site.method.isConstructor();
  }

  @Override
  public Step place() {
    return Objects.requireNonNull(current);
  }

  @Override
  public void call(@Nullable Object[] operands, int number) {
    super.call(operands, number);
    ForeignCall foreign = recorder.program.calls.get(number);
    call = foreign;
    if (foreign.channel() != null && Heap.hasIdentity(operands[0])) {
      Shadow channel = recorder.heap.of(operands[0], server);
      channel.variable = Objects.requireNonNullElse(channel.variable, foreign.channel());
      if (current != null) {
        current.lastCall = new Step.ChannelCall(channel, foreign.name());
        recorder.onForeignCall(current, foreign);
      }
    }
  }

  @Override
  public void returned(@Nullable Object result) {
    super.returned(result);
    thread.top = this;
    if (call == null || current == null) {
      return;
    }
    thread.latest = current;
    if (thread.reply != null) {
      onResult(thread.reply);
    }
    if (values != null) {
      values.outgoing.onReply(thread.reply);
    }
    thread.reply = null;
    call = null;
  }

  @Override
  public void evaluated(@Nullable Object result, int expression) {
    ValueFrame frame = values;
    if (frame != null) {
      // What it reads may be newer than the current step.
      Step step =
          current != null
                  && current.site.method.expressions.get(expression).isRead()
                  && !recorder.state.isOver
              ? resume()
              : current;
      recorder.state.inspect(() -> frame.onEvaluated(step, expression, result));
    }
  }

  @Override
  public void invoking(int expression) {
    Step step = current;
    ValueFrame frame = values;
    if (frame != null && step != null) {
      recorder.state.inspect(
          () -> frame.outgoing.begin(step, step.site.method.expressions.get(expression)));
    }
  }

  @Override
  public void exit() {
    thread.top = parent;
    if (parent == null) {
      thread.result = values == null ? null : values.returned;
    }
    Step last = current;
    if (last != null && !recorder.state.isOver) {
      last.call.hasReturned = true;
    }
    if (last != null
        && parent != null
        && (last.site.returnsValue || last.site.method.isConstructor())) {
      parent.onResult(last);
    }
  }
}
