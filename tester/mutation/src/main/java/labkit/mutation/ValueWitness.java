package labkit.mutation;

import static labkit.timeline.CodeTrace.ABSENT;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.mutation.Claim.Check;
import labkit.mutation.Claim.Verdict;
import labkit.mutation.FieldTrace.Write;
import labkit.mutation.LineTrace.Visit;
import labkit.timeline.CodeTrace;
import labkit.timeline.CodeTrace.Origin;
import labkit.timeline.CodeTrace.Role;
import labkit.timeline.CodeTrace.Step;
import labkit.timeline.CodeTrace.Value;

/**
 * Checks the Code view against two other records of the same run. {@link FieldTrace}'s covers the
 * numbers, booleans and enums in a server's own fields, and where those and its collections came
 * from. {@link LineTrace}'s covers the lines that are marked as having run.
 */
public record ValueWitness(CodeTrace trace) {

  private static final Pattern SCALAR = Pattern.compile("-?\\d+|true|false|[A-Z_]+");

  /** A statement takes a moment. */
  private static final long TOLERANCE_MICROS = 100;

  /** The fields whose history {@link #check} needs. */
  public Set<String> fields() {
    return fieldAccesses().map(Value::name).collect(Collectors.toSet());
  }

  /** Accepts the times, in nanoseconds, at which {@link #check} needs to know the lines. */
  LongPredicate needsLinesAt() {
    Set<Long> micros = trace.steps().stream().map(Step::micros).collect(Collectors.toSet());
    return nanos -> micros.contains(nanos / 1000);
  }

  private Stream<Value> fieldAccesses() {
    return trace.values().stream()
        .filter(it -> trace.isSameRun() && it.role() != Role.LINK && serverOf(it) >= 0)
        .filter(
            it -> it.access() != null && it.name().equals(trace.fields().get(it.access().field())))
        .filter(it -> SCALAR.matcher(it.text()).matches() || it.text().matches("[\\[{].*"));
  }

  public List<Claim> check(List<Write> history, List<Visit> work) {
    Map<String, List<Write>> byField =
        history.stream()
            .collect(
                Collectors.groupingBy(
                    it -> "S" + it.server() + "." + it.type() + "." + it.field()));
    List<Claim> claims = new ArrayList<>(checkMarks(work));
    for (Value value : Stream.concat(fieldAccesses(), fieldsInPane()).toList()) {
      String field = "S" + serverOf(value) + "." + classOf(value) + "." + value.name();
      List<Write> changes = byField.getOrDefault(field, List.of());
      boolean isKnown = !changes.isEmpty();
      String text = "%s = %s at %d µs".formatted(field, value.text(), stepOf(value).micros());
      if (SCALAR.matcher(value.text()).matches()) {
        claims.add(
            new Claim(
                Check.CODE_VIEW,
                isKnown ? Verdict.of(wasHeld(value, changes)) : Verdict.UNCHECKED,
                text));
      }
      originOf(value)
          .ifPresent(origin ->
              claims.add(
                  new Claim(
                      Check.CODE_VIEW_ORIGINS,
                      isKnown ? Verdict.of(cameFrom(value, origin, changes)) : Verdict.UNCHECKED,
                      "%s came from %s at %d µs"
                          .formatted(text, origin.name(), stepOf(origin).micros()))));
    }
    return claims;
  }

  /** Each scalar that the pane shows for a server's own field, as a write by the step it names. */
  private Stream<Value> fieldsInPane() {
    Set<Integer> servers =
        trace.calls().stream().map(CodeTrace.Call::self).collect(Collectors.toSet());
    return servers.stream()
        .filter(it -> it >= 0 && trace.isSameRun())
        .map(trace.states()::get)
        .flatMap(state ->
            state.parts().stream()
                .filter(it -> it.writer() >= 0 && SCALAR.matcher(it.text()).matches())
                .map(it ->
                    new Value(
                        it.writer(),
                        Role.WRITE,
                        it.key(),
                        it.text(),
                        Origin.COMPUTED,
                        ABSENT,
                        ABSENT,
                        Origin.COMPUTED,
                        ABSENT,
                        ABSENT,
                        null))
                .filter(it -> serverOf(it) >= 0 && classOf(it).equals(state.type())));
  }

  /** A step that continues its site after a call has no line of its own to begin. */
  private List<Claim> checkMarks(List<Visit> work) {
    Map<Long, List<Visit>> byMicros =
        work.stream().collect(Collectors.groupingBy(it -> it.nanos() / 1000));
    Map<Integer, Step> previous = new HashMap<>();
    List<Claim> claims = new ArrayList<>();
    for (Step step : trace.isSameRun() ? trace.steps() : List.<Step>of()) {
      Step before = previous.put(step.call(), step);
      boolean beginsSite =
          step.position() == 0
              || (before != null
                  && before.position() + 1 == step.position()
                  && before.site() != step.site());
      CodeTrace.Site site = trace.sites().get(step.site());
      String file = trace.files().get(trace.methods().get(site.method()).file()).name();
      int server = trace.calls().get(step.call()).server();
      if (beginsSite && !site.isSilent()) {
        boolean hasRun =
            byMicros.getOrDefault(step.micros(), List.of()).stream()
                .anyMatch(it ->
                    file.endsWith(it.file())
                        && it.isOn(site.line())
                        && it.thread().server().orElse(server) == server);
        claims.add(
            new Claim(
                Check.CODE_VIEW_MARKS,
                Verdict.of(hasRun),
                "%s:%d ran on S%d at %d µs".formatted(file, site.line(), server, step.micros())));
      }
    }
    return claims;
  }

  /** Whether one of the server's objects had this value at some time during the step. */
  private boolean wasHeld(Value value, List<Write> changes) {
    Step step = stepOf(value);
    long endMicros = endOf(value);
    Map<Integer, String> before = new HashMap<>();
    for (Write change : changes) {
      long micros = change.nanos() / 1000;
      if (micros < step.micros()) {
        before.put(change.instance(), change.value());
      } else if (micros <= endMicros + TOLERANCE_MICROS && change.value().equals(value.text())) {
        return true;
      }
    }
    return before.containsValue(value.text());
  }

  private long endOf(Value value) {
    Step step = stepOf(value);
    return trace.steps().subList(value.step() + 1, trace.steps().size()).stream()
        .filter(it -> it.call() == step.call())
        .mapToLong(Step::micros)
        .findFirst()
        .orElse(step.exit() == ABSENT ? step.micros() : trace.endMicros());
  }

  /** The write that a click on a field's value leads to. */
  private Optional<Value> originOf(Value read) {
    if (read.role() != Role.READ
        || read.origin() != Origin.COPY
        || read.from() < 0
        || read.change() == CodeTrace.OMITTED) {
      return Optional.empty();
    }
    Value write = trace.values().get(read.from());
    Value change = read.change() < 0 ? write : trace.values().get(read.change());
    return Optional.of(change.step() < write.step() ? write : change);
  }

  /** Whether the field had this value there, and kept it until it was read. */
  private boolean cameFrom(Value read, Value origin, List<Write> changes) {
    boolean isScalar = SCALAR.matcher(read.text()).matches();
    if (isScalar && origin.role() != Role.LINK && !origin.text().equals(read.text())) {
      return false;
    }
    long from = endOf(origin) + TOLERANCE_MICROS;
    long until = stepOf(read).micros();
    Map<Integer, Boolean> hasKeptIt = new HashMap<>();
    for (Write change : changes) {
      long micros = change.nanos() / 1000;
      if (micros <= from) {
        hasKeptIt.merge(
            change.instance(),
            !isScalar || change.value().equals(read.text()),
            (old, now) -> now || (old && micros >= until));
      } else if (micros < until) {
        hasKeptIt.put(change.instance(), false);
      }
    }
    return hasKeptIt.containsValue(true);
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
