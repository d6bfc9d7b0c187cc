package labkit.grader;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import labkit.Lab;
import labkit.grader.compilation.KitClasses;
import labkit.grader.compilation.StoredCode;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.Plan.RunLimits;
import labkit.grader.sandbox.MachineException;
import labkit.grader.sandbox.Sandbox;
import labkit.verdict.Task;
import labkit.verdict.TaskResult;
import labkit.verdict.WantedFiles;
import labkit.verdict.WorkerSetup;
import labkit.verdict.WorkerSetup.RaceDetection;
import labkit.verdict.WorkerSetup.Tracing;
import labkit.workers.Worker;
import labkit.workers.WorkerCommand;
import org.apache.commons.io.function.IOConsumer;

/**
 * Runs one test of a graded submission in the sandbox, and writes its timeline even if it passes.
 */
public record SandboxedTimeline(
    Plan plan, KitClasses kit, Path submission, RaftImplementation raft) {
  private static final Duration MAX_CPU_TIME = Duration.ofMinutes(2);

  /**
   * Empty if the run has crashed or taken too long.
   *
   * @param make how the page's replay command starts
   * @param keep copies the page out of the sandbox, if the run has written one
   */
  public Optional<TaskResult> write(
      Lab lab, String test, long seed, String make, IOConsumer<Path> keep) throws IOException {
    RunLimits limits = MemoryBudget.of(plan.limits()).effectiveLimits();

    try (Sandbox sandbox = Sandbox.open(plan.isolation())) {
      Path folder = sandbox.newFolder();
      Path written = folder.resolve("timeline.html");
      WorkerSetup setup =
          SandboxedWorker.setup(lab.testClassOf(test), limits, Tracing.ALWAYS, RaceDetection.OFF)
              .forKnownFailure(limits.timeout(), WantedFiles.evenIfPassed(written));
      Task task = SandboxedWorker.newTask(1, lab, test, seed, "SIM=1").replayedBy(make);
      Optional<TaskResult> result;
      try (SandboxedWorker started =
          SandboxedWorker.connect(
              sandbox, boot(sandbox, limits, folder), setup, limits, Worker.Listener.NONE)) {
        result = started.worker().run(task, MAX_CPU_TIME);
      } catch (Worker.NotStartedException e) {
        throw new MachineException(e);
      }
      keep.accept(written);
      return result;
    }
  }

  private Process boot(Sandbox sandbox, RunLimits limits, Path writable) throws IOException {
    Path origins = sandbox.newFolder();
    new StoredCode(submission).writeOrigins(kit.project(), raft, origins);
    String classPath = origins + File.pathSeparator + kit.classPath(submission, raft);
    return SandboxedWorker.boot(
        sandbox, classPath, limits, RaceDetection.OFF, WorkerCommand.simulationOptions(), writable);
  }
}
