package labkit.runner;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import labkit.runner.RunList.Run;
import labkit.runner.execution.Failure;
import labkit.runner.workers.TaskResult;
import labkit.runner.workers.TaskResult.NeededChoices;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/**
 * Reports a run in the form of {@code go test -v}: each test between its {@code === RUN} and its
 * {@code --- PASS}, and the result of all at the end. The times of simulated tests are virtual,
 * unless the run is cut short. Thread-safe.
 */
final class TestProgress extends Reporter {

  // With -v=false a test's own lines are shown only if it fails, and not more of them than this.
  private static final int REMEMBERED_LINES = 1000;

  static final String REPLAY = "    replay: ";
  private static final String HUNT = "    hunt: ";
  private static final String OVERLOADED =
      "    note: the machine was overloaded, which can make correct code fail this check; replay"
          + " the test on its own, or use a smaller J";
  private static final String SLOW =
      "    note: the test was slowed by high CPU load, which simulations do not"
          + " model; press Ctrl-C during a replay to see where your code spends its time";

  // Guarded by this.
  private final Deque<String> remembered = new ArrayDeque<>();
  private final ShownFailures shown = new ShownFailures();
  private final Set<String> disabled = new HashSet<>();
  private @Nullable XmlReport xml;
  private @Nullable Run running;
  private long runningSinceNanos;
  private double simulatedSeconds;

  TestProgress(Flags flags, Console console) {
    super(flags, console);
  }

  @Override
  synchronized void runStarted(Suite suite) {
    super.runStarted(suite);
    suite.asked().stream()
        .filter(test -> test.disabled() != null)
        .forEach(test -> disabled.add(test.name()));
    xml = flags.xml == null ? null : new XmlReport(flags.xml, suite, flags.seed);
  }

  @Override
  void started(Run run) {
    started(run, System.nanoTime());
  }

  /** Begins the report of a run that started earlier. */
  synchronized void started(Run run, long sinceNanos) {
    progressLine.clear();
    running = run;
    runningSinceNanos = sinceNanos;
    remembered.clear();
    console.testStarted(run.test());
    if (flags.verbose) {
      console.line("=== RUN   " + run.test());
    }
    if (xml != null) {
      xml.started(run);
    }
  }

  /** A line that was printed while the tests ran, by whatever code. */
  @Override
  public synchronized void printed(String line) {
    progressLine.clear();
    if (flags.verbose || running == null) {
      console.line(line);
      return;
    }
    if (remembered.size() == REMEMBERED_LINES) {
      remembered.removeFirst();
    }
    remembered.addLast(line);
  }

  /** A simulation prints nothing for long, and the search after its failure neither. */
  @Override
  public synchronized void goesOn(String doing) {
    if (flags.sim && !flags.json && running != null) {
      progressLine.show(goesOn(running.test(), doing, secondsSince(runningSinceNanos)));
    }
  }

  /** Shows how far parallel tests are, on a terminal only. */
  synchronized void showProgress(String text) {
    if (flags.launch.isTerminal() && !flags.json) {
      progressLine.show(text);
    }
  }

  /** What is done with a test that has begun some seconds ago. */
  static String goesOn(String test, String doing, double seconds) {
    return String.format(
        Locale.ROOT,
        "%s %s (%.0f s)",
        test,
        doing.isEmpty() ? "is being simulated" : "failed; " + doing,
        seconds);
  }

  @Override
  void ended(Run run, TaskResult result) {
    ended(run, result, false);
  }

  /** An inconclusive failure still fails the command, but is not blamed on the solution. */
  synchronized void ended(Run run, TaskResult result, boolean isInconclusive) {
    if (xml != null) {
      xml.ended(run.test(), isInconclusive ? withOverloadNote(result) : result);
    }
    print(run, result, isInconclusive);
  }

  private static TaskResult withOverloadNote(TaskResult result) {
    Failure failure = result.theFailure();
    return result.failedWith(failure.with(overloadLines(failure)));
  }

  /** Leaves out the monitors' suspicions, which a starved but correct server raises, too. */
  private static List<String> overloadLines(Failure failure) {
    List<String> lines = new ArrayList<>(ShownFailures.reason(failure.kind(), failure.lines()));
    lines.add(OVERLOADED);
    return lines;
  }

  private void print(Run ended, TaskResult result, boolean isInconclusive) {
    progressLine.clear();
    boolean isWhole = result.kind() != TaskResult.Kind.ENDED;
    double seconds = isWhole ? result.time().toNanos() / 1e9 : secondsSince(runningSinceNanos);
    simulatedSeconds += seconds;
    String word =
        switch (result.kind()) {
          case PASSED -> {
            hasPassed = true;
            result.details().files().forEach(console::line);
            yield "PASS";
          }
          case SKIPPED -> {
            boolean isInapplicable = !disabled.contains(ended.test());
            hasInapplicableRun |= isInapplicable;
            if (isInapplicable) {
              String test = flags.verbose ? "" : ended.test() + " ";
              console.line("    %sdoes not apply: %s".formatted(test, result.skipped()));
            } else if (flags.verbose && !StringUtils.isEmpty(result.skipped())) {
              console.line("    " + result.skipped());
            }
            result.details().files().forEach(console::line);
            yield "SKIP";
          }
          case FAILED, ENDED -> {
            failed = true;
            remembered.forEach(console::line);
            (isInconclusive ? inconclusiveLines(ended, result) : failureLines(ended, result))
                .forEach(console::line);
            yield "FAIL";
          }
        };
    if (flags.verbose || result.isFailure()) {
      console.line(String.format(Locale.ROOT, "--- %s: %s (%.2fs)", word, ended.test(), seconds));
    }
    console.testEnded(word.toLowerCase(Locale.ROOT), seconds);
    running = null;
  }

  @Override
  synchronized boolean isLast(TaskResult result) {
    return result.kind() == TaskResult.Kind.ENDED || (flags.failfast && failed);
  }

  @Override
  void broken(Failure why) {
    cutShort(why);
  }

  @Override
  synchronized void cutShort(Failure why) {
    if (running == null) {
      failedOutsideTests(why);
    } else {
      print(running, TaskResult.ended(0, why), false);
    }
  }

  @Override
  synchronized void runEnded() {
    if (!hasPassed && !hasInapplicableRun && !failed) {
      failed = true;
      console.line("testing: warning: all tests were skipped, so none passed");
    }
    if (!flags.json) {
      shown.note().forEach(console::line);
    }
    printResult(flags.sim ? simulatedSeconds : secondsSince(startNanos));
  }

  private List<String> inconclusiveLines(Run ended, TaskResult result) {
    List<String> lines = overloadLines(result.theFailure());
    lines.add(REPLAY + replay(ended, null));
    if (!result.details().isSlow()) {
      lines.add(HUNT + commands.hunt(ended.test()));
    }
    lines.addAll(result.details().files());
    return lines;
  }

  /** Other programs get all lines of all failures. */
  private List<String> failureLines(Run ended, TaskResult result) {
    Failure failure = result.theFailure();
    NeededChoices choices = result.details().choices();
    long seed = choices == null ? ended.seed() : choices.seed();
    List<String> reason = flags.sim ? failure.linesWithSeed(seed) : failure.lines();
    if (!shown.isNextInFull(result) && !flags.json) {
      List<String> lines = ShownFailures.reason(failure.kind(), reason);
      lines.add(REPLAY + replay(ended, choices));
      return lines;
    }
    List<String> lines = new ArrayList<>(result.details().explanation());
    lines.addAll(reason);
    if (choices != null) {
      choices.lines().forEach(line -> lines.add("    " + line));
    }
    lines.addAll(result.details().summary());
    lines.addAll(commandLines(ended, result));
    lines.addAll(result.details().files());
    return lines;
  }

  // In real time a seed gives the same network, not the same schedule. To repeat a test that was
  // blocked most likely ends in the same wait, so there the hunt in a simulation comes first.
  private List<String> commandLines(Run ended, TaskResult result) {
    NeededChoices choices = result.details().choices();
    String replay = REPLAY + replay(ended, choices);
    if (choices != null && !choices.only().isEmpty()) {
      String whole = commands.replay(ended.test(), ended.seed());
      return List.of(replay, "    original run: " + whole);
    }
    if (flags.sim || flags.launch.isRealTimeOnly()) {
      return List.of(replay);
    }
    if (result.details().isSlow()) {
      return List.of(replay, SLOW);
    }
    String hunt = HUNT + commands.hunt(ended.test());
    return result.theFailure().kind() == Failure.Kind.STANDSTILL
        ? List.of(hunt, replay)
        : List.of(replay, hunt);
  }

  private String replay(Run ended, @Nullable NeededChoices choices) {
    return choices == null || choices.only().isEmpty()
        ? commands.replay(ended.test(), ended.seed())
        : commands.replay(ended.test()).with(choices.seed(), choices.only());
  }
}
