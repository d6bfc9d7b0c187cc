package labkit.runner;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import labkit.events.Report;
import labkit.events.Report.Role;
import labkit.execution.Failure;
import labkit.report.Screen;
import labkit.runner.RunList.Run;
import labkit.verdict.EarlyFailure;
import labkit.verdict.TaskResult;
import labkit.verdict.TaskResult.MinimizedRun;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/**
 * Reports each run (one test with one seed) in the format of {@code go test -v}. Simulated tests
 * show virtual time, unless they are aborted. Thread-safe.
 */
final class PerRunReport extends Reporter {

  // With -v=false, a test's last lines are buffered and shown only if it fails.
  private static final int MAX_BUFFERED_LINES = 1000;

  private static final Report OVERLOAD_NOTE =
      note(
          "the machine was overloaded, which can make correct code fail this check; replay"
              + " the test on its own, or use a smaller J");
  private static final Report OTHER_RUN_NOTE =
      note(
          "this is not the same run as the grader's. That is expected if you have changed the"
              + " code or the command; otherwise your JDK or your handout differs from the grader's");
  private static final Report SLOW_CPU_NOTE =
      note(
          "the test used at least half a core, and simulations do not model CPU time;"
              + " press Ctrl-C during a replay to see where your code spends its time");

  // Guarded by this.
  private final Deque<String> bufferedLines = new ArrayDeque<>();
  private final FailureAbbreviator abbreviator = new FailureAbbreviator();
  private final Set<String> disabledTests = new HashSet<>();
  private @Nullable XmlReport xml;
  private @Nullable Run running;
  private long runningSinceNanos;
  private boolean hasRunningTestFailed; // and its worker is analyzing the failure
  private @Nullable String unannouncedVerdict;
  private final Set<Role> announced = EnumSet.noneOf(Role.class); // and thus already printed
  private double totalRunSeconds;

  PerRunReport(Flags flags, Console console) {
    super(flags, console);
  }

  private static Report note(String text) {
    return Report.of(Role.NOTE, Report.INDENT, "note: " + text);
  }

  @Override
  synchronized void commandStarted(Suite suite) {
    super.commandStarted(suite);
    suite.selected().stream()
        .filter(test -> test.disabledReason() != null)
        .forEach(test -> disabledTests.add(test.name()));
    xml = flags.xml == null ? null : new XmlReport(flags.xml, suite, flags.seed);
  }

  @Override
  void runStarted(Run run) {
    runStarted(run, System.nanoTime());
  }

  /** Begins the report of a run that started earlier. */
  synchronized void runStarted(Run run, long sinceNanos) {
    progressLine.clear();
    running = run;
    runningSinceNanos = sinceNanos;
    bufferedLines.clear();
    hasRunningTestFailed = false;
    announced.clear();
    unannouncedVerdict = null;
    console.testStarted(run.test());
    if (flags.verbose) {
      console.println("=== RUN   " + run.test());
    }
    if (xml != null) {
      xml.testStarted(run);
    }
  }

  @Override
  public synchronized void printed(String line) {
    progressLine.clear();
    if (flags.verbose || running == null) {
      console.println(line);
      return;
    }
    if (bufferedLines.size() == MAX_BUFFERED_LINES) {
      bufferedLines.removeFirst();
    }
    bufferedLines.addLast(line);
  }

  /** The full report usually follows at once, and would make an early verdict redundant. */
  @Override
  public synchronized void failed(EarlyFailure verdict) {
    if (!verdict.opening().isEmpty()) {
      hasRunningTestFailed = true;
      // A later failure may be abbreviated, which leaves out its notes.
      if (verdict.isUrgent() || (flags.verbose && !hasFailed)) {
        unannouncedVerdict = null;
        Screen.wrap(unannounced(verdict.opening()), columns()).forEach(this::printed);
        verdict.opening().lines().forEach(line -> announced.add(line.role()));
      }
    } else if (!hasRunningTestFailed) {
      hasRunningTestFailed = true;
      unannouncedVerdict = verdict.line();
      if (verdict.isUrgent()) {
        announceVerdict();
      }
    }
  }

  private Report unannounced(Report report) {
    return report.filter(line -> !announced.contains(line.role()));
  }

  private void show(Report report) {
    Screen.wrap(report, columns()).forEach(console::println);
  }

  private void announceVerdict() {
    if (unannouncedVerdict != null) {
      printed(unannouncedVerdict + " (the full report follows)");
      unannouncedVerdict = null;
    }
  }

  /** Shows progress, because simulating a test and analyzing its failure can take a long time. */
  @Override
  public synchronized void stillRunning(String activity) {
    if (flags.sim && !flags.json && running != null) {
      if (flags.launch.isTerminal()) {
        announceVerdict();
      }
      progressLine.show(progressText(running.test(), activity, secondsSince(runningSinceNanos)));
    }
  }

  /** {@code activity} says how the worker is analyzing a failure; empty while the test runs. */
  static String progressText(String test, String activity, double seconds) {
    String state = activity.isEmpty() ? "is being simulated" : "failed; " + activity;
    return String.format(Locale.ROOT, "%s %s (%.0f s)", test, state, seconds);
  }

  @Override
  void runEnded(Run run, TaskResult result) {
    runEnded(run, result, /* isInconclusive= */ false);
  }

  /** A failure on an overloaded machine is inconclusive: it counts, but the code is not blamed. */
  synchronized void runEnded(Run run, TaskResult result, boolean isInconclusive) {
    if (xml != null) {
      xml.setResult(run.test(), isInconclusive ? withOverloadNote(result) : result);
    }
    printVerdict(run, result, isInconclusive);
  }

  private static TaskResult withOverloadNote(TaskResult result) {
    Failure failure = result.requireFailure();
    return result.failedWith(failure.with(overloadReport(failure)));
  }

  /**
   * The failure's reason and the overload note. Suspected invariant violations are left out,
   * because a correct server that is starved of CPU triggers them too.
   */
  private static Report overloadReport(Failure failure) {
    return failure.brief().plus(OVERLOAD_NOTE);
  }

  private void printVerdict(Run endedRun, TaskResult result, boolean isInconclusive) {
    progressLine.clear();
    boolean ranToCompletion = result.kind() != TaskResult.Kind.WORKER_EXITED;
    double seconds =
        ranToCompletion ? result.time().toNanos() / 1e9 : secondsSince(runningSinceNanos);
    totalRunSeconds += seconds;
    countFinishedRun();
    boolean isDisabled = disabledTests.contains(endedRun.test());
    if (!isDisabled) {
      outcomes.add(result.kind());
    }
    String verdict =
        switch (result.kind()) {
          case PASSED -> {
            show(result.report());
            yield "PASS";
          }
          case UNDECIDED -> {
            String why = "undecided: " + result.whyUndecided().orElseThrow();
            show(Report.of(Role.NOTE, Report.INDENT, why).plus(result.report()));
            yield "UNDECIDED";
          }
          case SKIPPED -> {
            if (!isDisabled) {
              String test = flags.verbose ? "" : endedRun.test() + " ";
              console.println("    %sdoes not apply: %s".formatted(test, result.skipReason()));
            } else if (flags.verbose && !StringUtils.isEmpty(result.skipReason())) {
              console.println("    " + result.skipReason());
            }
            show(result.report());
            yield "SKIP";
          }
          case FAILED, WORKER_EXITED -> {
            hasFailed = true;
            bufferedLines.forEach(console::println);
            if (result.requireFailure().kind() == Failure.Kind.STOPPED && !hasRunningTestFailed) {
              // There is no failure to hunt for, but the test may have been stuck.
              show(withCommands(result.report(), replayLine(endedRun, result)));
              yield "STOPPED";
            }
            if (!ranToCompletion) {
              announced.clear(); // this result is about the exit, not about the failure before it
            }
            show(
                unannounced(
                    isInconclusive
                        ? inconclusiveReport(endedRun, result)
                        : failureReport(endedRun, result)));
            yield "FAIL";
          }
        };
    if (flags.simulation.differsFromGradedRun(result.hash())) {
      show(OTHER_RUN_NOTE);
    }
    boolean isUndecided = result.kind() == TaskResult.Kind.UNDECIDED;
    if (flags.verbose || result.isFailure() || isUndecided) {
      console.println(
          String.format(Locale.ROOT, "--- %s: %s (%.2fs)", verdict, endedRun.test(), seconds));
    }
    // test2json has no action for a stopped or undecided test, which must not count as a pass.
    String action = isUndecided ? "skip" : verdict.toLowerCase(Locale.ROOT);
    console.testEnded(result.isFailure() ? "fail" : action, seconds);
    running = null;
  }

  @Override
  synchronized boolean shouldStopAfter(TaskResult result) {
    return result.kind() == TaskResult.Kind.WORKER_EXITED || (flags.failfast && hasFailed);
  }

  @Override
  void infrastructureFailed(Failure reason) {
    aborted(reason);
  }

  @Override
  synchronized void aborted(Failure reason) {
    if (running == null) {
      failedOutsideTests(reason);
    } else {
      printVerdict(running, TaskResult.workerExited(0, reason), /* isInconclusive= */ false);
    }
  }

  @Override
  synchronized void commandEnded() {
    if (outcomes.isEmpty() && !hasFailed) {
      hasFailed = true;
      console.println("testing: warning: all tests were skipped, so none passed");
    }
    if (!flags.json) {
      abbreviator.closingNote().forEach(console::println);
    }
    printResult(flags.sim ? totalRunSeconds : secondsSince(startNanos));
  }

  private static Report withCommands(Report report, Report commandLines) {
    Role[] last = {Role.FILE, Role.SIMULATION};
    return report.without(last).plus(commandLines).plus(report.only(last));
  }

  private Report inconclusiveReport(Run endedRun, TaskResult result) {
    return withCommands(
        overloadReport(result.requireFailure()).plus(result.report().only(Role.FILE)),
        replayLine(endedRun, result).plus(commands.huntLine(endedRun.test())));
  }

  /** Abbreviates a repeated failure, except with -json, whose output a program reads. */
  private Report failureReport(Run endedRun, TaskResult result) {
    Report report =
        abbreviator.admitInFull(result) || flags.json
            ? withCommands(result.report(), commandLines(endedRun, result))
            : result.requireFailure().brief().plus(replayLine(endedRun, result));
    MinimizedRun minimized = result.details().minimized();
    return flags.sim
        ? report.withSeed(minimized == null ? endedRun.seed() : minimized.seed())
        : report;
  }

  /**
   * The commands that reproduce a failure. In real time a seed fixes the network's behavior but not
   * the thread schedule. Replaying a blocked test would probably just block again, so in that case
   * the command that simulates many seeds comes first.
   */
  private Report commandLines(Run endedRun, TaskResult result) {
    Report replay = replayLine(endedRun, result);
    if (flags.sim || flags.launch.isRealTimeOnly()) {
      return replay;
    }
    Report hunt = commands.huntLine(endedRun.test());
    if (result.details().wasCpuBound()) {
      return replay.plus(hunt).plus(SLOW_CPU_NOTE);
    }
    return result.requireFailure().kind() == Failure.Kind.STANDSTILL
        ? hunt.plus(replay)
        : replay.plus(hunt);
  }

  Report replayLine(Run endedRun, TaskResult result) {
    return Report.replay(Report.INDENT, replay(endedRun, result.details().minimized()));
  }

  /** Replays only the faults that the failure needs ({@code minimized.only()}), if known. */
  private String replay(Run endedRun, @Nullable MinimizedRun minimized) {
    return minimized == null || minimized.only().isEmpty()
        ? commands.replay(endedRun.test(), endedRun.seed())
        : commands.replay(endedRun.test()).forSeed(minimized.seed(), minimized.only());
  }
}
