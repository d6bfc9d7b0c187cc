package labkit.grader.gradebook;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import labkit.grader.gradebook.Sheet.Row;
import labkit.grader.submissions.LmsUpload;
import labkit.runner.UsageException;

/**
 * Any other table with a row per student. It goes back to a spreadsheet, so it keeps its format.
 */
final class PlainRoster implements Layout {

  private static final Pattern DECIMAL = Pattern.compile("\\d+([.,])\\d{1,2}");

  private final Sheet sheet;
  private final List<Integer> idColumns;
  private final List<Row> students;
  private final IdIndex ids;
  private final StudentNames names;
  private final GradeColumn gradeColumn;

  PlainRoster(Sheet sheet, List<Integer> idColumns, GradebookOptions options) {
    this.sheet = sheet;
    this.idColumns = idColumns;
    students = sheet.body();
    for (int column : idColumns) {
      IdIndex.unique(sheet, students, row -> row.get(column));
    }
    ids = IdIndex.of(students, idColumns);
    names = StudentNames.in(sheet);
    String heading = Sheet.normalize(Objects.requireNonNullElse(options.column(), "Grade"));
    int column = sheet.column(heading).orElseGet(() -> addColumn(sheet, heading));
    if (idColumns.contains(column) || names.columns().contains(column)) {
      throw sheet.error(
          "the column %s identifies students; choose another with --column"
              .formatted(Sheet.quote(heading)));
    }
    gradeColumn =
        new GradeColumn(column, GradeColumn.requestedPoints(options), decimalSeparator(sheet));
  }

  private static int addColumn(Sheet sheet, String heading) {
    if (heading.isEmpty() || !Character.isLetter(heading.codePointAt(0))) {
      throw new UsageException(
          "a new column's heading must start with a letter, so that spreadsheets do not take it for a formula or a date");
    }
    return sheet.addColumn(heading);
  }

  /** Follows the sheet's own numbers. Excel uses semicolons where the comma is for decimals. */
  private static char decimalSeparator(Sheet sheet) {
    List<Character> used =
        sheet.body().stream()
            .flatMap(row -> IntStream.range(0, sheet.width()).mapToObj(row::get))
            .map(DECIMAL::matcher)
            .filter(Matcher::matches)
            .map(number -> number.group(1).charAt(0))
            .distinct()
            .toList();
    char usual = sheet.delimiter() == ';' ? ',' : '.';
    return used.size() == 1 ? used.getFirst() : usual;
  }

  @Override
  public String description() {
    return idColumns.stream()
        .map(sheet::heading)
        .map(Sheet::quote)
        .collect(Collectors.joining(" and ", "a roster with IDs in ", ""));
  }

  @Override
  public List<Row> students() {
    return students;
  }

  @Override
  public String id(Row student) {
    return idColumns.stream().map(student::get).filter(id -> !id.isEmpty()).findFirst().orElse("");
  }

  @Override
  public StudentNames names() {
    return names;
  }

  @Override
  public GradeColumn gradeColumn() {
    return gradeColumn;
  }

  @Override
  public Match match(StoredSubmission submission) {
    if (submission.upload().isEmpty()) {
      return ids.matchAuthors(submission);
    }
    Match bySubmissionId = ids.match(List.of(submission.id()));
    if (bySubmissionId.problems().isEmpty()) {
      return bySubmissionId;
    }
    LmsUpload upload = submission.upload().get();
    Match byNumber = ids.match(List.of(upload.number()));
    return switch (upload.source()) {
      case CANVAS, BRIGHTSPACE, UNKNOWN -> byNumber;
      case ANONYMOUS_CANVAS -> bySubmissionId;
      // Moodle numbers the participants of each assignment anew, and numbers groups separately.
      case MOODLE ->
          byNumber.students().stream()
                  .anyMatch(row -> StudentNames.areCompatible(upload.name(), names.of(row)))
              ? byNumber
              : Match.none(
                  "Moodle's numbers are not student IDs; use the assignment's grading worksheet");
    };
  }

  @Override
  public Optional<String> feedbackName(Row student, StoredSubmission submission) {
    return Optional.of(manualFeedbackName(student));
  }

  @Override
  public byte[] toCsv() throws IOException {
    return sheet.toOriginalFormat();
  }
}
