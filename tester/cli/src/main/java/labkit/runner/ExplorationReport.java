package labkit.runner;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import labkit.events.Notice;
import labkit.events.Report;
import labkit.events.Report.Role;
import labkit.execution.Failure;
import labkit.execution.TestMethod;
import labkit.runner.RunList.Run;
import labkit.verdict.TaskResult;
import org.apache.commons.lang3.StringUtils;

/** Reports {@code make explore}: each test's coverage, notes and simplest failures. Thread-safe. */
final class ExplorationReport extends PerTestReport {

  // Guarded by this.
  private final Map<String, Finished> finished = new HashMap<>();
  private final Map<String, String> firstTestByFailure = new HashMap<>();
  private String activity = "";

  private record Finished(TaskResult result, double seconds) {}

  ExplorationReport(Flags flags, Console console) {
    super(flags, console);
  }

  @Override
  long runCount(TestMethod test) {
    return 1;
  }

  @Override
  public synchronized void stillRunning(String newActivity) {
    if (!newActivity.isEmpty()) {
      activity = newActivity;
      showProgress();
    }
  }

  @Override
  String progressText(TestTally tally) {
    return activity;
  }

  @Override
  void onResult(Run run, TaskResult result, double seconds) {
    finished.put(run.test(), new Finished(result, seconds));
    activity = "";
  }

  @Override
  Report summarize(TestTally tally, int nameWidth) {
    String test = tally.test.name();
    Finished done = finished.get(test);
    if (done == null) { // it is disabled
      return Report.of(Role.COVERAGE, 0, tally.summaryLine(nameWidth));
    }
    String name = StringUtils.rightPad(test, nameWidth);
    Report details = done.result.details().report();
    String coverage = details.only(Role.COVERAGE).text().stream().findFirst().orElse("FAILED");
    Report body = details.without(Role.COVERAGE);
    if (done.result.isFailure()) {
      Failure failure = done.result.requireFailure();
      String earlier = firstTestByFailure.putIfAbsent(failure.groupingKey(), test);
      Report first =
          earlier == null || flags.json
              ? failure.report()
              : Report.of(Role.NOTE, 0, "its first failure looks like " + earlier + "'s");
      body = first.plus(body);
    }
    String title = String.format(Locale.ROOT, "%s  %s  %.1f s", name, coverage, done.seconds);
    return Report.of(Role.COVERAGE, 0, title).plus(body.indented(Report.INDENT));
  }

  @Override
  Optional<String> closingNote() {
    if (hasFailed || finished.isEmpty()) {
      return Optional.empty();
    }
    // A violation and a large share of unreachable runs are both reported as warnings.
    boolean hasWarnings =
        finished.values().stream()
            .flatMap(done -> done.result.warnings().stream())
            .anyMatch(notice -> notice.level() == Notice.Level.WARNING);
    if (hasWarnings) {
      return Optional.of(
          "No run failed, but see the notes above: each may point to a bug, or to a gap in the search.");
    }
    return Optional.of(
            "No bug was found in the combinations of scripts/%s/choices.txt. That is not a proof."
                .formatted(flags.packageName()))
        .filter(_ -> outcomes.contains(TaskResult.Kind.PASSED));
  }
}
