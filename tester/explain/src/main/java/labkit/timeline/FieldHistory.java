package labkit.timeline;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import labkit.events.EventLog;
import labkit.events.FieldChange;
import labkit.events.RecordedEvent;

/**
 * How the fields that {@code FIELD=} selects changed during a run.
 *
 * @param changes oldest first
 * @param lifecycle the events in which a server starts or stops
 * @param numberedTypes the classes of which some server had several objects
 * @param stoppedAtNanos when recording reached a limit; empty if it lasted until the verdict
 * @param notes what is missing from the history, and why
 */
public record FieldHistory(
    List<FieldChange> changes,
    List<RecordedEvent> lifecycle,
    Set<String> numberedTypes,
    OptionalLong stoppedAtNanos,
    List<String> notes) {

  public FieldHistory {
    changes = List.copyOf(changes);
    lifecycle = List.copyOf(lifecycle);
    numberedTypes = Set.copyOf(numberedTypes);
    notes = List.copyOf(notes);
  }

  /** Empty unless the user asked for it with {@code FIELD=}. */
  public static FieldHistory of(EventLog log) {
    return log.details().attachment(FieldHistory.class).orElse(empty(List.of()));
  }

  public void attachTo(EventLog log) {
    log.details().attach(FieldHistory.class, () -> Optional.of(this));
  }

  public static FieldHistory empty(List<String> notes) {
    return new FieldHistory(List.of(), List.of(), Set.of(), OptionalLong.empty(), notes);
  }

  /** The changes, without the default values that new objects start with. */
  public List<FieldChange> numberedChanges() {
    return changes.stream().filter(change -> !change.isDefaultValue()).toList();
  }

  /** Such as {@code Raft}, or {@code Leader@2} for a server's second object of that class. */
  public String objectName(FieldChange.Variable variable) {
    boolean isNumbered = !variable.isStatic() && numberedTypes.contains(variable.type());
    return variable.type() + (isNumbered ? "@" + variable.instance() : "");
  }

  /** Such as {@code change 7: Raft.commitIndex: 1 -> 2}. */
  public String describe(FieldChange change) {
    String name = objectName(change.variable()) + "." + change.variable().field();
    return "change " + change.number() + ": " + name + change.difference();
  }
}
