package labkit.course.gradebook;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import labkit.course.gradebook.PersonName.Fit;
import labkit.course.sheets.Sheet;
import labkit.course.sheets.Sheet.Row;
import labkit.course.uploads.LmsFileName;
import labkit.course.uploads.NameHints;
import org.jspecify.annotations.Nullable;

/**
 * A gradebook that Canvas exported. The rules come from its {@code lib/gradebook_importer.rb}, and
 * for feedback from {@code app/models/abstract_assignment.rb}.
 */
final class CanvasGradebook extends Layout {

  /** An assignment's heading is its title and its number. */
  private static final Pattern ASSIGNMENT = Pattern.compile("(.*) \\(\\d+\\)");

  private static final String POINTS_POSSIBLE = "Points Possible";

  /** The import needs these, in the order of the export, to tell where the assignments start. */
  private static final Pattern STUDENT_COLUMN =
      Pattern.compile("(?i)ID|SIS (?:User|Login) ID|Integration ID|Root Account|Section");

  private final int userColumn;
  private final List<LmsFileName> uploads;
  private final IdIndex users;

  CanvasGradebook(
      Sheet sheet,
      List<StoredSubmission> submissions,
      String assignment,
      GradebookOptions options) {
    int userColumn = sheet.column("ID").orElseThrow();
    StudentNames names = StudentNames.in(sheet);
    if (!names.columns().contains(0) || userColumn != (names.columns().contains(1) ? 2 : 1)) {
      throw sheet.error("Canvas needs the name and ID columns first; export the gradebook again");
    }
    // The row that says "Manual Posting" has neither a name nor an ID.
    List<Row> students =
        sheet.body().stream()
            .filter(row -> !isPointsRow(row) && !(names.of(row) + row.get(userColumn)).isEmpty())
            .toList();
    IdIndex users = IdIndex.unique(sheet, students, row -> row.get(userColumn));
    // One student's number at the university can be another's user number in Canvas.
    boolean isIdChosen = options.idColumn() != null;
    List<Integer> columns =
        sheet.idColumns().stream().filter(it -> it != userColumn || isIdChosen).toList();
    AuthorIndex authors =
        new AuthorIndex(
            IdIndex.of(sheet, students, columns),
            isIdChosen ? new IdIndex() : users,
            names,
            submissions);
    Optional<Row> points = sheet.body().stream().filter(CanvasGradebook::isPointsRow).findFirst();
    int column = findAssignment(sheet, assignment, options.column());
    String maximum = points.map(row -> row.get(column)).orElse("");
    super(sheet, students, names, authors, GradeColumn.outOf(maximum, sheet, column, options));
    this.userColumn = userColumn;
    this.users = users;
    uploads = submissions.stream().flatMap(it -> it.upload().stream()).toList();
  }

  static boolean recognizes(Sheet sheet) {
    return sheet.column("ID").isPresent()
        && (sheet.column("SIS Login ID").isPresent()
            || sheet.body().stream().anyMatch(CanvasGradebook::isPointsRow));
  }

  private static boolean isPointsRow(Row row) {
    return row.get(0).equalsIgnoreCase(POINTS_POSSIBLE);
  }

  private static int findAssignment(Sheet sheet, String assignment, @Nullable String wanted) {
    List<Integer> all = sheet.columns(ASSIGNMENT.asMatchPredicate());
    if (all.isEmpty()) {
      throw sheet.error(
          "there is no assignment column; publish the assignment in Canvas and export the gradebook again");
    }
    List<Integer> chosen =
        all.stream()
            .filter(it ->
                wanted == null
                    ? ColumnHeading.isNamedAfter(titleIn(sheet.heading(it)), assignment)
                    : hasTitle(sheet.heading(it), Sheet.normalize(wanted)))
            .toList();
    if (chosen.size() != 1) {
      throw GradeColumn.askForColumn(sheet, chosen.isEmpty() ? all : chosen);
    }
    return chosen.getFirst();
  }

  private static boolean hasTitle(String heading, String title) {
    return heading.equalsIgnoreCase(title) || titleIn(heading).equalsIgnoreCase(title);
  }

  private static String titleIn(String heading) {
    return ASSIGNMENT.matcher(heading).replaceFirst("$1");
  }

  @Override
  String description() {
    return "a Canvas gradebook";
  }

  @Override
  String id(Row student) {
    return student.get(userColumn);
  }

  @Override
  List<Integer> requiredColumns() {
    return sheet.columns(STUDENT_COLUMN.asMatchPredicate());
  }

  @Override
  Match match(String submissionId, LmsFileName upload) {
    if (upload.isAnonymous()) {
      return Match.none("it is anonymous; download the submissions again once Canvas shows names");
    }
    Match byNumber = users.match(List.of(upload.number()));
    return switch (upload.lms()) {
      case CANVAS ->
          isEarlierGroupUpload(upload)
              ? Match.none("its group uploaded a newer file under another member's ID")
              : names.confirmCanvasUser(byNumber, upload.number(), upload.name());
      case NONE -> names.confirm(byNumber, upload.number(), upload.name());
      default -> Match.none("it was not downloaded from Canvas");
    };
  }

  /**
   * Canvas downloads a group's work under any one member's ID, and gives that member's grade to all
   * of them. Of two downloads, the older one's grade could therefore replace the newer one's.
   */
  private boolean isEarlierGroupUpload(LmsFileName upload) {
    return uploads.stream()
        .filter(other -> other.name().equals(upload.name()))
        .filter(other -> other.attachment() > upload.attachment())
        .anyMatch(other -> isFromGroup(upload) && isFromGroup(other));
  }

  private boolean isFromGroup(LmsFileName upload) {
    return NameHints.isGroup(upload.name())
        || users.find(upload.number()).stream()
            .anyMatch(student -> names.fit(student, upload.name()) == Fit.NONE);
  }

  /**
   * Canvas needs the numbers of the user and of a file that they submitted. The student's name is
   * left out, because Canvas would misread one that contains a number. The feedback is shown under
   * the submitted file's name, so it has to be the same kind of archive.
   */
  @Override
  Optional<String> feedbackName(Row student, StoredSubmission submission) {
    return submission
        .upload()
        .filter(upload -> upload.attachment() > 0)
        .map(upload ->
            "student_%s_%s_feedback%s"
                .formatted(
                    upload.number(),
                    upload.attachment(),
                    FeedbackZip.extensionLike(upload.file())));
  }
}
