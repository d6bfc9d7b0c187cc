package labkit.mutation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.events.Event;
import labkit.events.FieldChange;
import labkit.events.FieldHistory;
import labkit.timeline.CodeTrace;
import labkit.timeline.CodeTrace.Origin;
import labkit.timeline.CodeTrace.Role;
import labkit.timeline.CodeTrace.Step;
import labkit.timeline.CodeTrace.Value;

/**
 * Checks the Code view's values against {@code FIELD=}'s record of the same run. It covers the
 * numbers, booleans and enums that a server's methods read from or write to their own fields.
 */
public record ValueWitness(CodeTrace trace) {

  private static final Pattern SCALAR = Pattern.compile("-?\\d+|true|false|[A-Z_]+");

  /** A statement takes a moment. */
  private static final long TOLERANCE_MICROS = 100;

  /** The fields whose history {@link #check} needs. */
  public Set<String> fields() {
    return checkableValues().map(Value::name).collect(Collectors.toSet());
  }

  private Stream<Value> checkableValues() {
    return trace.values().stream()
        .filter(it -> trace.isSameRun() && it.role() != Role.LINK && serverOf(it) >= 0)
        .filter(
            it -> it.access() != null && it.name().equals(trace.fields().get(it.access().field())))
        .filter(it -> SCALAR.matcher(it.text()).matches());
  }

  public List<Claim> check(FieldHistory history) {
    Map<String, List<FieldChange>> byField =
        history.changes().stream()
            .collect(
                Collectors.groupingBy(
                    it -> it.owner() + "." + it.variable().type() + "." + it.variable().field()));
    return checkableValues()
        .map(value -> {
          String field = "S" + serverOf(value) + "." + classOf(value) + "." + value.name();
          List<FieldChange> changes = byField.get(field);
          Claim.Verdict verdict =
              changes == null
                      || isAfterStop(value, history)
                      || !history.notes().isEmpty()
                      || changes.getFirst().variable().isStatic()
                  ? Claim.Verdict.UNCHECKED
                  : Claim.Verdict.of(wasHeld(value, changes) && matchesItsOrigin(value));
          return new Claim(
              Claim.Check.CODE_VIEW,
              verdict,
              "%s = %s at %d µs".formatted(field, value.text(), stepOf(value).micros()));
        })
        .toList();
  }

  /** {@code FIELD=} stops following a server just before its {@code kill} method is called. */
  private boolean isAfterStop(Value value, FieldHistory history) {
    return history.lifecycle().stream()
        .filter(it ->
            it.micros() <= stepOf(value).micros()
                && it.event().laneServer().orElse(-1) == serverOf(value))
        .reduce((_, last) -> last)
        .filter(it -> it.event() instanceof Event.Crashed || it.event() instanceof Event.Exited)
        .isPresent();
  }

  /** Whether one of the server's objects had this value at some time during the step. */
  private boolean wasHeld(Value value, List<FieldChange> changes) {
    Step step = stepOf(value);
    long endMicros =
        trace.steps().subList(value.step() + 1, trace.steps().size()).stream()
            .filter(it -> it.call() == step.call())
            .mapToLong(Step::micros)
            .findFirst()
            .orElse(step.exit() == CodeTrace.ABSENT ? step.micros() : trace.endMicros());
    Map<FieldChange.Variable, String> before = new HashMap<>();
    for (FieldChange change : changes) {
      long micros = change.nanos() / 1000;
      if (micros < step.micros()) {
        before.put(change.variable(), change.value());
      } else if (micros <= endMicros + TOLERANCE_MICROS && change.value().equals(value.text())) {
        return true;
      }
    }
    return before.containsValue(value.text());
  }

  private boolean matchesItsOrigin(Value read) {
    if (read.role() != Role.READ || read.origin() != Origin.COPY || read.from() < 0) {
      return true;
    }
    Value write = trace.values().get(read.from());
    return write.role() == Role.LINK || write.text().equals(read.text());
  }

  private Step stepOf(Value value) {
    return trace.steps().get(value.step());
  }

  /** The simple name of the class whose method has used the value. */
  private String classOf(Value value) {
    String method = trace.methods().get(trace.sites().get(stepOf(value).site()).method()).name();
    return method.replaceFirst("('s .*|\\.[^.]*)$", "").replaceFirst(".*\\.", "");
  }

  private int serverOf(Value value) {
    return trace.calls().get(stepOf(value).call()).server();
  }
}
