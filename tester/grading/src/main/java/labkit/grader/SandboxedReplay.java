package labkit.grader;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import labkit.engine.Outcome;
import labkit.engine.RunRequest;
import labkit.engine.Runner;
import labkit.engine.Starter;
import labkit.files.FileTree;
import labkit.grader.compilation.KitClasses;
import labkit.grader.compilation.StoredCode;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.sandbox.MachineException;
import labkit.verdict.TaskResult;
import labkit.verdict.WantedFiles;
import org.apache.commons.io.function.IOConsumer;

/** Repeats runs of a graded submission in the sandbox, with reports that can quote its sources. */
public record SandboxedReplay(GradingSettings settings, Path submission, RaftImplementation raft) {

  private static final Duration MAX_CPU_TIME = Duration.ofMinutes(2);

  /**
   * Writes a run's timeline even if it passes. Empty if the run has crashed or taken too long.
   *
   * @param make how the page's replay command starts
   * @param keep copies the page out of the sandbox, if the run has written one
   */
  public Optional<TaskResult> writeTimeline(
      String test, long seed, String make, IOConsumer<Path> keep) throws IOException {
    try (Runner runner = settings.newRunner()) {
      Path folder = runner.sandbox().newFolder();
      Path written = folder.resolve("timeline.html");
      RunRequest request =
          request(test, seed, runner.sandbox().newFolder())
              .replayedBy(make)
              .traced(WantedFiles.evenIfPassed(written))
              .withinCpu(MAX_CPU_TIME);
      Outcome outcome =
          runner.runInNewWorker(
              request,
              (sandbox, program, jit) -> Starter.inSandbox(sandbox, program, jit, List.of(folder)));
      if (outcome.ending() == Outcome.Ending.NOT_STARTED) {
        throw new MachineException(outcome.result().requireFailure().reason());
      }
      keep.accept(written);
      return Optional.of(outcome.result()).filter(_ -> outcome.ending() == Outcome.Ending.REPORTED);
    }
  }

  /** What a replay of a failing seed would report; empty if it does not finish. */
  public Optional<TaskResult> explain(String test, int seed, Runner runner) throws IOException {
    // A folder of its own, so that graded runs never see it.
    Path origins =
        KitClasses.classesFolder(submission, raft).resolveSibling("origins").toAbsolutePath();
    try {
      return request(test, seed, Files.createDirectories(origins)).replay(runner);
    } finally {
      FileTree.delete(origins);
    }
  }

  /** The run is not stored, so its identity and its seed's number do not matter. */
  private GradedRequest request(String test, long seed, Path origins) throws IOException {
    new StoredCode(submission).writeOrigins(settings.kit().project(), raft, origins);
    String classPath = origins + File.pathSeparator + settings.kit().classPath(submission, raft);
    return settings.request(
        classPath, settings.scorer().gradingIdentity(""), new RunKey(test, raft, 1), seed);
  }
}
