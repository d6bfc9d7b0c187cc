package labkit.explain.code;

import java.lang.constant.ConstantDescs;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import labkit.timeline.CodeTrace.Origin;
import org.jspecify.annotations.Nullable;

/** The call that a method is making: what it changes, and where its result comes from. */
final class OutgoingCall {

  /** The position of the arguments among the operands of {@code ClientEnd.call}. */
  private static final int RPC_ARGUMENTS = 2;

  /** Null between calls. */
  @Nullable Expression call;

  /** What the callee or the RPC's handler has returned, if that was recorded. */
  @Nullable Value returned;

  private final ValueStore store;
  private final int server;
  private final Registers registers;
  private @Nullable Value replaced;
  private @Nullable Variable accessedField;

  /** Counts as a change only once it has returned, and only if it has found something. */
  private @Nullable Runnable removal;

  OutgoingCall(ValueStore store, int server, Registers registers) {
    this.store = store;
    this.server = server;
    this.registers = registers;
  }

  /** Changes are recorded first, because another thread may see them before the call returns. */
  void begin(Step step, Expression expression) {
    call = expression;
    returned = null;
    replaced = null;
    accessedField = null;
    removal = null;
    ForeignCall foreign = expression.foreignCall;
    if (expression.isRpc()) {
      registers.passOn(step, expression, RPC_ARGUMENTS);
    } else if (foreign != null
        && !foreign.isOnMonitor()
        && expression.kind == Expression.Kind.CALL) {
      Value receiver =
          expression.hasReceiver()
              ? registers.values[expression.operands.getFirst().register()]
              : null;
      if (receiver != null && receiver.variable == null && receiver.step.equals(step)) {
        store.addToHistory(receiver, store.variableOf(registers.object(expression, 0), server));
      }
      if (!foreign.changed().isEmpty()) {
        expression.changedOperands().forEach(it -> change(step, expression, it, foreign));
      }
    }
  }

  private void change(Step step, Expression expression, int position, ForeignCall foreign) {
    Object container = registers.object(expression, position);
    if (container == null || !Heap.hasIdentity(container) || isCompleted(container)) {
      return;
    }
    int last = expression.operands.size() - 1;
    replaced = atKey(expression);
    for (int i = foreign.isOutput() ? Math.min(1, last) : last; i <= last; i++) {
      Value value = registers.passOn(step, expression, i);
      value.isStored = true;
      Object element = i == position ? null : registers.object(expression, i);
      if (i == position) {
        value.from = null;
        value.origin = Origin.COMPUTED;
      }
      if (foreign.isOutput() && !expression.owner.equals("raft/ApplyChannel")) {
        store.handOut(value, element);
      }
      if (i == last) {
        store.change(value, container, keyOf(expression), element);
        removal =
            value.isRemoval() ? () -> store.contentsOf(container, server).onChanged(value) : null;
      }
    }
  }

  /** The expression's only operand has been changed in an unknown way. */
  void changeWhole(Step step, Expression expression, Object container) {
    Value value = registers.passOn(step, expression, 0);
    value.isStored = true;
    value.from = null;
    value.origin = Origin.COMPUTED;
    store.change(value, container, null, null);
  }

  /** Only a future's first completion counts. */
  static boolean isCompleted(Object container) {
    return container.getClass().equals(CompletableFuture.class) && ((Future<?>) container).isDone();
  }

  void end(Expression expression, @Nullable Object result) {
    call = null;
    boolean hasFoundNothing =
        expression.hasResult()
            && (result == null
                || (expression.type.equals(ConstantDescs.CD_boolean) && result.equals(0)));
    if (removal != null && !hasFoundNothing) {
      removal.run();
    }
    removal = null;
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

  Value linkResult(Value value, @Nullable Object result) {
    Expression expression = value.expression;
    Object receiver = expression.hasReceiver() ? registers.object(expression, 0) : null;
    boolean isGetter =
        receiver != null && expression.operands.size() == 1 && !expression.isJdkCall();
    if (returned != null && !(expression.isRpc() && Optional.empty().equals(result))) {
      return value.copiedFrom(returned);
    } else if (isGetter && accessedField != null) {
      return registers.readPart(value, result, accessedField.name(), accessedField);
    } else if (isGetter && store.previews.isComponent(receiver, expression.name)) {
      return registers.readPart(value, result, expression.name, null);
    } else if (isCopyOfFirstOperand(expression, result)) {
      return value.copiedFrom(registers.operand(value.step, expression, 0));
    }
    if (receiver != null
        && expression.foreignCall != null
        && Heap.hasIdentity(receiver)
        && expression.isJdkCall()) {
      value.cell = store.cellOf(receiver, keyOf(expression), server);
      value.seenUpTo = value.step.number;
    }
    Contents container = store.findContents(receiver, server);
    Value lastChange = container == null ? null : container.lastChange;
    boolean hasChangedIt =
        expression.foreignCall != null && !expression.foreignCall.changed().isEmpty();
    if (ValueStore.tryLinkElement(value, container, hasChangedIt ? replaced : atKey(expression))) {
      return value;
    } else if (expression.isPersisterCall()) {
      linkSavedState(value, result, lastChange);
    } else if (!expression.isJdkCall()) {
      value.origin =
          receiver instanceof Record || receiver instanceof Enum ? Origin.COMPUTED : Origin.OUTSIDE;
    } else if (!value.tryLinkCreation() && isContainer(receiver)) {
      boolean isSummary = Previews.isScalar(result) && !hasChangedIt && keyOf(expression) == null;
      if (!(isSummary && value.tryLink(Origin.LAST_CHANGE, lastChange))) {
        value.tryLink(Origin.PART, registers.operand(value.step, expression, 0));
      }
    }
    return value;
  }

  private void linkSavedState(Value value, @Nullable Object result, @Nullable Value lastSave) {
    Value saved = store.lookalike(value, result);
    boolean isCertain =
        saved != null && saved.expression.isPersisterCall() && saved.step.server == server;
    if (!value.tryLink(isCertain ? Origin.COPY : Origin.LOOKALIKE, saved)
        && !value.tryLink(Origin.LAST_CHANGE, lastSave)) {
      value.origin = Origin.OUTSIDE;
    }
  }

  private boolean isCopyOfFirstOperand(Expression expression, @Nullable Object result) {
    if (expression.operands.isEmpty()) {
      return false;
    }
    Object first = registers.object(expression, 0);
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

  @SuppressWarnings("ReferenceEquality") // equals() could be the solution's code
  static boolean isIdentical(@Nullable Object first, @Nullable Object second) {
    return first == second;
  }

  private @Nullable Object keyOf(Expression expression) {
    return expression.hasReceiver()
        ? ValueStore.keyOf(
            registers.object(expression, 0),
            expression.operands.size() > 1 ? registers.object(expression, 1) : null)
        : null;
  }

  private @Nullable Value atKey(Expression expression) {
    Object key = keyOf(expression);
    Contents container =
        key == null ? null : store.findContents(registers.object(expression, 0), server);
    return container == null ? null : container.parts.getOrDefault(key, container.lastBulkChange);
  }
}
