package labkit.grader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import labkit.Lab;
import labkit.grader.marks.AuditFile.Finding;
import labkit.grader.submissions.MachineException;
import labkit.grader.submissions.ProcessLimits;
import labkit.grader.submissions.Sandbox;
import labkit.processes.NodeCommand;
import labkit.runner.execution.Failure;
import labkit.runner.workers.Task;
import labkit.runner.workers.TaskResult;
import labkit.runner.workers.Worker;
import labkit.runner.workers.WorkerCommand;
import labkit.runner.workers.WorkerSetup;
import org.jspecify.annotations.Nullable;

/**
 * Runs tests of submissions with each server and clerk as a process in a sandbox. They run in real
 * time, where a busy machine fails correct code, and code that is wrong now and then fails by
 * chance. Servers that share their memory never pass. So passing one of several tries is enough.
 *
 * <p>The test itself runs in another process, which never loads a class of the submission.
 *
 * <p>Threading: one thread, but any thread may call {@link #stop}.
 */
public final class Auditor {

  /**
   * Even what fails every other time, and passed all simulated runs by luck, hardly ever fails all
   * of these.
   */
  private static final int TIMES = 8;

  /** Longer than any test is silent: tests have time limits of their own. */
  private static final Duration SILENCE = Duration.ofMinutes(1);

  private final Sandbox sandbox;
  private final String ownClassPath;
  private volatile boolean isStopped;
  private volatile @Nullable Process process;

  public Auditor(Sandbox sandbox, String ownClassPath) {
    this.sandbox = sandbox;
    this.ownClassPath = ownClassPath;
  }

  /**
   * Audits one test, with a class path of the submission for each Raft on which the plan runs it.
   */
  public Finding audit(Lab lab, String test, List<String> classPaths)
      throws IOException, MachineException {
    return audit(lab, test, classPaths, TIMES);
  }

  /** The same with another number of tries on each Raft. */
  Finding audit(Lab lab, String test, List<String> classPaths, int times)
      throws IOException, MachineException {
    String last = "";
    for (int time = 1; time <= times; time++) {
      for (String classPath : classPaths) {
        Optional<Failure> failure = run(lab, test, time, classPath);
        if (failure.isEmpty()) {
          return new Finding(test, "");
        }
        last =
            failure.get().reason().isBlank()
                ? "the test failed without giving a reason"
                : failure.get().reason();
      }
    }
    return new Finding(test, last);
  }

  /** Runs a test once. Returns its failure; empty if it has passed. */
  private Optional<Failure> run(Lab lab, String test, int time, String classPath)
      throws IOException, MachineException {
    Path command = Files.createTempFile("node-", ".command");
    try {
      List<String> node =
          sandbox.command(
              NodeCommand.of(classPath),
              List.of(),
              SandboxedWorker.folders(classPath),
              ProcessLimits.ofNode());
      Process started =
          new ProcessBuilder(
                  WorkerCommand.withProcesses(ownClassPath, NodeCommand.write(node, command)))
              .redirectErrorStream(true)
              .start();
      process = started;
      try {
        return run(started, lab, SandboxedWorker.task(time, lab, test, time, "PROCESS=all"));
      } finally {
        sandbox.end(started);
      }
    } finally {
      Files.delete(command);
    }
  }

  private Optional<Failure> run(Process started, Lab lab, Task task) throws MachineException {
    stopIfStopped();
    WorkerSetup setup = WorkerSetup.withProcesses(lab.testClass());
    try (Worker worker = new Worker(started, setup, SandboxedWorker.SILENT, SILENCE)) {
      Optional<TaskResult> result = worker.run(task);
      stopIfStopped();
      return result.isPresent() ? failure(result.get()) : Optional.of(worker.whyItDied());
    } catch (Worker.NotStartedException e) {
      stopIfStopped();
      throw new MachineException(e);
    }
  }

  private static Optional<Failure> failure(TaskResult result) {
    return switch (result.kind()) {
      case PASSED -> Optional.empty();
      case SKIPPED -> Optional.of(Failure.of(Failure.Kind.FATAL, "skipped: " + result.skipped()));
      case FAILED, ENDED -> Optional.of(result.theFailure());
    };
  }

  private void stopIfStopped() {
    if (isStopped) {
      throw new CancellationException();
    }
  }

  /** Stops the running test. No more findings are made. */
  public void stop() {
    isStopped = true;
    Process running = process;
    if (running != null) {
      running.toHandle().destroyForcibly();
    }
  }
}
