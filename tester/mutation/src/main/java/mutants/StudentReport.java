package mutants;

import java.util.ArrayList;
import java.util.List;
import labkit.events.Screen;
import labkit.verdict.ReplayLine;
import labkit.verdict.TaskResult;
import labkit.verdict.TaskResult.MinimizedFailure;

/** What a student sees after simulating one failing seed, without the line about the timeline. */
record StudentReport(List<String> lines, int printedByTest) {

  /** The test's name above the report, the three verdicts below it, and the timeline's path. */
  private static final int OTHER_ROWS = 5;

  StudentReport {
    lines = List.copyOf(lines);
  }

  static StudentReport of(List<String> printed, TaskResult result, int seed, ReplayLine replay) {
    TaskResult.Details details = result.details();
    MinimizedFailure minimized =
        details.minimized() == null
            ? new MinimizedFailure(List.of(), seed, "")
            : details.minimized();
    List<String> lines = new ArrayList<>(printed);
    lines.addAll(details.notes());
    lines.addAll(result.requireFailure().linesWithSeed(minimized.seed()));
    minimized.lines().forEach(line -> lines.add("    " + line));
    lines.addAll(details.serverStateLines());
    lines.add("    replay: " + replay.forSeed(minimized.seed(), minimized.only()));
    lines.addAll(details.fileLines());
    return new StudentReport(lines, printed.size());
  }

  int rows() {
    return Screen.rows(lines) + OTHER_ROWS;
  }

  boolean fitsOnScreen() {
    return rows() <= Screen.ROWS;
  }

  /** The rows from the failure to its replay command, in a terminal of this width. */
  int rowsAt(int columns) {
    return lines.stream()
        .skip(printedByTest)
        .mapToInt(it -> Screen.wrap(it, 2, columns).size())
        .sum();
  }
}
