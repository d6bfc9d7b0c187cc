package labkit.mutation;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import labkit.events.EventLog;
import labkit.events.Violation;
import labkit.explain.ObservedRuns;
import labkit.explain.code.Lead;
import labkit.timeline.CodeTrace;

/** One run's report, and what the checks make of its statements. */
public record CheckedRun(int seed, boolean hasFailed, List<String> report, List<Claim> claims) {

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
      SecondWitness witness =
          new SecondWitness(run.failure().map(it -> it.report().suspectLines()).orElse(List.of()));
      List<Claim> claims = new ArrayList<>(job.innocent.check(run.report()));
      if (run.failure().isPresent()) {
        ConnectionWitness connections = connectionsIn(run.log());
        NavigableSet<Long> times = connections.times();
        times.addAll(witness.times());
        long margin = SecondWitness.TOLERANCE_NANOS;
        try (LineTrace trace =
                new LineTrace(now -> !times.subSet(now - margin, now + margin + 1).isEmpty());
            FieldTrace fields = new FieldTrace(witness.fields())) {
          runs.repeat(run);
          claims.addAll(witness.check(fields.writes, trace.visits));
          claims.addAll(connections.check(trace.visits));
        }
      }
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

  private static ConnectionWitness connectionsIn(EventLog log) {
    Set<Integer> servers = new HashSet<>(log.diagnosis().subjects().subject().servers());
    for (Violation violation : log.diagnosis().explanation()) {
      servers.addAll(violation.servers());
      servers.addAll(violation.subjects().servers());
    }
    return new ConnectionWitness(
        log.details().attachment(Lead[].class).map(List::of).orElse(List.of()),
        servers,
        log.gaps().isEmpty() ? log.entries() : List.of());
  }

  public List<Claim> falseClaims() {
    return claims.stream().filter(it -> it.verdict() == Claim.Verdict.FALSE).toList();
  }
}
