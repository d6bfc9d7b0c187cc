package labkit.explain.code;

import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import labkit.timeline.CodeTrace.Origin;
import org.jspecify.annotations.Nullable;

/** Records the values in one call of one method, and links each to the one that it came from. */
final class ValueFrame {

  final OutgoingCall outgoing;

  private final ValueStore store;
  private final Method method;
  private final int server;
  private final @Nullable ValueFrame parent;

  /** For a lambda, the step that has captured its values. */
  private final @Nullable Step creator;

  private final Registers registers;

  /** By slot. */
  private final @Nullable Value[] locals;

  /** What the call has returned. */
  @Nullable Object returned;

  private int parametersRead;
  private @Nullable ObjectHistory self;

  ValueFrame(
      ValueStore store,
      Method method,
      int server,
      @Nullable ValueFrame parent,
      @Nullable Step creator) {
    this.store = store;
    this.method = method;
    this.server = server;
    this.parent = parent;
    this.creator = creator;
    self = parent == null ? null : parent.self;
    registers = new Registers(store, server, method.expressions.size());
    outgoing = new OutgoingCall(store, server, registers);
    locals = new Value[method.localCount];
  }

  /** The step is null for a parameter, because those are reported before the first step. */
  void onEvaluated(@Nullable Step step, int number, @Nullable Object result) {
    if (step != null) {
      readParametersOnce(step.call.first);
    }
    Expression expression = method.expressions.get(number);
    registers.objects[expression.register()] = result;
    if (step != null) {
      updateState(step, expression);
      registers.values[expression.register()] =
          step.isSkimmed ? skim(step, expression, result) : evaluate(step, expression, result);
    }
  }

  private void updateState(Step step, Expression expression) {
    if (method.isConstructor() && expression.hasReceiver() && expression.isAssignment()) {
      adoptIfServer(registers.object(expression, 0), step);
    }
    for (Expression operand : expression.operands) {
      if (operand.isBoundMutator && expression.kind == Expression.Kind.CALL) {
        recordChangeThrough(operand, step);
      }
    }
  }

  /** The JDK calls such a reference unseen, so the call that received it counts as the change. */
  private void recordChangeThrough(Expression reference, Step step) {
    Object container = registers.object(reference, 0);
    if (container != null) {
      outgoing.changeWhole(step, reference, container);
    }
  }

  private void adoptIfServer(@Nullable Object object, Step step) {
    if (object != null && store.previews.implementsContract(object)) {
      self = store.state.follow(object);
      if (self != null && self.ownersStep == null && server >= 0) {
        self.ownersStep = step;
      }
    }
    step.call.self = self;
  }

  /** Records only what later steps may read from the heap. */
  private @Nullable Value skim(Step step, Expression expression, @Nullable Object result) {
    Value unknown = store.unrecorded(expression, step);
    switch (expression.kind) {
      case SET_FIELD, SET_ELEMENT, NEW, LAMBDA -> {
        return evaluate(step, expression, result);
      }
      case SET_LOCAL -> locals[expression.slot] = unknown;
      case CALL -> outgoing.end(expression, result);
      case RETURN -> {
        if (parent != null) {
          parent.outgoing.returned = unknown;
        }
      }
      default -> {}
    }
    return unknown;
  }

  private @Nullable Value evaluate(Step step, Expression expression, @Nullable Object result) {
    return switch (expression.kind) {
      case PARAMETER, COMPUTED, UNINITIALIZED -> null;
      case CONVERSION -> registers.values[expression.operands.getFirst().register()];
      case LOCAL -> readLocal(step, expression, result);
      case FIELD ->
          registers.readPart(
              registers.newValue(step, expression, result),
              result,
              expression.name,
              expression.variable);
      case ELEMENT ->
          registers.readPart(
              registers.newValue(step, expression, result),
              result,
              registers.index(expression),
              expression.variable);
      case SET_LOCAL -> setLocal(step, expression, result);
      case SET_FIELD, SET_ELEMENT -> setPart(step, expression);
      case RETURN -> returnResult(step, expression);
      case NEW -> create(step, expression, result);
      case LAMBDA -> {
        @Nullable Object[] captured = new Object[expression.operands.size()];
        for (int i = 0; i < captured.length; i++) {
          captured[i] = registers.object(expression, i);
          registers.passOn(step, expression, i);
        }
        store.lambdas.add(Objects.requireNonNull(expression.body).number, captured, step);
        yield null;
      }
      case CALL -> {
        outgoing.end(expression, result);
        yield expression.hasResult()
            ? outgoing.linkResult(registers.newValue(step, expression, result), result)
            : null;
      }
    };
  }

  // ---- Variables

  private @Nullable Value readLocal(Step step, Expression expression, @Nullable Object result) {
    Value stored = locals[expression.slot];
    if (stored != null && stored.expression.kind != Expression.Kind.PARAMETER) {
      step.addInput(stored.step);
    }
    return expression.isShown
        ? registers.newValue(step, expression, result).copiedFrom(stored)
        : stored;
  }

  private Value setLocal(Step step, Expression expression, @Nullable Object result) {
    Value source =
        expression.operands.isEmpty()
            ? null
            : registers.values[expression.operands.getFirst().register()];
    Value value = registers.newValue(step, expression, result).copiedFrom(source);
    locals[expression.slot] = value;
    return value;
  }

  private @Nullable Value setPart(Step step, Expression expression) {
    Object owner = expression.hasReceiver() ? registers.object(expression, 0) : null;
    if (owner == null && expression.hasReceiver()) {
      return null; // the superclass's constructor has not run yet
    }
    Value value = registers.lastOperandAs(step, expression);
    if (expression.kind == Expression.Kind.SET_FIELD) {
      store.assign(value, owner, expression.name, expression.variable);
    } else {
      value.key = registers.index(expression);
      store.assign(value, owner, value.key, store.variableOf(owner, server));
    }
    return value;
  }

  private Value create(Step step, Expression expression, @Nullable Object object) {
    outgoing.call = null;
    if (!Heap.hasIdentity(object)) {
      return registers.newValue(step, expression, object);
    }
    Contents contents = store.contentsOf(object, server);
    expression.fieldOperands.forEach(
        (field, i) -> contents.parts.putIfAbsent(field, registers.operand(step, expression, i)));
    contents.creation = registers.newValue(step, expression, object);
    return contents.creation;
  }

  // ---- As the callee

  private void readParametersOnce(Step step) {
    if (parametersRead == 0) {
      adoptIfServer(method.isStatic || method.isConstructor() ? null : registers.objects[0], step);
    }
    while (parametersRead < method.parameters.size()) {
      int i = parametersRead++;
      Expression parameter = method.parameters.get(i);
      if (step.isSkimmed) {
        locals[parameter.slot] = store.unrecorded(parameter, step);
        continue;
      }
      Value value = registers.newValue(step, parameter, registers.objects[parameter.number]);
      locals[parameter.slot] = value;
      Value argument = argument(step, i);
      if (argument != null
          && (argument.origin == Origin.FORGOTTEN
              || Previews.mayBeSame(argument.preview, value.preview))) {
        value.copiedFrom(argument);
      } else if (!value.tryLinkCreation()) {
        Value similar =
            parameter.isShown ? store.lookalike(value, registers.objects[parameter.number]) : null;
        // The Persister never calls back.
        if (similar == null
            || similar.expression.isPersisterCall()
            || !value.tryLink(Origin.LOOKALIKE, similar)) {
          value.origin = Origin.OUTSIDE;
        }
      }
    }
  }

  private @Nullable Value argument(Step step, int position) {
    int fromEnd = method.parameters.size() - position;
    if (position < method.capturedCount) {
      List<Value> captured = operandsIn(creator, it -> method.equals(it.body));
      return position < captured.size() ? captured.get(position) : null;
    } else if (parent != null
        && parent.outgoing.call != null
        && step.caller != null
        && isCalledDirectly()) {
      int index = parent.outgoing.call.operands.size() - fromEnd;
      return index < 0 ? null : parent.registers.operand(step.caller, parent.outgoing.call, index);
    }
    List<Value> sent =
        parent == null && fromEnd == 1 && position > 0
            ? operandsIn(step.caller, Expression::isRpc)
            : List.of();
    return sent.isEmpty() ? null : sent.getLast();
  }

  private static List<Value> operandsIn(@Nullable Step step, Predicate<Expression> isWanted) {
    return step == null
        ? List.of()
        : step.values().stream()
            .filter(it -> it.isOperand && isWanted.test(it.expression))
            .toList();
  }

  /** False if unrecorded code is in between, which may have passed other arguments. */
  private boolean isCalledDirectly() {
    if (parent == null || parent.outgoing.call == null) {
      return false;
    }
    Object receiver =
        parent.outgoing.call.hasReceiver()
            ? parent.registers.object(parent.outgoing.call, 0)
            : null;
    return (receiver != null && receiver.getClass().isHidden())
        || (parent.outgoing.call.name.equals(method.name)
            && (method.isStatic
                || method.isConstructor()
                || OutgoingCall.isIdentical(receiver, registers.objects[0])));
  }

  private Value returnResult(Step step, Expression expression) {
    returned = registers.object(expression, 0);
    Value value = registers.lastOperandAs(step, expression);
    if (parent != null && isCalledDirectly()) {
      parent.outgoing.returned = value;
    } else if (registers.object(expression, 0) instanceof byte[] snapshot) {
      store.handOut(value, snapshot);
    }
    return value;
  }
}
