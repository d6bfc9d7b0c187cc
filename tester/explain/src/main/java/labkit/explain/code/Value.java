package labkit.explain.code;

import java.lang.constant.ClassDesc;
import java.util.ArrayList;
import java.util.List;
import labkit.timeline.CodeTrace;
import labkit.timeline.CodeTrace.Origin;
import org.jspecify.annotations.Nullable;

/** One result of an {@link Expression}, or an operand that a call has passed on. */
final class Value {

  /** A value can be passed around forever. */
  static final int MAX_CHAIN_LENGTH = 200;

  final Expression expression;
  final Step step;

  /** See {@link Previews}. */
  final @Nullable Object preview;

  /** The value that its step had before this one. */
  final @Nullable Value previous;

  Origin origin = Origin.COMPUTED;
  @Nullable Value from;

  /** If it is an object, what was stored in that. */
  @Nullable Contents contents;

  /** If it is an object, its last change up to then. */
  @Nullable Value lastWrite;

  /** If it is a collection, its elements. */
  @Nullable ObjectHistory history;

  /** Differs from its expression's if it is an operand. */
  ClassDesc type;

  /** Whether it is not its expression's result, but what a call or a lambda was given. */
  boolean isOperand;

  /** Whether it was stored for later, which is a decision rather than a plain copy. */
  boolean isStored;

  /** The key or index at which it was stored. */
  @Nullable Object key;

  /** What it was read from or stored in, if that can change. */
  @Nullable Cell cell;

  /** For a read, the number of the last step whose changes to the cell it reflects. */
  int seenUpTo;

  // Its place in a field's history; see CodeTrace.Access.
  @Nullable Variable variable;
  @Nullable Value previousChange;
  int owner;
  int changes;
  boolean isChange;

  /** Its index in the {@link CodeTrace}. A map would be slow, since all identity hashes are 1. */
  int index = CodeTrace.OMITTED;

  /** Caches {@link Excerpt#guardsOf}. */
  @Nullable List<Step> guards;

  /** Adds itself to the step. */
  Value(Expression expression, Step step, @Nullable Object preview) {
    this.expression = expression;
    this.step = step;
    this.preview = preview;
    type = expression.type;
    previous = step.lastValue;
    step.lastValue = this;
  }

  /** Returns false, and does nothing, if there is no source. */
  boolean tryLink(Origin link, @Nullable Value source) {
    if (source != null) {
      origin = link;
      from = source;
    }
    return source != null;
  }

  /** Returns this value. Without a source, it counts as computed. */
  Value copiedFrom(@Nullable Value source) {
    tryLink(Origin.COPY, source);
    return this;
  }

  boolean tryLinkCreation() {
    return contents != null && tryLink(Origin.COPY, contents.creation);
  }

  /** The values that it was copied from, back to one that was stored or computed. */
  List<Value> chain() {
    List<Value> chain = new ArrayList<>();
    for (Value link = from; link != null && chain.size() < MAX_CHAIN_LENGTH; link = link.from) {
      chain.add(link);
      if (link.isStored) {
        break;
      }
    }
    return chain;
  }

  boolean isRemoval() {
    return expression.kind == Expression.Kind.CALL && expression.name.startsWith("remove");
  }

  boolean isSignal() {
    return !expression.isAssignment() && expression.name.startsWith("signal");
  }

  /** For a change, the name of what it changed, such as {@code nextIndex[2]}. */
  String target() {
    String name =
        variable == null
            ? "an object"
            : variable.isField() ? variable.name() : "the " + variable.name().replace('$', '.');
    return expression.kind == Expression.Kind.SET_ELEMENT ? name + "[" + key + "]" : name;
  }

  boolean isShown() {
    return expression.isShown
        && !isOperand
        && (expression.kind == Expression.Kind.PARAMETER || Previews.isInformative(preview));
  }

  void forgetPast() {
    origin = from == null ? origin : Origin.FORGOTTEN;
    from = null;
    previousChange = null;
    lastWrite = null;
  }
}
