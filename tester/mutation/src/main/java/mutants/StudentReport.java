package mutants;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import labkit.events.Report;
import labkit.events.Report.Role;
import labkit.report.Screen;
import labkit.verdict.ReplayLine;
import labkit.verdict.TaskResult;
import labkit.verdict.TaskResult.MinimizedRun;

/** What a student sees after simulating one failing seed, without the line about the timeline. */
record StudentReport(List<String> lines) {

  /** The test's name above the report, the three verdicts below it, and the timeline's path. */
  private static final int OTHER_ROWS = 5;

  StudentReport {
    lines = List.copyOf(lines);
  }

  static StudentReport of(List<String> printed, TaskResult result, int seed, ReplayLine replay) {
    MinimizedRun run =
        Objects.requireNonNullElse(result.details().minimized(), new MinimizedRun(seed, ""));
    Report report = result.report().onScreen().withSeed(run.seed());
    List<String> lines = new ArrayList<>(printed);
    lines.addAll(
        report
            .without(Role.FILE)
            .plus(Report.replay(Report.INDENT, replay.forSeed(run.seed(), run.only())))
            .plus(report.only(Role.FILE))
            .text());
    return new StudentReport(lines);
  }

  int rows() {
    return Screen.rows(lines) + OTHER_ROWS;
  }

  boolean fitsOnScreen() {
    return rows() <= Screen.ROWS;
  }
}
