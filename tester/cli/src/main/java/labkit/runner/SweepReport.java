package labkit.runner;

import java.util.Objects;
import java.util.Optional;
import labkit.events.Report;
import labkit.events.Report.Role;
import labkit.execution.TestMethod;
import labkit.runner.RunList.Run;
import labkit.verdict.TaskResult;

/** Reports a sweep, which runs each test with many seeds. Thread-safe. */
final class SweepReport extends PerTestReport {

  /** Only this many failing tests list several kinds of failure; later ones list their first. */
  private static final int MAX_FULL_REPORTS = 3;

  // Guarded by this.
  private int failedTests;
  private int abbreviatedTests;

  SweepReport(Flags flags, Console console) {
    super(flags, console);
  }

  @Override
  long runCount(TestMethod test) {
    SeedRange seeds = Objects.requireNonNull(flags.seeds);
    return Suite.selectedSeeds(flags, seeds, test).stream().mapToLong(SeedRange::count).sum();
  }

  @Override
  void onResult(Run run, TaskResult result, double seconds) {
    if (result.isFailure()) {
      console.seedFailed(run.test(), run.seed(), seconds, result.requireFailure().lines());
    }
  }

  @Override
  Report summarize(TestTally tally, int nameWidth) {
    Report report =
        Report.of(Role.NOTE, 0, tally.skipLines())
            .plus(Report.of(Role.NOTE, 0, tally.warningLines()))
            .plus(failures(tally));
    return flags.verbose || !report.isEmpty()
        ? Report.of(Role.COVERAGE, 0, tally.summaryLine(nameWidth)).plus(report)
        : report;
  }

  private Report failures(TestTally tally) {
    failedTests += tally.failedSeeds > 0 ? 1 : 0;
    if (flags.json || failedTests <= MAX_FULL_REPORTS || !tally.hasSeveralFailureKinds()) {
      return tally.failureReport(commands, TestTally.MAX_KINDS_SHOWN);
    }
    abbreviatedTests++;
    return tally.failureReport(commands, 1);
  }

  @Override
  String progressText(TestTally tally) {
    return tally.progressText();
  }

  @Override
  Optional<String> closingNote() {
    if (abbreviatedTests == 0) {
      return Optional.empty();
    }
    return Optional.of(
        abbreviatedTests == 1
            ? "note: one test shows only its first failure; run it on its own to see the rest"
            : "note: %d tests show only their first failure; run one on its own to see the rest"
                .formatted(abbreviatedTests));
  }
}
