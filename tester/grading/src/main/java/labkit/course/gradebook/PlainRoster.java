package labkit.course.gradebook;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import labkit.course.gradebook.PersonName.Fit;
import labkit.course.sheets.Sheet;
import labkit.course.sheets.Sheet.Row;
import labkit.course.uploads.LmsFileName;
import org.apache.commons.lang3.Strings;

/**
 * Any other table with a row per student, including the exports of Blackboard, Brightspace and
 * GitHub Classroom. It goes back to where it came from, so it keeps its format.
 */
final class PlainRoster extends Layout {

  private final IdIndex ids;

  /** The columns whose headings say that they hold Canvas's user numbers. */
  private final IdIndex canvasUsers;

  PlainRoster(
      Sheet sheet,
      List<StoredSubmission> submissions,
      String assignment,
      GradebookOptions options) {
    List<Row> students =
        sheet.body().stream().filter(row -> !RosterColumns.isMaximumRow(sheet, row)).toList();
    for (int column : sheet.idColumns()) {
      IdIndex.unique(sheet, students, row -> row.get(column));
    }
    IdIndex ids = IdIndex.of(sheet, students, sheet.idColumns());
    StudentNames names = StudentNames.in(sheet);
    AuthorIndex authors = new AuthorIndex(ids, new IdIndex(), names, submissions);
    super(
        sheet, students, names, authors, RosterColumns.findGradeColumn(sheet, assignment, options));
    this.ids = ids;
    canvasUsers =
        IdIndex.of(
            sheet,
            students,
            sheet.idColumns().stream()
                .filter(column -> Strings.CI.contains(sheet.heading(column), "canvas"))
                .toList());
    int column = gradeColumn.index();
    if (sheet.idColumns().contains(column) || names.columns().contains(column)) {
      throw sheet.error(
          "the column %s identifies students; choose another with --column"
              .formatted(Sheet.quote(sheet.heading(column))));
    }
  }

  @Override
  String description() {
    return sheet.idColumns().stream()
        .map(sheet::heading)
        .map(Sheet::quote)
        .collect(Collectors.joining(" and ", "a roster with IDs in ", ""));
  }

  @Override
  String id(Row student) {
    return sheet.idColumns().stream()
        .map(student::get)
        .map(IdIndex::withoutTextMark)
        .filter(id -> !id.isEmpty())
        .findFirst()
        .orElse("");
  }

  @Override
  Match match(String submissionId, LmsFileName upload) {
    Match bySubmissionId = ids.match(List.of(submissionId));
    if (bySubmissionId.isFound() || upload.isAnonymous()) {
      return bySubmissionId;
    }
    Match byCanvasUser = canvasUsers.match(List.of(upload.number()));
    return switch (upload.lms()) {
      case CANVAS ->
          byCanvasUser.isFound()
              ? names.confirmCanvasUser(byCanvasUser, upload.number(), upload.name())
              : matchByNumber(upload);
      case BRIGHTSPACE -> matchBrightspace(upload);
      case MOODLE -> matchMoodle(upload);
      default -> matchByNumber(upload);
    };
  }

  /** A roster's numbers are more often the university's than the LMS's. */
  private Match matchByNumber(LmsFileName upload) {
    Match match =
        names.confirm(ids.match(List.of(upload.number())), upload.number(), upload.name());
    return isUnconfirmed(match, upload)
        ? match.withDoubt(
            "matched by the LMS's user number, with no name to confirm that the file uses the same numbers")
        : match;
  }

  private boolean isUnconfirmed(Match match, LmsFileName upload) {
    return match.students().stream().anyMatch(row -> names.fit(row, upload.name()) == Fit.UNKNOWN);
  }

  /** Its grade export lacks the numbers that its downloads use, which leaves only the name. */
  private Match matchBrightspace(LmsFileName upload) {
    Match byNumber = matchByNumber(upload);
    if (byNumber.isFound()) {
      return byNumber;
    }
    List<Row> namesakes = names.named(upload.name());
    return switch (namesakes.size()) {
      case 0 -> byNumber;
      case 1 ->
          Match.of(namesakes)
              .withDoubt("matched by name alone, because Brightspace's user number does not match");
      default ->
          Match.none(
              "rows %d and %d both have the name %s"
                  .formatted(
                      namesakes.get(0).number(),
                      namesakes.get(1).number(),
                      Sheet.quote(upload.name())));
    };
  }

  /** Moodle numbers the participants of each assignment anew, and numbers groups separately. */
  private Match matchMoodle(LmsFileName upload) {
    Match match = matchByNumber(upload);
    return match.isFound() && !isUnconfirmed(match, upload)
        ? match
        : Match.none(
            "Moodle's numbers are not student IDs; use the assignment's grading worksheet");
  }

  @Override
  Optional<String> feedbackName(Row student, StoredSubmission submission) {
    return Optional.of(manualFeedbackName(student));
  }

  @Override
  List<Integer> requiredColumns() {
    List<Integer> columns = new ArrayList<>(sheet.idColumns());
    columns.addAll(sheet.columns(IdIndex::isIdHeading));
    columns.addAll(sheet.columns(RosterColumns.END_OF_LINE::equalsIgnoreCase));
    // An LMS's export starts with the names and the username, in the instructor's language.
    sheet.columns(heading -> ColumnHeading.parse(heading).isFromLms()).stream()
        .findFirst()
        .ifPresent(first -> IntStream.range(0, Math.min(first, 3)).forEach(columns::add));
    return columns;
  }

  @Override
  byte[] encode(List<Row> rows, Set<Integer> columns) throws IOException {
    return sheet.toOriginalFormat(rows, columns);
  }
}
