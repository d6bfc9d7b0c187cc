package labkit.simulator.fields;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.events.Caller;
import labkit.events.FieldChange;
import labkit.simulator.fields.FieldQuery.Selector;
import org.jspecify.annotations.Nullable;

/** One object's selected field, with a mirror of its value. */
final class RecordedField {

  /** The start of the path to one element, as opposed to a range such as {@code [0..2]}. */
  private static final Pattern ELEMENT_PATH = Pattern.compile("\\[(\\d+)]");

  final Mirrors mirrors;
  final FieldChange.Variable variable;

  /** The object that has the field, or its class if the field is static. */
  final Object holder;

  /** Empty if the field is static or belongs to a client. */
  final Optional<Caller> server;

  /** Whether to look inside an object of the solution. {@code all} lists its fields separately. */
  final boolean includesHelper;

  private final Field field;
  private Mirror value;

  private final Variable whole = new Variable(this, Variable.WHOLE_FIELD, null);

  /** By index, the elements of an array that have been read or written on their own. */
  private final Map<Integer, Variable> elements = new HashMap<>();

  private @Nullable Write lastWriteOfAllElements;

  /** Starts with the field's default value, whatever it holds now. */
  RecordedField(
      Mirrors mirrors,
      Object holder,
      Field field,
      FieldChange.Variable variable,
      Optional<Caller> server,
      List<Selector> selectors) {
    this.mirrors = mirrors;
    this.holder = holder;
    this.field = field;
    this.variable = variable;
    this.server = server;
    includesHelper = selectors.stream().anyMatch(it -> it.field() != null || it.type() != null);
    value = new Mirror(this, null, Array.get(Array.newInstance(field.getType(), 1), 0));
  }

  /** Rereads the field, and describes the difference if it has been assigned another value. */
  Optional<String> refresh() {
    Object now = Shape.valueOf(field, holder);
    if (value.holds(now)) {
      return Optional.empty();
    }
    Mirror old = value;
    old.discard();
    value = new Mirror(this, null, now);
    return old.isEquivalentTo(value)
        ? Optional.empty()
        : Optional.of(ValueText.difference(List.of(old), List.of(value)));
  }

  /** A test's thread may call into any server. */
  boolean isReachableBy(Caller actor) {
    return actor.kind() != Caller.Kind.SERVER
        || variable.isStatic()
        || server.equals(Optional.of(actor));
  }

  boolean isFinal() {
    return Modifier.isFinal(field.getModifiers());
  }

  boolean isDiscarded() {
    return value.isDiscarded();
  }

  @SuppressWarnings("ReferenceEquality")
  boolean hasElement(@Nullable Object array, int index) {
    return value.value == array && value.parts != null && 0 <= index && index < value.parts.size();
  }

  Variable variableAt(int index) {
    if (index == Variable.WHOLE_FIELD) {
      return whole;
    }
    return elements.computeIfAbsent(index, _ -> new Variable(this, index, lastWriteOfAllElements));
  }

  /** The whole value if the field no longer has such an element. */
  Mirror valueAt(int index) {
    List<Mirror> parts = value.parts;
    return parts != null && 0 <= index && index < parts.size() ? parts.get(index) : value;
  }

  void onWrite(Write write) {
    whole.onWrite(write);
    Matcher element = ELEMENT_PATH.matcher(write.change().difference());
    if (field.getType().isArray() && element.lookingAt()) {
      variableAt(Integer.parseInt(element.group(1))).onWrite(write);
    } else {
      lastWriteOfAllElements = write;
      elements.values().forEach(it -> it.onWrite(write));
    }
  }

  String valueText() {
    return ValueText.full(value);
  }

  void discard() {
    value.discard();
  }
}
