package labkit.runner;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import labkit.engine.MemoryBudget;
import labkit.engine.Pool;
import labkit.engine.Program;
import labkit.engine.RunRequest.Check;
import labkit.engine.RunSource;
import labkit.engine.Runner;
import labkit.execution.Failure;
import labkit.execution.FailureText;
import labkit.execution.TestMethod;
import labkit.runner.RunList.Run;
import labkit.sandbox.InconclusiveException;
import labkit.sandbox.Isolation;
import labkit.sandbox.MachineException;
import labkit.verdict.TaskResult;
import labkit.workers.Worker;

/**
 * The runs of a command that tests a lab. {@link ParallelRuns} starts real-time tests as far as the
 * machine's load allows, and {@link OrderedRuns} serves all other commands.
 */
abstract sealed class CommandRuns implements RunSource, RunShutdown.Stopper
    permits OrderedRuns, ParallelRuns {

  final Flags flags;
  final Reporter reporter;
  final Program program;
  final Pool pool;
  final FailureSimulator simulator;

  /** Its worker lists the tests, and can start before they are compiled. */
  final Runner first;

  private final MemoryBudget memory;
  private volatile Requests requests;

  CommandRuns(Reporter reporter) {
    this.flags = reporter.flags;
    this.reporter = reporter;
    program = flags.workers().program();
    memory = flags.workers().memory();
    simulator = new FailureSimulator(reporter);
    requests = new Requests(flags, List.of());
    first = newRunner();
    AtomicBoolean isFirstTaken = new AtomicBoolean();
    pool = new Pool(memory, () -> isFirstTaken.getAndSet(true) ? newRunner() : first, this::abort);
    pool.reportRetirementTo(reporter::println);
  }

  static CommandRuns of(Reporter reporter) {
    return reporter instanceof PerRunReport perRun && reporter.flags.workers().isParallel()
        ? new ParallelRuns(perRun)
        : new OrderedRuns(reporter);
  }

  private Runner newRunner() {
    return new Runner(flags.launch.machine(), memory, Isolation.NONE);
  }

  /** Starts the first worker. */
  void boot() {
    first.boot(program);
  }

  /** Call this once the tests have been compiled. */
  final Suite findTests() throws Worker.NotStartedException {
    List<TestMethod> tests = first.tests(program, reporter);
    requests = new Requests(flags, tests);
    return Suite.inProject(flags, tests);
  }

  /** Runs and reports the selected tests, until a result or a signal stops the command. */
  abstract void runAll(Suite suite) throws InterruptedException;

  final TaskResult run(Runner runner, Run run, Worker.Listener listener) {
    Check check = flags.simulation.twice ? Check.DETERMINISM : Check.NONE;
    return runner.run(requests.of(program, run).with(check), listener).result();
  }

  /** Otherwise a test that never ran would go unnoticed. */
  private void abort(Exception problem) {
    if (!pool.isStopped()) {
      pool.stop();
      boolean isExpected =
          problem instanceof MachineException || problem instanceof InconclusiveException;
      reporter.infrastructureFailed(
          isExpected
              ? Failure.of(Failure.Kind.PANIC, String.valueOf(problem.getMessage()))
              : FailureText.of(problem));
    }
  }
}
