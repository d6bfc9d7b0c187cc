package labkit.mutation;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import labkit.explain.ObservedRuns;
import labkit.explain.fields.FieldRecording;
import labkit.timeline.CodeTrace;

/** One run's report, and what the two checks make of its statements. */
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
    FieldRecording.setProbes(bytes -> LineTrace.addProbes(bytes, Path.of(job.sources)));
    ObservedRuns runs = new ObservedRuns(job.testClass);
    List<String> results = new ArrayList<>();
    for (int seed : job.seeds) {
      ObservedRuns.Run run = runs.run(job.test, seed);
      SecondWitness witness =
          new SecondWitness(run.failure().map(it -> it.report().suspectLines()).orElse(List.of()));
      List<Claim> claims = new ArrayList<>(job.innocent.check(run.report()));
      if (run.failure().isPresent()) {
        try (LineTrace trace = new LineTrace(witness::needsLinesAt)) {
          claims.addAll(witness.check(runs.history(run, witness.fields()), trace.visits));
        }
      }
      run.log()
          .details()
          .attachment(CodeTrace.class)
          .map(ValueWitness::new)
          .ifPresent(view -> {
            try (LineTrace trace = new LineTrace(view.needsLinesAt())) {
              claims.addAll(view.check(runs.history(run, view.fields()), trace.work));
            }
          });
      results.add(
          gson.toJson(new CheckedRun(seed, run.failure().isPresent(), run.report(), claims)));
    }
    Files.write(Path.of(job.file), results);
    System.exit(0);
  }

  public List<Claim> falseClaims() {
    return claims.stream().filter(it -> it.verdict() == Claim.Verdict.FALSE).toList();
  }
}
