package labkit.explain.code;

import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import labkit.explain.code.Heap.Shadow;
import labkit.explain.code.Step.Input;
import labkit.explain.code.Step.Link;
import org.jspecify.annotations.Nullable;

/** Records the steps of one call of one method, and links each to the steps that it depends on. */
final class Activation extends StateRecorder.Frame {

  private final Recorder recorder;
  private final ThreadSteps thread;
  private final int server;

  /** The activation below this one on the thread's stack. */
  final @Nullable Activation parent;

  private final @Nullable Step caller;

  /** For a lambda, the step that has captured its values. */
  private final @Nullable Step creator;

  /** By slot, the step that has last written each local variable. */
  private final @Nullable Step[] locals;

  /** By site, its latest step if it is a branch. */
  private final @Nullable Step[] branches;

  /** Null unless the Code view needs this method's values. */
  private final @Nullable ValueFrame values;

  private @Nullable Step current;

  // The call that is in progress outside the solution, if any.
  private @Nullable ForeignCall call;
  private @Nullable Shadow receiver;
  private Cell.@Nullable Write receiverBefore;

  /** Records a removal once it has returned, if it has removed anything. */
  private @Nullable Runnable removal;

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
    locals = new Step[method.localCount];
    branches = new Step[method.sites.size()];
    values =
        method.expressions.isEmpty() || recorder.state.isOver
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
        && (callee.isObjectMethod() || call.owner().startsWith("labrpc/"));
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
        link(Link.LOCAL, previous);
      }
    }
    for (int i = 0; i < site.guards.size(); i++) {
      Step branch = branches[site.guards.get(i).from.index];
      if (branch != null && (step.guard == null || branch.number > step.guard.number)) {
        step.guard = branch;
      }
    }
    boolean readsArgument = false;
    for (int i = 0; i < site.localsRead.size(); i++) {
      int slot = site.localsRead.get(i);
      link(Link.LOCAL, locals[slot]);
      readsArgument |= locals[slot] == null && (slot > 0 || site.method.isStatic);
    }
    if (readsArgument) {
      link(Link.ARGUMENT, caller);
      link(Link.ARGUMENT, Objects.equals(creator, caller) ? null : creator);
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
    for (int i = 0; i < site.localsWritten.size(); i++) {
      locals[site.localsWritten.get(i)] = step;
    }
    for (int i = 0; i < site.exits.size(); i++) {
      Site.Edge edge = site.exits.get(i);
      if (edge.to.equals(next)) {
        step.exit = edge;
        edge.firstNanos = Math.min(edge.firstNanos, step.nanos);
      }
    }
    if (site.isBranch()) {
      branches[site.index] = step;
      thread.onBranch(step);
    }
  }

  void link(Link link, @Nullable Step source) {
    if (source != null) {
      add(link, source, null, null);
    }
  }

  private void add(
      Link link, @Nullable Step source, @Nullable Cell cell, Cell.@Nullable Write write) {
    Step step = current;
    if (step == null || step.equals(source)) {
      return;
    }
    if (source != null && source.number > step.number) {
      Step firstPart = step;
      step = start(step.site);
      step.guard = firstPart.guard;
      step.inputs = new Input(Link.LOCAL, firstPart, null, null, null);
    }
    step.inputs = new Input(link, source, cell, write, step.inputs);
  }

  private void read(Cell cell) {
    Cell.Write write = cell.latest;

    add(Link.STATE, write == null ? null : write.step(), cell, write);
  }

  @Override
  public void read(@Nullable Object owner, int number) {
    Variable field = recorder.program.variables.get(number);
    if (values != null) {
      values.outgoing.onFieldRead(field);
    }
    Shadow shadow = recorder.heap.find(owner, server);
    Cell cell = shadow == null ? null : shadow.findField(field);
    if (field.kind() == Variable.Kind.FIELD && cell == null) {
      cell = recorder.heap.of(owner, server).field(field);
    }
    if (cell != null) {
      read(cell);
    }
    if (shadow != null && (cell == null || cell.latest == null)) {
      link(Link.CREATION, shadow.creation);
    }
  }

  @Override
  public void write(@Nullable Object owner, @Nullable Object value, int number) {
    super.write(owner, value, number);
    Variable field = recorder.program.variables.get(number);
    if (current != null) {
      current.write = recorder.heap.of(owner, server).field(field).assign(current, value);
    }
    if (Heap.hasIdentity(value)) {
      recorder.heap.of(value, server).contents.variable = field;
    }
  }

  @Override
  public void readElement(@Nullable Object array, int index) {
    Shadow shadow = array == null ? null : recorder.heap.find(array, server);
    if (shadow != null) {
      read(shadow.element(index));
    }
  }

  @Override
  public void writeElement(@Nullable Object array, int index, @Nullable Object value) {
    super.writeElement(array, index, value);
    Step step = current;
    if (array != null && step != null) {
      Shadow shadow = recorder.heap.of(array, server);
      Object stored = array instanceof boolean[] ? Objects.equals(value, 1) : value;
      step.write = shadow.element(index).assign(step, stored);
      if (step.write.isChange()) {
        shadow.contents.change(step, "");
      }
    }
  }

  @Override
  public void call(@Nullable Object[] operands, int number) {
    super.call(operands, number);
    ForeignCall foreign = recorder.program.calls.get(number);
    call = foreign;
    receiver = null;
    removal = null;
    for (int i = 0; i < operands.length; i++) {
      Object operand = operands[i];
      if (operand != null && Heap.hasIdentity(operand)) {
        boolean isChanged = foreign.changed().contains(i);
        boolean isChannel = i == 0 && foreign.channel() != null;
        Shadow shadow =
            isChanged || isChannel
                ? recorder.heap.of(operand, server)
                : recorder.heap.find(operand, server);
        if (shadow != null) {
          if (isChannel && shadow.contents.variable == null) {
            shadow.contents.variable = foreign.channel();
          }
          Object key = i == 0 ? foreign.keyAmong(operands) : null;
          Cell cell =
              key != null && operand instanceof Map<?, ?> map
                  ? shadow.entry(map, key)
                  : shadow.contents;
          // What is sent does not depend on what was sent before.
          if (!(isChanged && isChannel)) {
            if (cell.latest != null || cell.variable != null) {
              read(cell);
            }
            link(Link.CREATION, shadow.creation);
          }
          if (isChanged) {
            beforeChange(operand, shadow, cell, foreign.name());
          }
          receiver = i == 0 ? shadow : receiver;
        }
      }
    }
    receiverBefore = receiver == null ? null : receiver.contents.latest;
    if (current != null) {
      recorder.onForeignCall(current, foreign);
    }
  }

  private void beforeChange(Object operand, Shadow shadow, Cell cell, String method) {
    Object whole = shadow.map == null ? operand : shadow.map;
    OptionalInt size = Cell.sizeOf(whole);
    if (size.isPresent() && method.startsWith("remove")) {
      removal =
          () -> {
            if (!Cell.sizeOf(whole).equals(size)) {
              change(operand, shadow, cell, method);
            }
          };
    } else if (!OutgoingCall.isCompleted(operand)) {
      change(operand, shadow, cell, method);
    }
  }

  private void change(Object operand, Shadow shadow, Cell cell, String method) {
    Step step = current;
    if (step == null) {
      return;
    }
    Cell.Write write = shadow.contents.change(step, method);
    step.write = cell.isEntry ? cell.change(step, method) : write;

    if (operand.getClass().isArray()) {
      shadow.changeAllElements(write);
    } else if (!cell.isEntry) {
      shadow.changeAllEntries(write);
    }
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // any newer write counts
  public void returned(@Nullable Object result) {
    super.returned(result);
    thread.top = this;
    if (call == null || current == null) {
      return;
    }
    thread.latest = current;
    if (removal != null) {
      removal.run();
      removal = null;
    }
    link(Link.RESULT, thread.reply);
    if (values != null) {
      values.outgoing.onReply(thread.reply);
    }
    thread.reply = null;
    if (receiver != null
        && call.changed().isEmpty()
        && receiver.contents.latest != receiverBefore) {
      read(receiver.contents); // another thread has ended the wait
    }
    if (Heap.hasIdentity(result) && !(receiver != null && call.returnsView())) {
      Shadow shadow = recorder.heap.find(result, server);
      link(Link.CREATION, shadow == null ? null : shadow.creation);
    }
    call = null;
  }

  @Override
  public void created(Object object) {
    Step step = current;
    if (step != null && Heap.hasIdentity(object)) {
      recorder.heap.of(object, server).creation = step;
    }
  }

  @Override
  public void captured(@Nullable Object[] values, int method) {
    if (current != null) {
      recorder.lambdas.add(method, values, current);
    }
  }

  @Override
  public void evaluated(@Nullable Object result, int expression) {
    ValueFrame frame = values;
    if (frame != null) {
      recorder.state.inspect(() -> frame.onEvaluated(current, expression, result));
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
    Step last = current;
    if (last != null && !recorder.state.isOver) {
      last.call.hasReturned = true;
    }
    if (last != null
        && parent != null
        && (last.site.returnsValue || last.site.method.isConstructor())) {
      parent.link(Link.RESULT, last);
    }
  }
}
