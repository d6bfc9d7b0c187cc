package labkit.grader.student;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import labkit.ProjectLayout;
import labkit.events.Report.Role;
import labkit.events.Screen;
import labkit.execution.Failure;
import labkit.files.GeneratedFolder;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.grader.grades.TestList;
import labkit.verdict.FailedScenario;

/** Lays out one failure for {@code make grade}: what happened, why, where, and how to replay it. */
record FailureLines(ReplayCommands replays, RunCache cache, Supplier<List<String>> codeNotes) {

  static final String INDENT = "    ";

  private static final int MAX_DETAIL_LENGTH = 1000;
  private static final int MAX_NOTES = 3;

  /** Known as soon as the run ends, whereas the explanation takes a second run. */
  List<String> message(StoredRun failure) {
    return detail(String.join(" ", cache.reportOn(failure).report().only(Role.MESSAGE).text()));
  }

  /** What follows the message. The last row is the replay command. */
  List<String> explanation(StoredRun failure) {
    RunKey key = failure.key();
    FailureReport report = cache.reportOn(failure);
    Optional<FailedScenario> scenario = Optional.ofNullable(report.scenario());
    List<String> rows = new ArrayList<>();
    report
        .report()
        .without(Role.MESSAGE)
        .limit(Screen.ROWS)
        .text()
        .forEach(line -> rows.addAll(nested(line)));
    scenario
        .map(FailedScenario::description)
        .filter(it -> !it.isEmpty())
        .ifPresent(it -> rows.addAll(detail("scenario: " + it)));

    List<String> notes =
        Stream.concat(report.notes().stream(), codeNotes.get().stream().map("note: "::concat))
            .toList();
    Set<String> kinds = new HashSet<>();
    List<String> shown =
        notes.stream().filter(it -> kinds.add(Failure.groupingKey(it))).limit(MAX_NOTES).toList();
    shown.forEach(note -> rows.addAll(detail(note)));
    if (notes.stream().map(Failure::groupingKey).distinct().count() > shown.size()) {
      rows.addAll(detail("the replay and the check-submission target print more notes"));
    }
    if (!report.timelineChecksum().isEmpty()) {
      rows.add(INDENT + "timeline: " + publishTimeline(failure).toUri() + "#view=code");
    }
    String replay = scenario.map(it -> replays.forScenario(key, it)).orElse(replays.forRun(key));
    rows.add(INDENT + "replay: " + replay);
    return rows;
  }

  /**
   * The cache has a timeline for each version of the code. A fixed name lets a browser reload it.
   */
  private Path publishTimeline(StoredRun failure) {
    Path cached = cache.timelineFile(failure);
    Path folder = replays.request().project().timelines();
    try {
      GeneratedFolder generated = GeneratedFolder.open(folder);
      String name = TestList.methodName(failure.key().test()) + ".html";
      Path page = generated.writableName(folder.resolve(name));
      Path code = ProjectLayout.codeFileOf(cached);
      boolean isCodeInPlace =
          Files.notExists(code)
              || generated.tryWrite(ProjectLayout.codeFileOf(page), Files.readAllBytes(code));
      return isCodeInPlace && generated.tryWrite(page, Files.readAllBytes(cached)) ? page : cached;
    } catch (IOException _) {
      return cached;
    }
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
    return Screen.wrap(indent + text, indent.isEmpty() ? 0 : 2, columns());
  }

  /** Indents all rows but the first. */
  static List<String> wrapHanging(String text) {
    return Screen.wrap(text, INDENT.length(), columns());
  }

  static int columns() {
    return Screen.terminalColumns().orElse(Screen.COLUMNS);
  }
}
