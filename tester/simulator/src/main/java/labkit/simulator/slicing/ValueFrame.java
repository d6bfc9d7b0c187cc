package labkit.simulator.slicing;

import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import labkit.events.CodeTrace.Origin;
import org.jspecify.annotations.Nullable;

/** Records the values in one call of one method, and links each to the one that it came from. */
final class ValueFrame {

  /** The position of the arguments among the operands of {@code ClientEnd.call}. */
  private static final int RPC_ARGUMENTS = 2;

  private final ValueStore store;
  private final Method method;
  private final int server;
  private final @Nullable ValueFrame parent;

  /** For a lambda, the step that has captured its values. */
  private final @Nullable Step creator;

  // By register. A computed result gets a Value only when something uses it.
  private final @Nullable Object[] objects;
  private final @Nullable Value[] values;

  /** By slot. */
  private final @Nullable Value[] locals;

  private int parametersRead;

  // The call that is in progress.
  private @Nullable Expression call;
  private @Nullable Value returned;
  private @Nullable Value replaced;
  private @Nullable Variable accessedField;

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
    objects = new Object[method.expressions.size()];
    values = new Value[objects.length];
    locals = new Value[method.localCount];
  }

  /** The step is null for a parameter, because those are reported before the first step. */
  void onEvaluated(@Nullable Step step, int number, @Nullable Object result) {
    if (step != null) {
      readParametersOnce(step.call.first);
    }
    Expression expression = method.expressions.get(number);
    objects[expression.register()] = result;
    if (step != null) {
      values[expression.register()] =
          step.isSkimmed ? skim(step, expression, result) : evaluate(step, expression, result);
    }
  }

  /** Records only what later steps may read from the heap. */
  private @Nullable Value skim(Step step, Expression expression, @Nullable Object result) {
    Value unknown = store.unrecorded(expression, step);
    switch (expression.kind) {
      case SET_FIELD, SET_ELEMENT, NEW, LAMBDA -> {
        return evaluate(step, expression, result);
      }
      case SET_LOCAL -> locals[expression.slot] = unknown;
      case CALL -> call = null;
      case RETURN -> {
        if (parent != null) {
          parent.returned = unknown;
        }
      }
      default -> {}
    }
    return unknown;
  }

  private @Nullable Value evaluate(Step step, Expression expression, @Nullable Object result) {
    return switch (expression.kind) {
      case PARAMETER, COMPUTED, UNINITIALIZED -> null;
      case CONVERSION -> values[expression.operands.getFirst().register()];
      case LOCAL ->
          expression.isShown
              ? copy(newValue(step, expression, result), locals[expression.slot])
              : locals[expression.slot];
      case FIELD ->
          readPart(
              newValue(step, expression, result), result, expression.name, expression.variable);
      case ELEMENT ->
          readPart(
              newValue(step, expression, result), result, index(expression), expression.variable);
      case SET_LOCAL -> setLocal(step, expression, result);
      case SET_FIELD, SET_ELEMENT -> setPart(step, expression);
      case RETURN -> returnResult(step, expression);
      case NEW -> create(step, expression, result);
      case LAMBDA -> {
        for (int i = 0; i < expression.operands.size(); i++) {
          passOn(step, expression, i);
        }
        yield null;
      }
      case CALL -> {
        call = null;
        yield expression.hasResult()
            ? linkResult(newValue(step, expression, result), result)
            : null;
      }
    };
  }

  // ---- Variables

  private Value setLocal(Step step, Expression expression, @Nullable Object result) {
    Value source =
        expression.operands.isEmpty() ? null : values[expression.operands.getFirst().register()];
    Value value = copy(newValue(step, expression, result), source);
    locals[expression.slot] = value;
    return value;
  }

  private Value readPart(
      Value value, @Nullable Object result, Object key, @Nullable Variable variable) {
    Expression expression = value.expression;
    if (expression.hasReceiver()) {
      store.linkPart(
          value,
          result,
          store.findContents(object(expression, 0), server),
          operand(value.step, expression, 0),
          key);
    } else {
      store.linkPart(value, result, store.contentsOf(null, server), null, key);
    }
    boolean canChange =
        variable != null
            && (variable.kind() == Variable.Kind.FIELD
                || key instanceof Integer
                || Heap.hasIdentity(result));
    store.addToHistory(value, canChange ? variable : null);
    return value;
  }

  private @Nullable Value setPart(Step step, Expression expression) {
    Object owner = expression.hasReceiver() ? object(expression, 0) : null;
    if (owner == null && expression.hasReceiver()) {
      return null; // the superclass's constructor has not run yet
    }
    Value value = lastOperandAs(step, expression);
    if (expression.kind == Expression.Kind.SET_FIELD) {
      store.assign(value, owner, expression.name, expression.variable);
    } else {
      value.key = index(expression);
      store.assign(value, owner, value.key, store.variableOf(owner, server));
    }
    return value;
  }

  private Value create(Step step, Expression expression, @Nullable Object object) {
    call = null;
    if (!Heap.hasIdentity(object)) {
      return newValue(step, expression, object);
    }
    Contents contents = store.contentsOf(object, server);
    expression.fieldOperands.forEach(
        (field, i) -> contents.parts.putIfAbsent(field, operand(step, expression, i)));
    contents.creation = newValue(step, expression, object);
    return contents.creation;
  }

  // ---- As the callee

  private void readParametersOnce(Step step) {
    while (parametersRead < method.parameters.size()) {
      int i = parametersRead++;
      Expression parameter = method.parameters.get(i);
      if (step.isSkimmed) {
        locals[parameter.slot] = store.unrecorded(parameter, step);
        continue;
      }
      Value value = newValue(step, parameter, objects[parameter.number]);
      locals[parameter.slot] = value;
      Value argument = argument(step, i);
      if (argument != null
          && (argument.origin == Origin.FORGOTTEN
              || Previews.mayBeSame(argument.preview, value.preview))) {
        copy(value, argument);
      } else if (!tryLinkCreation(value)) {
        Value similar =
            parameter.isShown ? store.lookalike(value, objects[parameter.number]) : null;
        // The Persister never calls back.
        if (similar == null
            || isPersisterCall(similar.expression)
            || !value.tryLink(Origin.LOOKALIKE, similar)) {
          value.origin = Origin.OUTSIDE;
        }
      }
    }
  }

  private @Nullable Value argument(Step step, int position) {
    int fromEnd = method.parameters.size() - position;
    if (position < method.capturedCount) {
      List<Value> captured =
          operandsIn(
              creator, it -> it.kind == Expression.Kind.LAMBDA && it.name.equals(method.name));
      return position < captured.size() ? captured.get(position) : null;
    } else if (parent != null && parent.call != null && step.caller != null && isCalledDirectly()) {
      int index = parent.call.operands.size() - fromEnd;
      return index < 0 ? null : parent.operand(step.caller, parent.call, index);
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
    if (parent == null || parent.call == null) {
      return false;
    }
    Object receiver = parent.call.hasReceiver() ? parent.object(parent.call, 0) : null;
    return (receiver != null && receiver.getClass().isHidden())
        || (parent.call.name.equals(method.name)
            && (method.isStatic || method.isConstructor() || isIdentical(receiver, objects[0])));
  }

  private Value returnResult(Step step, Expression expression) {
    Value value = lastOperandAs(step, expression);
    if (parent != null && isCalledDirectly()) {
      parent.returned = value;
    } else if (object(expression, 0) instanceof byte[] snapshot) {
      store.handOut(value, snapshot);
    }
    return value;
  }

  // ---- As the caller

  /** Changes are recorded first, because another thread may see them before the call returns. */
  void beforeCall(Step step, int number) {
    Expression expression = method.expressions.get(number);
    call = expression;
    returned = null;
    replaced = null;
    accessedField = null;
    ForeignCall foreign = expression.foreignCall;
    if (expression.isRpc()) {
      passOn(step, expression, RPC_ARGUMENTS);
    } else if (foreign != null && expression.kind == Expression.Kind.CALL) {
      Value receiver =
          expression.hasReceiver() ? values[expression.operands.getFirst().register()] : null;
      if (receiver != null && receiver.variable == null && receiver.step.equals(step)) {
        store.addToHistory(receiver, store.variableOf(object(expression, 0), server));
      }
      for (int changed : foreign.changed()) {
        int position = expression.hasReceiver() ? changed : changed - 1;
        if (position >= 0 && position < expression.operands.size()) {
          change(step, expression, position, foreign);
        }
      }
    }
  }

  private void change(Step step, Expression expression, int position, ForeignCall foreign) {
    Object container = object(expression, position);
    if (container == null || !Heap.hasIdentity(container) || isCompleted(container)) {
      return;
    }
    int last = expression.operands.size() - 1;
    replaced = atKey(expression);
    for (int i = foreign.isOutput() ? Math.min(1, last) : last; i <= last; i++) {
      Value value = passOn(step, expression, i);
      value.isStored = true;
      Object element = i == position ? null : object(expression, i);
      if (i == position) {
        value.from = null;
        value.origin = Origin.COMPUTED;
      }
      if (foreign.isOutput() && !expression.owner.equals("raft/ApplyChannel")) {
        store.handOut(value, element);
      }
      if (i == last) {
        store.change(value, container, keyOf(expression), element);
      }
    }
  }

  /** Only a future's first completion counts. */
  private static boolean isCompleted(Object container) {
    return container.getClass().equals(CompletableFuture.class) && ((Future<?>) container).isDone();
  }

  /** The callee is an accessor, and has read this field. */
  void onFieldRead(Variable field) {
    accessedField = field;
  }

  /** This step has built the reply to the call that is in progress. */
  void onReply(@Nullable Step reply) {
    if (call != null && call.isRpc() && reply != null) {
      returned = reply.isSkimmed ? store.unrecorded(call, reply) : reply.lastValue;
    }
  }

  private Value linkResult(Value value, @Nullable Object result) {
    Expression expression = value.expression;
    Object receiver = expression.hasReceiver() ? object(expression, 0) : null;
    boolean isGetter =
        receiver != null && expression.operands.size() == 1 && !expression.isJdkCall();
    if (returned != null && !(expression.isRpc() && Optional.empty().equals(result))) {
      return copy(value, returned);
    } else if (isGetter && accessedField != null) {
      return readPart(value, result, accessedField.name(), accessedField);
    } else if (isGetter && store.previews.isComponent(receiver, expression.name)) {
      return readPart(value, result, expression.name, null);
    } else if (isCopyOfFirstOperand(expression, result)) {
      return copy(value, operand(value.step, expression, 0));
    }
    Contents container = store.findContents(receiver, server);
    Value lastChange = container == null ? null : container.lastChange;
    boolean hasChangedIt =
        expression.foreignCall != null && !expression.foreignCall.changed().isEmpty();
    if (ValueStore.tryLinkElement(value, container, hasChangedIt ? replaced : atKey(expression))) {
      return value;
    } else if (isPersisterCall(expression)) {
      linkSavedState(value, result, lastChange);
    } else if (!expression.isJdkCall()) {
      value.origin =
          receiver instanceof Record || receiver instanceof Enum ? Origin.COMPUTED : Origin.OUTSIDE;
    } else if (!tryLinkCreation(value) && isContainer(receiver)) {
      boolean isSummary = Previews.isScalar(result) && !hasChangedIt && keyOf(expression) == null;
      if (!(isSummary && value.tryLink(Origin.LAST_CHANGE, lastChange))) {
        value.tryLink(Origin.PART, operand(value.step, expression, 0));
      }
    }
    return value;
  }

  private void linkSavedState(Value value, @Nullable Object result, @Nullable Value lastSave) {
    Value saved = store.lookalike(value, result);
    boolean isCertain =
        saved != null && isPersisterCall(saved.expression) && saved.step.server == server;
    if (!value.tryLink(isCertain ? Origin.COPY : Origin.LOOKALIKE, saved)
        && !value.tryLink(Origin.LAST_CHANGE, lastSave)) {
      value.origin = Origin.OUTSIDE;
    }
  }

  private static boolean tryLinkCreation(Value value) {
    return value.contents != null && value.tryLink(Origin.COPY, value.contents.creation);
  }

  private boolean isCopyOfFirstOperand(Expression expression, @Nullable Object result) {
    if (expression.operands.isEmpty()) {
      return false;
    }
    Object first = object(expression, 0);
    boolean isWrapping =
        first instanceof Optional
            || result instanceof Optional
            || expression.name.equals("requireNonNull");
    return (isWrapping && isIdentical(Previews.unwrap(first), Previews.unwrap(result)))
        || (expression.owner.endsWith("/Codec") && expression.name.endsWith("code"))
        || (expression.operands.size() == 1
            && (expression.name.equals("copyOf") || expression.name.equals("clone")));
  }

  private static boolean isContainer(@Nullable Object object) {
    return object instanceof Collection
        || object instanceof Map
        || object instanceof Map.Entry
        || object instanceof Iterator
        || object instanceof Future;
  }

  private static boolean isPersisterCall(Expression expression) {
    return expression.owner.equals("raft/Persister");
  }

  @SuppressWarnings("ReferenceEquality") // equals() could be the solution's code
  private static boolean isIdentical(@Nullable Object first, @Nullable Object second) {
    return first == second;
  }

  // ---- Operands

  private @Nullable Object keyOf(Expression expression) {
    return expression.hasReceiver()
        ? ValueStore.keyOf(
            object(expression, 0), expression.operands.size() > 1 ? object(expression, 1) : null)
        : null;
  }

  private @Nullable Value atKey(Expression expression) {
    Object key = keyOf(expression);
    Contents container = key == null ? null : store.findContents(object(expression, 0), server);
    return container == null ? null : container.parts.getOrDefault(key, container.lastBulkChange);
  }

  private Object index(Expression element) {
    return Objects.requireNonNull(object(element, 1));
  }

  private @Nullable Object object(Expression expression, int position) {
    return objects[expression.operands.get(position).register()];
  }

  private Value operand(Step step, Expression expression, int position) {
    Expression operand = expression.operands.get(position);
    Value known = values[operand.register()];
    return known != null ? known : newValue(step, operand, objects[operand.register()]);
  }

  private Value lastOperandAs(Step step, Expression expression) {
    int register = expression.operands.getLast().register();
    return copy(newValue(step, expression, objects[register]), values[register]);
  }

  private Value passOn(Step step, Expression expression, int position) {
    int depth =
        expression.kind == Expression.Kind.LAMBDA || expression.isRpc() ? 0 : Previews.FULL_DEPTH;
    Value value = newValue(step, expression, object(expression, position), depth);
    value.isOperand = true;
    return copy(value, values[expression.operands.get(position).register()]);
  }

  /** A receiver's parts are left out, because the line goes on to pick the one that it needs. */
  private Value newValue(Step step, Expression expression, @Nullable Object object) {
    boolean isDetailed =
        expression.isShown && (!expression.isReceiver || (expression.kind == Expression.Kind.CALL));
    return newValue(
        step,
        expression,
        object,
        isDetailed ? Previews.FULL_DEPTH : expression.isShown && object instanceof Map ? 1 : 0);
  }

  private Value newValue(Step step, Expression expression, @Nullable Object object, int depth) {
    Value value = new Value(expression, step, store.previews.of(object, depth));
    value.contents = store.findContents(Previews.unwrap(object), server);
    return value;
  }

  private static Value copy(Value value, @Nullable Value source) {
    value.tryLink(Origin.COPY, source);
    return value;
  }
}
