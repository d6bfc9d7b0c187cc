package labkit.explain.code;

import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The latest result of each expression in one call of a method, from which new values are made. */
final class Registers {

  // By Expression.register(). A computed result gets a Value only when something uses it.
  final @Nullable Object[] objects;
  final @Nullable Value[] values;

  private final ValueStore store;
  private final int server;

  Registers(ValueStore store, int server, int count) {
    this.store = store;
    this.server = server;
    objects = new Object[count];
    values = new Value[count];
  }

  Object index(Expression element) {
    return Objects.requireNonNull(object(element, 1));
  }

  @Nullable Object object(Expression expression, int position) {
    return objects[expression.operands.get(position).register()];
  }

  Value operand(Step step, Expression expression, int position) {
    Expression operand = expression.operands.get(position);
    Value known = values[operand.register()];
    return known != null ? known : newValue(step, operand, objects[operand.register()]);
  }

  Value lastOperandAs(Step step, Expression expression) {
    int register = expression.operands.getLast().register();
    return newValue(step, expression, objects[register]).copiedFrom(values[register]);
  }

  Value passOn(Step step, Expression expression, int position) {
    int depth =
        expression.kind == Expression.Kind.LAMBDA || expression.isRpc() ? 0 : Previews.FULL_DEPTH;
    Value value = newValue(step, expression, object(expression, position), depth);
    value.isOperand = true;
    value.type = expression.operands.get(position).type;
    return value.copiedFrom(values[expression.operands.get(position).register()]);
  }

  /** A receiver's parts are left out, because the line goes on to pick the one that it needs. */
  Value newValue(Step step, Expression expression, @Nullable Object object) {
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
    if (expression.isShown && Previews.isAbridged(value.preview)) {
      value.history = store.state.follow(Previews.unwrap(object));
    }
    value.contents = store.findContents(Previews.unwrap(object), server);
    value.lastWrite = value.contents == null ? null : value.contents.lastWrite;
    return value;
  }

  Value readPart(Value value, @Nullable Object result, Object key, @Nullable Variable variable) {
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
    if (key instanceof Integer || (variable != null && variable.kind() == Variable.Kind.FIELD)) {
      value.cell =
          store
              .contentsOf(expression.hasReceiver() ? object(expression, 0) : null, server)
              .cell(key);
      value.seenUpTo = value.from == null ? -1 : value.from.step.number;
    }
    return value;
  }
}
