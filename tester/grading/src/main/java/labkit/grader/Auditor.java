package labkit.grader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import labkit.Lab;
import labkit.engine.Outcome;
import labkit.engine.Program;
import labkit.engine.RunRequest;
import labkit.engine.Runner;
import labkit.engine.WorkerJvm;
import labkit.execution.Failure;
import labkit.grader.grades.AuditFile.Finding;
import labkit.grader.grades.InvalidatesStoredRunsIfChanged;
import labkit.processes.NodeCommand;
import labkit.sandbox.MachineException;
import labkit.sandbox.ProcessLimits;
import labkit.sandbox.Sandbox;
import labkit.verdict.Task;
import labkit.verdict.TaskResult;
import labkit.verdict.WorkerSetup;
import labkit.workers.Jit;
import labkit.workers.Jvm;
import org.apache.commons.lang3.StringUtils;

/**
 * Detects servers that share memory, by rerunning a test with each server and clerk in its own
 * sandboxed process (an audit). {@link AuditAttempts} decides what a failure means.
 *
 * <p>The test itself runs in a separate process that never loads a submission's classes.
 *
 * @param testerClassPath that process's class path, given the audited one
 */
@InvalidatesStoredRunsIfChanged
public record Auditor(
    GradingMachine machine, Runner runner, UnaryOperator<String> testerClassPath) {

  /**
   * Audits one test once. Each class path pairs the submission with one Raft (the student's or the
   * kit's), and a pass with any of them is enough. The finding's failure is empty after a pass.
   */
  public Finding audit(Lab lab, String test, List<String> classPaths, int attempt)
      throws IOException {
    String reason = "";
    for (String classPath : classPaths) {
      Optional<Failure> failure = failureOf(runOnce(lab, test, attempt, classPath));
      if (failure.isEmpty()) {
        return new Finding(test, "");
      }
      reason =
          StringUtils.defaultIfBlank(
              failure.get().reason(), "the test failed without giving a reason");
    }
    return new Finding(test, reason);
  }

  private Outcome runOnce(Lab lab, String test, int attempt, String classPath) throws IOException {
    Program tests =
        new Program(
            testerClassPath.apply(classPath),
            WorkerSetup.forProcessMode(lab.testClass()),
            WorkerJvm.of(WorkerJvm.Role.SIDE_BY_SIDE));
    // The attempt number serves as both the task number and the seed.
    Task task = RunRules.newTask(attempt, lab, test, attempt, "PROCESS=all");
    // A node is one server or clerk. The test reads the command that starts nodes from this file.
    Path commandFile = Files.createTempFile("node-", ".command");
    try {
      return runner.runInNewWorker(
          new RunRequest(tests, task),
          (sandbox, _, _) -> machine.startAudit(sandbox, tests, classPath, commandFile));
    } finally {
      Files.delete(commandFile);
    }
  }

  static Process boot(Sandbox sandbox, Program tests, String classPath, Path commandFile)
      throws IOException {
    List<String> nodeCommand =
        sandbox.wrapCommand(
            NodeCommand.withClassPath(classPath),
            List.of(),
            Program.foldersOf(classPath),
            ProcessLimits.forServerOrClerk());
    List<String> options =
        List.of(NodeCommand.write(nodeCommand, commandFile), ProcessLimits.TWO_CORES);
    return Jvm.processBuilder(tests.plus(options).command(Jit.QUICK))
        .redirectErrorStream(true)
        .start();
  }

  private static Optional<Failure> failureOf(Outcome outcome) {
    TaskResult result = outcome.result();
    if (outcome.ending() == Outcome.Ending.NOT_STARTED) {
      throw new MachineException(result.requireFailure().reason());
    }
    return switch (result.kind()) {
      case PASSED, UNDECIDED -> Optional.empty();
      case SKIPPED ->
          Optional.of(Failure.of(Failure.Kind.FATAL, "skipped: " + result.skipReason()));
      case FAILED, WORKER_EXITED -> Optional.of(result.requireFailure());
    };
  }
}
