package labkit.grader;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import labkit.Lab;
import labkit.grader.grades.Plan.RunLimits;
import labkit.grader.grades.TestList;
import labkit.grader.sandbox.InvalidatesStoredRunsIfChanged;
import labkit.grader.sandbox.ProcessLimits;
import labkit.grader.sandbox.Sandbox;
import labkit.verdict.ReplayLine;
import labkit.verdict.Search;
import labkit.verdict.Task;
import labkit.verdict.WorkerSetup;
import labkit.verdict.WorkerSetup.Minimization;
import labkit.verdict.WorkerSetup.RaceDetection;
import labkit.verdict.WorkerSetup.SimulationSetup;
import labkit.verdict.WorkerSetup.Tracing;
import labkit.workers.Jvm;
import labkit.workers.Worker;
import labkit.workers.WorkerCommand;

/** A worker (a JVM that runs one test after another) inside a sandbox. */
@InvalidatesStoredRunsIfChanged
public record SandboxedWorker(Sandbox sandbox, Process process, Worker worker)
    implements AutoCloseable {

  /** Starts a JVM, which loads none of the submission's classes until it is connected. */
  public static Process boot(
      Sandbox sandbox,
      String classPath,
      RunLimits limits,
      RaceDetection races,
      List<String> options,
      Path... writable)
      throws IOException {
    List<String> command =
        WorkerCommand.withOptions(
            options, WorkerCommand.forSweep(races, classPath, limits.heapMb()));
    List<String> wrapped =
        sandbox.wrapCommand(
            command,
            List.of(writable),
            classPathFolders(classPath),
            ProcessLimits.forWorker(limits.heapMb()));
    return Sandbox.start(Jvm.processBuilder(wrapped).redirectErrorStream(true));
  }

  static SandboxedWorker connect(
      Sandbox sandbox,
      Process process,
      WorkerSetup setup,
      RunLimits limits,
      Worker.Listener listener)
      throws IOException, Worker.NotStartedException {
    try {
      return new SandboxedWorker(
          sandbox, process, new Worker(process, setup, listener, limits.maxSilence()));
    } catch (Worker.NotStartedException e) {
      sandbox.terminate(process);
      throw e;
    }
  }

  static WorkerSetup setup(
      String testClass, RunLimits limits, Tracing tracing, RaceDetection races) {
    SimulationSetup simulation =
        SimulationSetup.defaults(limits.timeout())
            .with(races, /* newOnly= */ "", Minimization.NONE);
    return WorkerSetup.forSweep(testClass, simulation, tracing);
  }

  /** The folders on a class path, which the sandbox must make readable. */
  static List<Path> classPathFolders(String classPath) {
    return Arrays.stream(classPath.split(File.pathSeparator))
        .map(Path::of)
        .filter(Files::isDirectory)
        .toList();
  }

  /** Creates a task whose replay command includes a make variable, such as {@code SIM=1}. */
  static Task newTask(int number, Lab lab, String test, long seed, String makeVariable) {
    String method = TestList.methodName(test);
    ReplayLine replay = ReplayLine.of(lab.name(), method).with(makeVariable);
    return new Task(number, method, seed, replay).searching(Search.UNTIL_FAILURE);
  }

  /** Kills the worker and all its descendants. */
  @Override
  public void close() {
    worker.close();
    try {
      sandbox.terminate(process);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
