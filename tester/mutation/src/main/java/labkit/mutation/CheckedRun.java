package labkit.mutation;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.events.Event;
import labkit.events.EventHooks;
import labkit.events.EventLog;
import labkit.events.OpenQuestion;
import labkit.events.RecordedEvent;
import labkit.events.Report;
import labkit.explain.ObservedRuns;
import labkit.explain.code.Lead;
import labkit.mutation.RoleWitness.Sighting;
import labkit.simulator.Inspection;
import labkit.timeline.CodeTrace;
import labkit.timeline.Timeline;

/** One run's report, and what the checks make of its statements. */
public record CheckedRun(int seed, boolean hasFailed, List<String> report, List<Claim> claims) {

  private static final int VISITS_TO_FOLLOW = 20_000;

  /** What to run, and the file that gets each {@link CheckedRun} as a line of JSON. */
  public record Job(
      String testClass,
      String test,
      InnocentLayer innocent,
      List<Integer> seeds,
      String sources,
      String file) {}

  /** Runs a {@link Job}, given as JSON, in a JVM that has the simulator and the solution. */
  public static void main(String[] arguments) throws IOException, ClassNotFoundException {
    Gson gson = new Gson();
    Job job = gson.fromJson(arguments[0], Job.class);
    LineTrace.addProbesOnLoad(Path.of(job.sources));
    ObservedRuns runs = new ObservedRuns(job.testClass);
    List<String> results = new ArrayList<>();
    for (int seed : job.seeds) {
      ObservedRuns.Run run = runs.run(job.test, seed);
      List<Claim> claims = new ArrayList<>(job.innocent.check(run.report()));
      claims.addAll(LogWitness.check(Timeline.of(run.recording())));
      run.failure().ifPresent(it -> claims.addAll(checkSuspects(runs, run, it.report())));
      run.log()
          .details()
          .attachment(CodeTrace.class)
          .map(ValueWitness::new)
          .ifPresent(view -> {
            try (LineTrace trace = new LineTrace(view.needsLinesAt());
                FieldTrace fields = new FieldTrace(view.fields())) {
              runs.repeat(run);
              claims.addAll(view.check(fields.writes, trace.work));
            }
          });
      results.add(
          gson.toJson(new CheckedRun(seed, run.failure().isPresent(), run.report(), claims)));
    }
    Files.write(Path.of(job.file), results);
    System.exit(0);
  }

  private static List<Claim> checkSuspects(ObservedRuns runs, ObservedRuns.Run run, Report report) {
    EventLog log = run.log();
    List<Lead> leads = log.details().attachment(Lead[].class).map(List::of).orElse(List.of());
    // The experiment on a slow run changes its times.
    if (leads.isEmpty()
        || log.diagnosis().openQuestion().orElse(null) instanceof OpenQuestion.Slow) {
      return List.of();
    }
    SecondWitness remarks = new SecondWitness(report.suspectLines());
    NavigableSet<Long> times = new TreeSet<>(remarks.times());
    leads.stream()
        .flatMap(it -> Stream.of(it.execution(), it.link().flatMap(Lead.Link::execution)))
        .flatMap(Optional::stream)
        .forEach(it -> times.add(it.nanos()));
    Set<Integer> unrun =
        leads.stream()
            .filter(it -> it.role() == Lead.Role.NEVER_RAN)
            .map(it -> it.place().getLineNumber())
            .collect(Collectors.toSet());
    log.entries().stream()
        .filter(it ->
            it.event() instanceof Event.Threw || it.event() instanceof Event.PeriodicTaskFailed)
        .forEach(it -> times.add(it.nanos()));
    long margin = SecondWitness.TOLERANCE_NANOS;
    List<Sighting> sightings = new ArrayList<>();
    EventHooks.setObserver((_, entry) ->
        Optional.ofNullable(Inspection.runningThreadOrNull())
            .ifPresent(
                it -> sightings.add(new Sighting(entry.nanos(), it.number(), entry.event()))));
    try (LineTrace trace =
            new LineTrace(
                now -> !times.subSet(now - margin, now + margin + 1).isEmpty(),
                unrun,
                VISITS_TO_FOLLOW);
        FieldTrace fields = new FieldTrace(remarks.fields())) {
      runs.repeat(run);
      RoleWitness roles =
          new RoleWitness(
              leads,
              log.diagnosis().subjects().subject().call(),
              culpritIn(log),
              sightings,
              trace.visits);
      return Stream.concat(
              remarks.check(fields.writes, trace.visits).stream(), roles.check().stream())
          .toList();
    } finally {
      EventHooks.setObserver(null);
    }
  }

  /** The event of the first violation, or else the result that made the history illegal. */
  private static Optional<Event> culpritIn(EventLog log) {
    List<Event> events = log.entries().stream().map(RecordedEvent::event).toList();
    Stream<Event> violating =
        log.diagnosis().explanation().stream()
            .limit(1)
            .flatMap(
                first -> log.entries().stream().filter(it -> it.number() == first.eventNumber()))
            .map(RecordedEvent::event);
    Stream<Event> impossible =
        events.stream()
            .flatMap(it ->
                it instanceof Event.NotLinearizable verdict
                    ? verdict.operations().reversed().stream().limit(1)
                    : Stream.empty())
            .flatMap(operation ->
                events.stream()
                    .filter(
                        it -> it instanceof Event.Returned end && end.operation() == operation));
    return Stream.concat(violating, impossible).findFirst();
  }

  public List<Claim> falseClaims() {
    return claims.stream().filter(it -> it.verdict() == Claim.Verdict.FALSE).toList();
  }
}
