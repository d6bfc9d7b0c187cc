package labkit.grader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import labkit.Lab;
import labkit.ProcessTree;
import labkit.execution.Failure;
import labkit.grader.compilation.KitSnapshot;
import labkit.grader.grades.AuditFile.Finding;
import labkit.grader.sandbox.InvalidatesStoredRunsIfChanged;
import labkit.grader.sandbox.MachineException;
import labkit.grader.sandbox.ProcessLimits;
import labkit.grader.sandbox.Sandbox;
import labkit.processes.NodeCommand;
import labkit.verdict.Task;
import labkit.verdict.TaskResult;
import labkit.verdict.WorkerSetup;
import labkit.workers.Jvm;
import labkit.workers.Worker;
import labkit.workers.WorkerCommand;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/**
 * Detects servers that share memory, by rerunning a test with each server and clerk in its own
 * sandboxed process (an audit). {@link AuditAttempts} decides what a failure means.
 *
 * <p>The test itself runs in a separate process that never loads the submission's classes.
 *
 * <p>Not thread-safe, except for {@link #stop}.
 */
@InvalidatesStoredRunsIfChanged
public final class Auditor {

  /** A test process that is silent for this long is dead. Tests enforce their own time limits. */
  private static final Duration MAX_SILENCE = Duration.ofMinutes(1);

  private final Machine machine;
  private final Sandbox sandbox;
  private final String kitClassPath;
  private final KitSnapshot kit;
  private volatile boolean isStopped;
  private volatile @Nullable Process process;

  public Auditor(Machine machine, Sandbox sandbox, String kitClassPath, KitSnapshot kit) {
    this.machine = machine;
    this.sandbox = sandbox;
    this.kitClassPath = kitClassPath;
    this.kit = kit;
  }

  /**
   * Audits one test once. Each class path pairs the submission with one Raft (the student's or the
   * kit's), and a pass with any of them is enough. The finding's failure is empty after a pass.
   */
  public Finding audit(Lab lab, String test, List<String> classPaths, int attempt)
      throws IOException {
    String reason = "";
    for (String classPath : classPaths) {
      Optional<Failure> failure = runOnce(lab, test, attempt, classPath);
      kit.requireUnchanged();
      if (failure.isEmpty()) {
        return new Finding(test, "");
      }
      reason =
          StringUtils.defaultIfBlank(
              failure.get().reason(), "the test failed without giving a reason");
    }
    return new Finding(test, reason);
  }

  private Optional<Failure> runOnce(Lab lab, String test, int attempt, String classPath)
      throws IOException {
    // A node is one server or clerk. The test reads the command that starts nodes from this file.
    Path commandFile = Files.createTempFile("node-", ".command");
    try {
      Process started = machine.startAudit(sandbox, classPath, kitClassPath, commandFile);
      process = started;
      try {
        // The attempt number serves as both the task number and the seed.
        return run(
            started, lab, SandboxedWorker.newTask(attempt, lab, test, attempt, "PROCESS=all"));
      } finally {
        sandbox.terminate(started);
      }
    } finally {
      Files.delete(commandFile);
    }
  }

  static Process boot(Sandbox sandbox, String classPath, String kitClassPath, Path commandFile)
      throws IOException {
    List<String> nodeCommand =
        sandbox.wrapCommand(
            NodeCommand.withClassPath(classPath),
            List.of(),
            SandboxedWorker.classPathFolders(classPath),
            ProcessLimits.forServerOrClerk());
    List<String> command =
        WorkerCommand.forProcessMode(kitClassPath, NodeCommand.write(nodeCommand, commandFile));
    return Jvm.processBuilder(WorkerCommand.withOptions(List.of(ProcessLimits.TWO_CORES), command))
        .redirectErrorStream(true)
        .start();
  }

  private Optional<Failure> run(Process started, Lab lab, Task task) {
    throwIfStopped();
    WorkerSetup setup = WorkerSetup.forProcessMode(lab.testClass());
    try (Worker worker = new Worker(started, setup, Worker.Listener.NONE, MAX_SILENCE)) {
      Optional<TaskResult> result = worker.run(task);
      throwIfStopped();
      return result.isPresent() ? failure(result.get()) : Optional.of(worker.causeOfDeath());
    } catch (Worker.NotStartedException e) {
      throwIfStopped();
      throw new MachineException(e);
    }
  }

  private static Optional<Failure> failure(TaskResult result) {
    return switch (result.kind()) {
      case PASSED, UNDECIDED -> Optional.empty();
      case SKIPPED ->
          Optional.of(Failure.of(Failure.Kind.FATAL, "skipped: " + result.skipReason()));
      case FAILED, WORKER_EXITED -> Optional.of(result.requireFailure());
    };
  }

  private void throwIfStopped() {
    if (isStopped) {
      throw new CancellationException();
    }
  }

  /** Kills the running test and cancels all later audits. */
  public void stop() {
    isStopped = true;
    Process running = process;
    if (running != null) {
      ProcessTree.kill(running.toHandle());
    }
  }
}
