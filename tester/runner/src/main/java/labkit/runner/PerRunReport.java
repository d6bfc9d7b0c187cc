package labkit.runner;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import labkit.execution.Failure;
import labkit.runner.RunList.Run;
import labkit.verdict.EarlyFailure;
import labkit.verdict.TaskResult;
import labkit.verdict.TaskResult.MinimizedFailure;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/**
 * Reports each run (one test with one seed) in the format of {@code go test -v}. Simulated tests
 * show virtual time, unless they are aborted. Thread-safe.
 */
final class PerRunReport extends Reporter {

  // With -v=false, a test's last lines are buffered and shown only if it fails.
  private static final int MAX_BUFFERED_LINES = 1000;

  static final String REPLAY_PREFIX = "    replay: ";

  /** Precedes a command that simulates many seeds to reproduce a real-time failure. */
  static final String HUNT_PREFIX = "    to search for a failing seed: ";

  private static final String OVERLOAD_NOTE =
      "    note: the machine was overloaded, which can make correct code fail this check; replay"
          + " the test on its own, or use a smaller J";
  private static final String OTHER_RUN_NOTE =
      "    note: this is not the same run as the grader's. That is expected if you have changed the"
          + " code or the command; otherwise your JDK or your handout differs from the grader's";
  private static final String SLOW_CPU_NOTE =
      "    note: the test used at least half a core, and simulations do not model CPU time;"
          + " press Ctrl-C during a replay to see where your code spends its time";

  // Guarded by this.
  private final Deque<String> bufferedLines = new ArrayDeque<>();
  private final FailureAbbreviator abbreviator = new FailureAbbreviator();
  private final Set<String> disabledTests = new HashSet<>();
  private @Nullable XmlReport xml;
  private @Nullable Run running;
  private long runningSinceNanos;
  private boolean hasRunningTestFailed; // and its worker is analyzing the failure
  private @Nullable String unannouncedVerdict;
  private List<String> openingRows =
      new ArrayList<>(); // of the running test's report, already printed
  private List<String> openingLines = new ArrayList<>(); // the same, before they were wrapped
  private double totalRunSeconds;

  PerRunReport(Flags flags, Console console) {
    super(flags, console);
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
    openingRows = new ArrayList<>();
    openingLines = new ArrayList<>();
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
    // A worker that is stopped while it explains a failure prints that failure from the start.
    if (!openingLines.remove(line)) {
      print(line);
    }
  }

  private void print(String line) {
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
      if (flags.verbose && !hasFailed) {
        unannouncedVerdict = null;
        List<String> rows = fitted(verdict.opening());
        rows.stream().filter(row -> !openingRows.remove(row)).forEach(this::print);
        openingRows = rows;
        openingLines = new ArrayList<>(verdict.opening());
      }
    } else if (!hasRunningTestFailed) {
      hasRunningTestFailed = true;
      unannouncedVerdict = verdict.line();
      if (verdict.isCostly()) {
        announceVerdict();
      }
    }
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
    return result.failedWith(failure.withLines(overloadLines(failure)));
  }

  /**
   * The failure's reason and the overload note. Suspected invariant violations are left out,
   * because a correct server that is starved of CPU triggers them too.
   */
  private static List<String> overloadLines(Failure failure) {
    List<String> lines = new ArrayList<>(failure.briefLines());
    lines.add(OVERLOAD_NOTE);
    return lines;
  }

  private void printVerdict(Run endedRun, TaskResult result, boolean isInconclusive) {
    progressLine.clear();
    boolean ranToCompletion = result.kind() != TaskResult.Kind.WORKER_EXITED;
    double seconds =
        ranToCompletion ? result.time().toNanos() / 1e9 : secondsSince(runningSinceNanos);
    totalRunSeconds += seconds;
    String verdict =
        switch (result.kind()) {
          case PASSED -> {
            hasPassedRun = true;
            result.details().fileLines().forEach(console::println);
            yield "PASS";
          }
          case SKIPPED -> {
            boolean isInapplicable = !disabledTests.contains(endedRun.test());
            hasInapplicableRun |= isInapplicable;
            if (isInapplicable) {
              String test = flags.verbose ? "" : endedRun.test() + " ";
              console.println("    %sdoes not apply: %s".formatted(test, result.skipReason()));
            } else if (flags.verbose && !StringUtils.isEmpty(result.skipReason())) {
              console.println("    " + result.skipReason());
            }
            result.details().fileLines().forEach(console::println);
            yield "SKIP";
          }
          case FAILED, WORKER_EXITED -> {
            hasFailed = true;
            bufferedLines.forEach(console::println);
            if (result.requireFailure().kind() == Failure.Kind.STOPPED && !hasRunningTestFailed) {
              stoppedLines(endedRun, result).forEach(console::println);
              yield "STOPPED";
            }
            (isInconclusive ? inconclusiveLines(endedRun, result) : failureLines(endedRun, result))
                .stream().filter(row -> !openingRows.remove(row)).forEach(console::println);
            yield "FAIL";
          }
        };
    if (flags.simulation.differsFromGradedRun(result.hash())) {
      fitted(List.of(OTHER_RUN_NOTE)).forEach(console::println);
    }
    if (flags.verbose || result.isFailure()) {
      console.println(
          String.format(Locale.ROOT, "--- %s: %s (%.2fs)", verdict, endedRun.test(), seconds));
    }
    // test2json has no action for a stopped test, which must not count as a pass.
    console.testEnded(result.isFailure() ? "fail" : verdict.toLowerCase(Locale.ROOT), seconds);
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
    if (!hasPassedRun && !hasInapplicableRun && !hasFailed) {
      hasFailed = true;
      console.println("testing: warning: all tests were skipped, so none passed");
    }
    if (!flags.json) {
      abbreviator.closingNote().forEach(console::println);
    }
    printResult(flags.sim ? totalRunSeconds : secondsSince(startNanos));
  }

  /** Where an interrupted test was, in case it was stuck. There is no failure to hunt for. */
  private List<String> stoppedLines(Run endedRun, TaskResult result) {
    List<String> lines = new ArrayList<>(result.requireFailure().lines());
    lines.addAll(result.details().serverStateLines());
    lines.add(replayLine(endedRun, result));
    lines.addAll(result.details().fileLines());
    return lines;
  }

  private List<String> inconclusiveLines(Run endedRun, TaskResult result) {
    List<String> lines = overloadLines(result.requireFailure());
    lines.add(REPLAY_PREFIX + replay(endedRun, null));
    lines.add(HUNT_PREFIX + commands.hunt(endedRun.test()));
    lines.addAll(result.details().fileLines());
    return lines;
  }

  /** Abbreviates a repeated failure, except with -json, whose output a program reads. */
  private List<String> failureLines(Run endedRun, TaskResult result) {
    Failure failure = result.requireFailure();
    MinimizedFailure minimized = result.details().minimized();
    long seed = minimized == null ? endedRun.seed() : minimized.seed();
    boolean isInFull = abbreviator.admitInFull(result) || flags.json;
    Failure shown = isInFull ? failure : failure.inBrief();
    List<String> reason = flags.sim ? shown.linesWithSeed(seed) : shown.lines();
    if (!isInFull) {
      List<String> lines = fitted(reason);
      lines.add(replayLine(endedRun, result));
      return lines;
    }
    List<String> lines = new ArrayList<>(result.details().notes());
    lines.addAll(reason);
    if (minimized != null) {
      minimized.lines().forEach(line -> lines.add("    " + line));
    }
    lines.addAll(result.details().serverStateLines());
    List<String> rows = fitted(lines);
    rows.addAll(commandLines(endedRun, result));
    rows.addAll(result.details().fileLines());
    rows.addAll(result.details().simulationLines());
    return rows;
  }

  /**
   * The commands that reproduce a failure. In real time a seed fixes the network's behavior but not
   * the thread schedule. Replaying a blocked test would probably just block again, so in that case
   * the command that simulates many seeds comes first.
   */
  private List<String> commandLines(Run endedRun, TaskResult result) {
    String replay = replayLine(endedRun, result);

    if (flags.sim || flags.launch.isRealTimeOnly()) {
      return List.of(replay);
    }
    String hunt = HUNT_PREFIX + commands.hunt(endedRun.test());
    if (result.details().wasCpuBound()) {
      return List.of(replay, hunt, SLOW_CPU_NOTE);
    }
    return result.requireFailure().kind() == Failure.Kind.STANDSTILL
        ? List.of(hunt, replay)
        : List.of(replay, hunt);
  }

  String replayLine(Run endedRun, TaskResult result) {
    return REPLAY_PREFIX + replay(endedRun, result.details().minimized());
  }

  /** Replays only the faults that the failure needs ({@code minimized.only()}), if known. */
  private String replay(Run endedRun, @Nullable MinimizedFailure minimized) {
    return minimized == null || minimized.only().isEmpty()
        ? commands.replay(endedRun.test(), endedRun.seed())
        : commands.replay(endedRun.test()).forSeed(minimized.seed(), minimized.only());
  }
}
