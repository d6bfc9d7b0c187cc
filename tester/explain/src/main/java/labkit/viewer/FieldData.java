package labkit.viewer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import labkit.events.Caller;
import labkit.events.FieldChange;
import labkit.timeline.FieldHistory;
import org.jspecify.annotations.Nullable;

/**
 * The values that {@code FIELD=} recorded on the servers.
 *
 * @param stoppedMicros the time from which nothing is known; null if recording never stopped
 */
public record FieldData(List<Field> fields, @Nullable Long stoppedMicros, List<String> notes) {

  /**
   * One object's field.
   *
   * @param server null if the field is static, so that all servers share it
   * @param end the crash that destroyed the object, if any
   */
  public record Field(
      @Nullable Integer server,
      String type,
      String object,
      String name,
      @Nullable End end,
      List<Value> values) {}

  public record End(long event, long atMicros) {}

  /**
   * A value, and the change that produced it.
   *
   * @param event a fraction between two events' numbers, so that the cursor can stop at each change
   * @param change empty for a new object's default value
   */
  public record Value(double event, long atMicros, String text, String change, String origin) {}

  private record Key(@Nullable Integer server, FieldChange.Variable variable, @Nullable End end) {}

  static FieldData of(FieldHistory history) {
    Map<Long, Long> totals =
        history.changes().stream()
            .collect(Collectors.groupingBy(FieldChange::afterEvent, Collectors.counting()));
    Map<Long, Integer> seen = new HashMap<>();
    Map<Key, Field> fields = new LinkedHashMap<>();
    for (FieldChange change : history.changes()) {
      long event = change.afterEvent();
      double fraction = seen.merge(event, 1, Integer::sum) / (totals.getOrDefault(event, 0L) + 1.0);
      if (change.variable().isStatic() || change.owner().kind() == Caller.Kind.SERVER) {
        fields
            .computeIfAbsent(keyOf(change, history), key -> newField(key, history))
            .values
            .add(valueOf(change, event + fraction, history));
      }
    }
    Long stoppedMicros =
        history.stoppedAtNanos().isPresent() ? history.stoppedAtNanos().getAsLong() / 1000 : null;
    return new FieldData(List.copyOf(fields.values()), stoppedMicros, history.notes());
  }

  private static Key keyOf(FieldChange change, FieldHistory history) {
    if (change.variable().isStatic()) {
      return new Key(null, change.variable(), null);
    }
    End end =
        history.lifecycle().stream()
            .filter(entry -> entry.number() > change.afterEvent())
            .filter(entry -> entry.event().laneServer().equals(change.owner().server()))
            .findFirst()
            .map(entry -> new End(entry.number(), entry.micros()))
            .orElse(null);
    return new Key(change.owner().number(), change.variable(), end);
  }

  private static Field newField(Key key, FieldHistory history) {
    FieldChange.Variable variable = key.variable;
    return new Field(
        key.server,
        variable.type(),
        history.objectName(variable),
        variable.field(),
        key.end,
        new ArrayList<>());
  }

  private static Value valueOf(FieldChange change, double event, FieldHistory history) {
    long micros = change.nanos() / 1000;
    String author = change.variable().isStatic() ? "by " + change.owner() + " " : "";
    return change.isDefaultValue()
        ? new Value(event, micros, change.value(), "", "")
        : new Value(
            event, micros, change.value(), history.describe(change), author + change.origin());
  }
}
