package labkit.grader;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import labkit.engine.Outcome;
import labkit.engine.RunRequest;
import labkit.engine.Runner;
import labkit.engine.Starter;
import labkit.grader.compilation.StoredCode;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.sandbox.MachineException;
import labkit.verdict.TaskResult;
import labkit.verdict.WantedFiles;
import org.apache.commons.io.function.IOConsumer;

/**
 * Runs one test of a graded submission in the sandbox, and writes its timeline even if it passes.
 */
public record SandboxedTimeline(
    GradingSettings settings, Path submission, RaftImplementation raft) {

  private static final Duration MAX_CPU_TIME = Duration.ofMinutes(2);

  /**
   * Empty if the run has crashed or taken too long.
   *
   * @param make how the page's replay command starts
   * @param keep copies the page out of the sandbox, if the run has written one
   */
  public Optional<TaskResult> write(String test, long seed, String make, IOConsumer<Path> keep)
      throws IOException {
    try (Runner runner = settings.newRunner()) {
      Path folder = runner.sandbox().newFolder();
      Path written = folder.resolve("timeline.html");
      Path origins = runner.sandbox().newFolder();
      new StoredCode(submission).writeOrigins(settings.kit().project(), raft, origins);
      String classPath = origins + File.pathSeparator + settings.kit().classPath(submission, raft);
      RunRequest request =
          settings
              .request(
                  classPath, settings.scorer().gradingIdentity(""), new RunKey(test, raft, 1), seed)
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
}
