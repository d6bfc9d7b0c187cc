package labkit.grader.student;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import labkit.ProjectLayout;
import labkit.events.Report;
import labkit.events.Report.Role;
import labkit.execution.Failure;
import labkit.files.GeneratedFolder;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.grader.grades.TestList;
import labkit.report.Screen;
import labkit.verdict.FailedScenario;
import labkit.verdict.ReplayLine;

/** Lays out one failure for {@code make grade}: what happened, why, where, and how to replay it. */
record FailureLines(
    Function<RunKey, ReplayLine> replays,
    Path timelines,
    RunCache cache,
    Supplier<List<String>> codeNotes) {

  static final String INDENT = "    ";

  private static final int MAX_DETAIL_LENGTH = 1000;
  private static final int MAX_NOTES = 3;

  /** Known as soon as the run ends, whereas the explanation takes a second run. */
  List<String> message(StoredRun failure) {
    return rows(cache.reportOn(failure).report().only(Role.MESSAGE));
  }

  /** What follows the message. The last row is the replay command. */
  List<String> explanation(StoredRun failure) {
    FailureReport known = cache.reportOn(failure);
    FailedScenario scenario = known.scenario();
    Report report = known.report().without(Role.MESSAGE, Role.REMARK).limit(Screen.ROWS);
    if (scenario != null && !scenario.description().isEmpty()) {
      report = report.plus(Role.TRIGGER, 0, "scenario: " + scenario.description());
    }
    List<String> rows = new ArrayList<>(rows(report.plus(notes(known))));
    if (!known.timelineChecksum().isEmpty()) {
      rows.add(INDENT + "timeline: " + publishTimeline(failure).toUri() + "#view=code");
    }
    ReplayLine line = replays.apply(failure.key());
    String replay =
        scenario == null
            ? line.forSimulation(failure.key().seedNumber())
            : line.forScenario(scenario.script());
    rows.addAll(Report.replay(Report.INDENT, replay).text());
    return rows;
  }

  /** The first few kinds of note on the run and on the code. */
  private Report notes(FailureReport failure) {
    Set<String> kinds = new HashSet<>();
    Report notes =
        failure
            .notes()
            .plus(Report.of(Role.NOTE, 0, codeNotes.get().stream().map("note: "::concat).toList()))
            .filter(line -> kinds.add(Failure.groupingKey(line.text())));
    return kinds.size() <= MAX_NOTES
        ? notes
        : notes
            .limit(MAX_NOTES)
            .plus(Role.NOTE, 0, "the replay and the check-submission target print more notes");
  }

  /**
   * The cache has a timeline for each version of the code. A fixed name lets a browser reload it.
   */
  private Path publishTimeline(StoredRun failure) {
    Path cached = cache.timelineFile(failure);

    try {
      GeneratedFolder generated = GeneratedFolder.open(timelines);
      String name = TestList.methodName(failure.key().test()) + ".html";
      Path page = generated.writableName(timelines.resolve(name));
      Path code = ProjectLayout.codeFileOf(cached);
      boolean isCodeInPlace =
          Files.notExists(code)
              || generated.tryWrite(ProjectLayout.codeFileOf(page), Files.readAllBytes(code));
      return isCodeInPlace && generated.tryWrite(page, Files.readAllBytes(cached)) ? page : cached;
    } catch (IOException _) {
      return cached;
    }
  }

  /** Lines that the student's code may have influenced, as indented rows. */
  private static List<String> rows(Report report) {
    return Screen.wrap(
        PlainText.sanitize(report, MAX_DETAIL_LENGTH)
            .map(line ->
                line.withIndent(Math.clamp(line.indent(), Report.INDENT, 2 * Report.INDENT))),
        columns());
  }

  static List<String> detail(String text) {
    return rows(Report.of(Role.DETAIL, 0, text.strip()));
  }

  static List<String> wrap(String text) {
    return Screen.wrap(text, 0, columns());
  }

  static int columns() {
    return Screen.terminalColumns().orElse(Screen.COLUMNS);
  }
}
