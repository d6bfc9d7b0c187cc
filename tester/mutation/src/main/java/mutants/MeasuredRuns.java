package mutants;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import labkit.Lab;
import labkit.grader.RunResultConverter;
import labkit.grader.grades.JournalWriter;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.RunJournal;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.GradingIdentity;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.sandbox.Isolation;
import labkit.verdict.TaskResult;

/**
 * Caches one solution's runs in a grader journal, so that a measurement can be resumed. The runs
 * use no sandbox, and seeds 1, 2 and so on.
 *
 * <p>Not thread-safe.
 */
final class MeasuredRuns implements AutoCloseable {

  private static final Path HOME = Path.of("target", "mutant-grades");

  private final PatchedSolution solution;
  private final GradingIdentity identity;
  private final RunJournal journal;
  private final Path folder;
  private final Map<String, SimulationWorker> processes = new HashMap<>();
  private Optional<Path> classes = Optional.empty();
  private Optional<JournalWriter> writer = Optional.empty();

  /**
   * Reads the solution's journal. The solution is compiled only if a run is missing.
   *
   * @param kitHash runs from other versions of the kit are ignored
   */
  MeasuredRuns(PatchedSolution solution, String kitHash) throws IOException {
    this.solution = solution;
    identity = new GradingIdentity(solution.hash(), "", kitHash, "");
    folder = HOME.resolve(solution.title());
    journal = RunJournal.read(folder, identity, Isolation.NONE);
  }

  RunJournal journal() {
    return journal;
  }

  /** Returns the cached run, or else runs the test and journals the result. */
  StoredRun run(Lab lab, String test, int seed) throws IOException {
    RunKey key = new RunKey(test, RaftImplementation.OWN, seed);
    Optional<StoredRun> cached = journal.find(key);
    if (cached.isPresent()) {
      return cached.get();
    }
    if (classes.isEmpty()) {
      classes = Optional.of(solution.compile());
    }
    SimulationWorker process =
        processes.computeIfAbsent(
            lab.testClassOf(test), testClass -> new SimulationWorker(classes, testClass));
    Duration start = process.cpu();
    TaskResult result = process.run(test, seed);
    Duration cpu = process.cpu().minus(start);
    StoredRun run =
        new RunResultConverter(identity, Isolation.NONE, key, key.seedNumber())
            .convert(result, cpu.isNegative() ? Duration.ZERO : cpu);
    if (writer.isEmpty()) {
      writer = Optional.of(JournalWriter.create(folder));
    }
    writer.get().add(run);
    journal.add(run);
    return run;
  }

  @Override
  public void close() throws IOException {
    processes.values().forEach(SimulationWorker::close);
    if (writer.isPresent()) {
      writer.get().close();
    }
  }
}
