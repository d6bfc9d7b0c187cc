package labkit.runner;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import labkit.cluster.CheckFailedError.Cause;
import labkit.cluster.ProcessMode.Which;
import labkit.engine.Machine;
import labkit.engine.Outcome;
import labkit.engine.Program;
import labkit.engine.RunRequest;
import labkit.engine.Runner;
import labkit.events.Report;
import labkit.events.Report.Role;
import labkit.execution.Failure;
import labkit.report.Screen;
import labkit.runner.RunList.Run;
import labkit.sandbox.MachineException;
import labkit.verdict.TaskResult;
import labkit.verdict.WantedFiles;
import labkit.verdict.WorkerSetup;
import labkit.verdict.WorkerSetup.Tracing;
import labkit.workers.Worker;
import org.apache.commons.lang3.ObjectUtils;
import org.jspecify.annotations.Nullable;

/**
 * After a real-time failure, simulates the test for a few seconds, in search of a seed that fails
 * in the same way. A simulation sees more, and can be replayed exactly. Thread-safe.
 */
final class FailureSimulator implements AutoCloseable {

  private static final int MAX_SEEDS = 20;

  /** For one failure. */
  private static final Duration MAX_CPU_TIME = Duration.ofSeconds(10);

  /** Reached first only on a busy machine. A test that ran for longer gets half its own time. */
  private static final Duration MAX_REAL_TIME = Duration.ofSeconds(20);

  /** The diagnosis gets this many rows, even if the real-time report has filled the screen. */
  private static final int MIN_ROWS = 12;

  /** The rows of a report that are not in its result: titles, commands and the verdict. */
  private static final int FRAME_ROWS = 6;

  private final Flags flags;
  private final Reporter reporter;

  /** Only a failure that is shown in full is worth the wait. Guarded by this. */
  private final FailureAbbreviator abbreviator = new FailureAbbreviator();

  private volatile @Nullable Runner runner;
  private volatile boolean isClosed;

  FailureSimulator(Reporter reporter) {
    this.flags = reporter.flags;
    this.reporter = reporter;
  }

  /** Returns the result, with a simulation's diagnosis added if one is found in time. */
  TaskResult diagnose(Run run, TaskResult result) {
    if (result.kind() != TaskResult.Kind.FAILED || !isAvailable()) {
      return result;
    }
    synchronized (this) { // one at a time, so that other real-time tests keep their CPU
      // A solution that fails a check without having sent anything has yet to be written.
      boolean hasSubstance = result.work().rpcs() > 0 || isHangOrSlow(result.requireFailure());
      return abbreviator.admitInFull(result) && hasSubstance
          ? simulate(run.test(), result)
          : result;
    }
  }

  /** Not if the runner was started directly, as scripts do, or is being debugged. */
  private boolean isAvailable() {
    Launch launch = flags.launch;
    return !flags.sim
        && flags.processes == Which.NONE
        && !launch.equals(Launch.DIRECT)
        && !launch.isRealTimeOnly()
        && launch.workerOptions().isEmpty();
  }

  private TaskResult simulate(String test, TaskResult real) {
    reporter.showProgress(test + " failed; simulating it for a diagnosis");
    Duration realTime = ObjectUtils.max(MAX_REAL_TIME, real.time().dividedBy(2));
    Machine machine = flags.launch.machine();
    Duration deadline = machine.now().plus(realTime);
    WorkerSetup setup =
        flags
            .workerSetup()
            .forDiagnosis(flags.simulation.hangTimeout, Tracing.FOR_FAILURES, WantedFiles.NO_FILES);
    Program program = flags.workers().alone(setup);
    Requests requests = new Requests(flags, List.of());
    Duration cpuLeft = MAX_CPU_TIME;
    try (Runner simulating = Runner.alone(machine)) {
      runner = simulating;
      for (int seed = 1; seed <= MAX_SEEDS && cpuLeft.isPositive() && !isClosed; seed++) {
        RunRequest request =
            requests
                .of(program, new Run(test, seed))
                .within(deadline.minus(machine.now()))
                .withinCpu(cpuLeft);
        Outcome outcome = simulating.runOnce(request, Worker.Listener.NONE);
        if (outcome.ending() != Outcome.Ending.REPORTED) {
          break; // this test class or this JDK does not support simulation, or time ran out
        }
        cpuLeft = cpuLeft.minus(outcome.cpu());
        TaskResult simulated = outcome.result();
        if (simulated.kind() == TaskResult.Kind.FAILED
            && isSameFailure(real.requireFailure(), simulated.requireFailure())) {
          String replay = reporter.commands.replay(test).forSimulation(seed);
          return real.withSimulation(diagnosis(real, simulated, seed, replay));
        }
      }
    } catch (CancellationException | MachineException | IOException _) {
      // The real-time report stands on its own.
    }
    return real;
  }

  /** The two modes notice a lack of progress differently, so all such failures count as one. */
  static boolean isSameFailure(Failure real, Failure simulated) {
    return isHangOrSlow(real)
        ? isHangOrSlow(simulated)
        : real.symptom().equals(simulated.symptom());
  }

  private static boolean isHangOrSlow(Failure failure) {
    return failure.kind() == Failure.Kind.STANDSTILL || failure.cause() != Cause.OTHER;
  }

  /** As much of the diagnosis as fits on the screen, without what is already there. */
  static Report diagnosis(TaskResult real, TaskResult simulated, long seed, String replay) {
    Failure shown = real.requireFailure();
    Report report = simulated.report().onScreen().without(Role.GUESS, Role.FILE);
    if (shown.location().equals(simulated.requireFailure().location())) {
      report = report.without(Role.STACK);
    }
    int rows = Math.max(MIN_ROWS, Screen.ROWS - FRAME_ROWS - Screen.rows(shown.lines()));
    Report quoted = report.indented(-Report.INDENT);
    while (quoted.lines().size() > 1
        && (Screen.rows(withMargin(quoted)) > rows
            || quoted.lines().getLast().role() == Role.SUSPECTS_HEADING)) {
      quoted = quoted.limit(quoted.lines().size() - 1);
    }
    List<String> lines = new ArrayList<>(withMargin(quoted));
    lines.addFirst(
        "simulation: seed %d fails in the same way, and its report says:".formatted(seed));
    lines.add("| replay: " + replay);
    return Report.of(Role.SIMULATION, Report.INDENT, lines);
  }

  private static List<String> withMargin(Report report) {
    return report.text().stream().map("| "::concat).toList();
  }

  /** Abandons any simulation, now and later. */
  @Override
  public void close() {
    isClosed = true;
    Optional.ofNullable(runner).ifPresent(Runner::stop);
  }
}
