package mistakes;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import labkit.Lab;
import labkit.grader.RunResults;
import labkit.grader.marks.CompletedRun;
import labkit.grader.marks.CompletedRun.GradingIdentity;
import labkit.grader.marks.CompletedRun.RunKey;
import labkit.grader.marks.Isolation;
import labkit.grader.marks.JournalWriter;
import labkit.grader.marks.Plan.RaftChoice;
import labkit.grader.marks.RunJournal;
import labkit.runner.workers.TaskResult;

/**
 * The runs of one solution, in a journal like the grader's, so that the next measurement continues
 * with them. They are made without a sandbox, with the seeds 1, 2 and so on.
 *
 * <p>Threading: one thread.
 */
final class MeasuredRuns implements AutoCloseable {

  private static final Path HOME = Path.of("target", "marks-of-mistakes");

  private final EditedSolution solution;
  private final GradingIdentity identity;
  private final RunJournal journal;
  private final Path folder;
  private final Map<Lab, TestProcess> processes = new HashMap<>();
  private Optional<Path> classes = Optional.empty();
  private Optional<JournalWriter> writer = Optional.empty();

  /**
   * Reads the journal of a solution, which is compiled only if runs are missing.
   *
   * @param kit the hash of the kit, whose other versions have runs of their own
   */
  MeasuredRuns(EditedSolution solution, String kit) throws IOException {
    this.solution = solution;
    identity = new GradingIdentity(solution.hash(), "", kit, "");
    folder = HOME.resolve(solution.title());
    journal = RunJournal.read(folder, identity, Isolation.NONE);
  }

  RunJournal journal() {
    return journal;
  }

  /** The run of a test with a seed, which is made if it is not in the journal. */
  CompletedRun run(Lab lab, String test, int seed) throws IOException {
    RunKey key = new RunKey(test, RaftChoice.OWN, seed);
    Optional<CompletedRun> before = journal.find(key);
    if (before.isPresent()) {
      return before.get();
    }
    if (classes.isEmpty()) {
      classes = Optional.of(solution.compile());
    }
    TestProcess process =
        processes.computeIfAbsent(lab, _ -> new TestProcess(classes, lab.testClass()));
    Duration start = process.cpu();
    TaskResult result = process.run(test, seed);
    Duration cpu = process.cpu().minus(start);
    CompletedRun run =
        new RunResults(identity, Isolation.NONE, lab, key)
            .of(result, cpu.isNegative() ? Duration.ZERO : cpu);
    if (writer.isEmpty()) {
      writer = Optional.of(JournalWriter.create(folder));
    }
    writer.get().add(run);
    journal.add(run);
    return run;
  }

  @Override
  public void close() throws IOException {
    processes.values().forEach(TestProcess::close);
    if (writer.isPresent()) {
      writer.get().close();
    }
  }
}
