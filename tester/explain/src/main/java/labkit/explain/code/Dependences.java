package labkit.explain.code;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import labkit.timeline.CodeTrace.Origin;
import org.jspecify.annotations.Nullable;

/**
 * What one statement depends on, within the piece of work that ran it: a handler, a call of doOp(),
 * or one turn of a thread's loop. It follows locals, arguments and results, and stops at the state.
 */
final class Dependences {

  private static final int MAX_STEPS = 150;
  private static final int MAX_STEPS_OF_STATEMENT = 12;

  /** A field, an element or a collection that a step has read, and its last write before then. */
  record Input(Step reader, Value write) {}

  private final int server;
  private final boolean isInRaft;
  private final int firstStep;
  private final Set<Step> visited = new HashSet<>();
  private final Map<Variable, Input> inputs = new LinkedHashMap<>();

  /** Whether it depends on a message, or on an answer from another layer. */
  private boolean hasOutsideInput;

  Dependences(Step step) {
    server = step.server;
    isInRaft = isInRaft(step);
    firstStep = startOfWork(step);
    visitStatement(step);
  }

  /** One for each variable. */
  List<Input> inputs() {
    return List.copyOf(inputs.values());
  }

  /** The tests that let a step run, nearest first, each as the last step of its statement. */
  static Stream<Step> conditionsOf(Step step) {
    List<Step> tests = new ArrayList<>();
    for (Step outer : lineage(step)) {
      outer
          .chain(it -> it.guard)
          .skip(1)
          .limit(MAX_STEPS)
          .filter(it -> tests.stream().noneMatch(known -> known.site.isOnLineOf(it.site)))
          .forEachOrdered(tests::add);
    }
    return tests.stream().filter(Dependences::isDecision);
  }

  /** False for a test that only counts through the peers, or reads a flag that was never set. */
  static boolean isDecision(Step step) {
    if (!step.site.isBranch()) {
      return false;
    }
    Dependences test = new Dependences(step);
    return test.hasOutsideInput || !test.inputs.isEmpty();
  }

  /** The step, and then its callers. A thread that does a single job belongs to its creator. */
  static List<Step> lineage(Step step) {
    List<Step> lineage = new ArrayList<>(List.of(step));
    boolean hasLeftThread = false;
    for (Step inner = step; inner.caller != null && !inner.isInDoOp(); inner = inner.caller) {
      if (inner.caller.thread != inner.thread) {
        if (hasLeftThread || inner.call.creator == null || loopAround(inner).isPresent()) {
          break;
        }
        hasLeftThread = true;
      }
      lineage.add(inner.caller);
    }
    return lineage;
  }

  private static Optional<Site> loopAround(Step step) {
    return step.site.method.sites.stream()
        .filter(it -> it.index <= step.site.index && step.site.number <= it.loopEnd())
        .findFirst();
  }

  private static int startOfWork(Step step) {
    Step top = lineage(step).getLast();
    Site loop = top.call.handledRpc == Step.NO_RPC ? loopAround(top).orElse(null) : null;
    Step first = top;
    while (first.previous != null && !first.site.equals(loop)) {
      first = first.previous;
    }
    // A loop may fetch its next item at the end of the turn before.
    return (first.previous == null ? first : first.previous.firstPart()).number;
  }

  private static boolean isInRaft(Step step) {
    return step.site.method.owner.startsWith("raft/");
  }

  private void visitStatement(Step last) {
    last.chain(it -> it.startsIteration() ? null : it.previous)
        .takeWhile(it -> it.site.isOnLineOf(last.site))
        .limit(MAX_STEPS_OF_STATEMENT)
        .forEachOrdered(this::visit);
  }

  private void visit(Step step) {
    if (step.server != server || isInRaft(step) != isInRaft) {
      hasOutsideInput = true;
      return;
    }
    if (step.number < firstStep || visited.size() >= MAX_STEPS || !visited.add(step)) {
      return;
    }
    // A call's result says more exactly what was read than its receiver, which comes first.
    step.values().reversed().stream()
        .filter(it -> it.expression.kind != Expression.Kind.PARAMETER)
        .forEachOrdered(this::follow);
    step.inputs.forEach(this::visitSource);
  }

  /** A constant result or a counter's increment gets its meaning from the test before it. */
  private void visitSource(Step source) {
    if (visited.contains(source)) {
      return;
    }
    visitStatement(source);
    boolean isIncrement =
        source.site.expressions.stream()
            .anyMatch(it -> it.kind == Expression.Kind.SET_LOCAL && it.operands.isEmpty());
    if (source.guard != null && (isIncrement || source.isConstantOutcome())) {
      visitStatement(source.guard);
    }
  }

  private void follow(Value value) {
    Value source = value.from;
    while (source != null && source.expression.kind == Expression.Kind.PARAMETER) {
      hasOutsideInput |= source.origin == Origin.OUTSIDE && source.expression.isShown;
      source = source.from;
    }
    hasOutsideInput |= value.origin == Origin.OUTSIDE;
    Value write = lastWriteBehind(value);
    if (write != null && write.variable != null) {
      inputs.putIfAbsent(write.variable, new Input(value.step, write));
    } else if (source != null && !source.step.equals(value.step)) {
      hasOutsideInput |= source.step.thread != value.step.thread && source.isStored;
      visitSource(source.step);
    }
  }

  private @Nullable Value lastWriteBehind(Value read) {
    if (read.isStored || read.expression.isAssignment()) {
      return null;
    }
    Value assigned = isState(read.from) ? read.from : null;
    Value changed = read.lastWrite;
    return read.variable != null
            && changed != null
            && isState(changed)
            && !changed.expression.isAssignment()
            && (assigned == null || assigned.step.number < changed.step.number)
        ? changed
        : assigned;
  }

  /** A queue or a channel only passes values along, and a final field never changes. */
  private boolean isState(@Nullable Value write) {
    if (write == null || !write.isStored || write.variable == null) {
      return false;
    }
    ForeignCall call = write.expression.foreignCall;
    boolean isPassedAlong =
        call != null && call.channel() != null && !call.name().startsWith("complete");
    boolean isFinal =
        write.expression.kind == Expression.Kind.SET_FIELD
            && write.variable.kind() == Variable.Kind.FINAL_FIELD;
    int home = write.step.server;
    return !isPassedAlong
        && !isFinal
        && isInRaft(write.step) == isInRaft
        && (home == server || home < 0 || server < 0);
  }

  // ---- Where an output was made

  /** What a step returned, sent or saved, and then each value that this was only copied from. */
  static List<Value> pathOfOutput(Step end) {
    boolean isResult = end.site.returnsValue && end.call.hasReturned && end.equals(end.call.last);
    int begin = isResult ? end.outermostCall().first.number : 0;
    Value value =
        isResult
            ? end.lastValue
            : end.values().stream()
                .filter(it -> it.isOperand && (it.isStored || it.expression.isRpc()))
                .findFirst()
                .orElse(null);
    List<Value> path = new ArrayList<>();
    while (value != null && value.step.number >= begin && path.size() < Value.MAX_CHAIN_LENGTH) {
      path.add(value);
      // What doOp() has found in the service's state is an input, not the result on its way.
      begin =
          value
              .step
              .callers()
              .filter(Step::isInDoOp)
              .mapToInt(it -> it.call.first.number)
              .reduce(begin, Math::max);
      Value source = value.origin == Origin.COPY ? value.from : wrappedBy(value);
      boolean isState =
          source != null && source.expression.kind == Expression.Kind.SET_FIELD && !isResult;
      boolean isRequest =
          source != null
              && source.expression.kind == Expression.Kind.PARAMETER
              && source.step.isInDoOp();
      value =
          isState || isRequest || (!isResult && source != null && source.step.server != end.server)
              ? null
              : source;
    }
    // A message with public fields is decided by the lines that fill it in.
    int created = path.isEmpty() ? 0 : path.getLast().step.number;
    path.stream()
        .flatMap(it -> Stream.ofNullable(it.lastWrite))
        .filter(it -> it.expression.kind == Expression.Kind.SET_FIELD && it.step.number >= created)
        .findFirst()
        .ifPresent(path::add);
    return path;
  }

  /** The only part of a new object, such as an envelope or a reply that is just an error code. */
  private static @Nullable Value wrappedBy(Value value) {
    if (value.expression.kind != Expression.Kind.NEW
        || value.expression.operands.size() != 1
        || value.contents == null
        || value.contents.parts.size() != 1) {
      return null;
    }
    Value part = value.contents.parts.values().iterator().next();
    return part.step.number <= value.step.number && part.from != null ? part : null;
  }
}
