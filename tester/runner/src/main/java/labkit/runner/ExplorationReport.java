package labkit.runner;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import labkit.runner.RunList.Run;
import labkit.runner.execution.Failure;
import labkit.runner.workers.TaskResult;
import org.apache.commons.lang3.StringUtils;

/** Reports {@code make explore}: what each test covered, and its simplest failures. Thread-safe. */
final class ExplorationReport extends Reporter {

  // Guarded by this.
  private final Deque<String> unreported = new ArrayDeque<>();
  private final Map<String, Long> startNanosByTest = new HashMap<>();
  private final Map<String, Finished> finished = new HashMap<>();
  private final Map<String, String> firstTestByFailure = new HashMap<>();
  private int nameWidth;

  private record Finished(TaskResult result, double seconds) {}

  ExplorationReport(Flags flags, Console console) {
    super(flags, console);
  }

  @Override
  synchronized void commandStarted(Suite suite) {
    super.commandStarted(suite);
    suite.selected().forEach(test -> unreported.add(test.name()));
    nameWidth = unreported.stream().mapToInt(String::length).max().orElse(0);
  }

  @Override
  synchronized void runStarted(Run run) {
    startNanosByTest.put(run.test(), System.nanoTime());
  }

  @Override
  public synchronized void stillRunning(String activity) {
    if (!activity.isEmpty() && !unreported.isEmpty()) {
      progressLine.show(activity);
    }
  }

  /** Tests are reported in order, whichever finishes first. */
  @Override
  synchronized void runEnded(Run run, TaskResult result) {
    finished.put(
        run.test(),
        new Finished(result, secondsSince(startNanosByTest.getOrDefault(run.test(), startNanos))));
    while (!unreported.isEmpty() && finished.containsKey(unreported.getFirst())) {
      report(unreported.removeFirst());
    }
  }

  private void report(String test) {
    Finished done = Objects.requireNonNull(finished.get(test));
    TaskResult result = done.result;
    boolean hasPassed = result.kind() == TaskResult.Kind.PASSED;
    hasPassedRun |= hasPassed;
    hasFailed |= result.isFailure();
    console.testStarted(test);
    String coverage = result.details().notes().stream().findFirst().orElse("FAILED");
    println(
        String.format(
            Locale.ROOT,
            "%s  %s  %.1f s",
            StringUtils.rightPad(test, nameWidth),
            coverage,
            done.seconds));
    if (result.isFailure()) {
      Failure failure = result.requireFailure();
      String earlier = firstTestByFailure.putIfAbsent(failure.groupingKey(), test);
      List<String> lines =
          earlier == null || flags.json
              ? failure.lines()
              : List.of("its first failure looks like " + earlier + "'s");
      lines.forEach(line -> println("    " + line));
    }
    console.testEnded(result.isFailure() ? "fail" : hasPassed ? "pass" : "skip", done.seconds);
  }

  @Override
  boolean shouldStopAfter(TaskResult result) {
    return flags.failfast && result.isFailure();
  }

  @Override
  void infrastructureFailed(Failure reason) {
    failedOutsideTests(reason);
  }

  @Override
  synchronized void aborted(Failure reason) {
    reportRemaining();
    failedOutsideTests(reason);
  }

  private void reportRemaining() {
    unreported.stream().filter(finished::containsKey).forEach(this::report);
    unreported.removeIf(finished::containsKey);
    if (!unreported.isEmpty()) {
      hasFailed = true;
      println("not finished: " + String.join(", ", unreported));
    }
    unreported.clear();
  }

  @Override
  synchronized void commandEnded() {
    reportRemaining();
    if (hasPassedRun && !hasFailed) {
      println(
          "No bug was found in the combinations of scripts/%s/choices.txt. That is not a proof."
              .formatted(flags.packageName()));
    }
    printResult(secondsSince(startNanos));
  }
}
