package labkit.grader.student;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.events.Screen;
import labkit.grader.grades.CompletedRun;
import labkit.grader.grades.CompletedRun.RunKey;
import labkit.grader.grades.PlainText;
import labkit.runner.workers.FailedScenario;
import org.apache.commons.text.WordUtils;

/** Lays out one failure for {@code make grade}: what happened, why, where, and how to replay it. */
record FailureLines(ReplayCommands replays, RunCache cache) {

  static final String INDENT = "    ";

  private static final int MAX_DETAIL_LENGTH = 400;
  private static final int MAX_NOTES = 2;

  List<CompletedRun> mostUsefulFirst(List<CompletedRun> failures) {
    return failures.stream()
        .sorted(Comparator.comparing(cache::reportOn, FailureReport.MOST_USEFUL_FIRST))
        .toList();
  }

  /** Indented rows, the last of which is the replay command. Details are dropped to fit. */
  List<String> describe(CompletedRun failure, int maxRows) {
    RunKey key = failure.key();
    FailureReport report = cache.reportOn(failure);
    Optional<FailedScenario> scenario = Optional.ofNullable(report.scenario());
    List<String> details =
        Stream.concat(
                report.lines().stream(),
                scenario
                    .map(FailedScenario::description)
                    .filter(it -> !it.isEmpty())
                    .map("scenario: "::concat)
                    .stream())
            .toList();
    List<String> ending = new ArrayList<>();
    report.notes().stream().limit(MAX_NOTES).forEach(note -> ending.addAll(detail(note)));
    String replay = scenario.map(it -> replays.forScenario(key, it)).orElse(replays.forRun(key));
    ending.add(INDENT + "replay: " + replay);

    List<String> rows = new ArrayList<>();
    for (int i = 0; i < details.size(); i++) {
      List<String> next = detail(details.get(i));
      // The first two lines are the failure and its cause.
      if (i >= 2 && rows.size() + next.size() + Screen.rows(ending) > maxRows) {
        break;
      }
      rows.addAll(next);
    }
    rows.addAll(ending);
    return rows;
  }

  /** One line of text that the student's code may have influenced, as indented rows. */
  static List<String> detail(String text) {
    return wrap(INDENT, PlainText.sanitizeLine(text.strip(), MAX_DETAIL_LENGTH));
  }

  static List<String> wrap(String indent, String text) {
    return wrap(indent, indent.isEmpty() ? "\n" : "\n" + indent + "  ", text);
  }

  /** Indents all rows but the first. */
  static List<String> wrapHanging(String text) {
    return wrap("", "\n" + INDENT, text);
  }

  private static List<String> wrap(String indent, String continuation, String text) {
    int width = Screen.COLUMNS - continuation.length();
    return (indent + WordUtils.wrap(text, width, continuation, false)).lines().toList();
  }
}
