package labkit.grader.student;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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

  /** What went wrong, which is known before the run has been repeated with full traces. */
  List<String> verdict(CompletedRun failure) {
    return detail(cache.reportOn(failure).lines().getFirst());
  }

  /** The rows that follow the {@link #verdict}, the last of which is the replay command. */
  List<String> explanation(CompletedRun failure) {
    RunKey key = failure.key();
    FailureReport report = cache.reportOn(failure);
    Optional<FailedScenario> scenario = Optional.ofNullable(report.scenario());
    List<String> rows = new ArrayList<>();
    report.lines().stream().skip(1).limit(Screen.ROWS).forEach(line -> rows.addAll(nested(line)));
    scenario
        .map(FailedScenario::description)
        .filter(it -> !it.isEmpty())
        .ifPresent(it -> rows.addAll(detail("scenario: " + it)));
    report.notes().stream().limit(MAX_NOTES).forEach(note -> rows.addAll(detail(note)));
    String replay = scenario.map(it -> replays.forScenario(key, it)).orElse(replays.forRun(key));
    rows.add(INDENT + "replay: " + replay);
    return rows;
  }

  /** One line of text that the student's code may have influenced, as indented rows. */
  static List<String> detail(String text) {
    return wrap(INDENT, PlainText.sanitizeLine(text.strip(), MAX_DETAIL_LENGTH));
  }

  /** Likewise, but keeps any deeper indentation, which sets source text apart from the rest. */
  private static List<String> nested(String text) {
    int depth = text.length() - text.stripLeading().length();
    String indent = " ".repeat(Math.clamp(depth, INDENT.length(), 2 * INDENT.length()));
    return wrap(indent, PlainText.sanitizeLine(text, MAX_DETAIL_LENGTH));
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
