package labkit.explain.fields;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Optional;
import labkit.events.Caller;
import labkit.events.FieldChange;
import labkit.simulator.fields.FieldQuery.Selector;
import labkit.simulator.fields.Shape;

/** One object's selected field, with a mirror of its value. */
final class RecordedField {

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

  String valueText() {
    return ValueText.full(value);
  }

  void discard() {
    value.discard();
  }
}
