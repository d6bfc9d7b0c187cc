package labkit.course.gradebook;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import labkit.course.sheets.Sheet;
import labkit.course.sheets.Sheet.Row;
import labkit.course.uploads.LmsFileName;
import org.apache.commons.lang3.StringUtils;

/** What a sheet's rows and columns mean, and what the system that it came from can import. */
abstract sealed class Layout permits CanvasGradebook, MoodleWorksheet, PlainRoster {

  final Sheet sheet;
  final List<Row> students;
  final StudentNames names;
  final AuthorIndex authors;
  final GradeColumn gradeColumn;

  Layout(
      Sheet sheet,
      List<Row> students,
      StudentNames names,
      AuthorIndex authors,
      GradeColumn gradeColumn) {
    this.sheet = sheet;
    this.students = students;
    this.names = names;
    this.authors = authors;
    this.gradeColumn = gradeColumn;
  }

  /** Recognizes a sheet, and finds the column for the assignment with this name. */
  static Layout of(
      Sheet sheet,
      List<StoredSubmission> submissions,
      String assignment,
      GradebookOptions options) {
    if (CanvasGradebook.recognizes(sheet)) {
      return new CanvasGradebook(sheet, submissions, assignment, options);
    }
    return MoodleWorksheet.recognizes(sheet, submissions)
        ? new MoodleWorksheet(sheet, submissions, options)
        : new PlainRoster(sheet, submissions, assignment, options);
  }

  /** Such as "a Canvas gradebook". */
  abstract String description();

  /** The student's ID as the sheet shows it; may be empty. */
  abstract String id(Row student);

  /** Finds the students of an upload that an LMS has numbered; NONE if it is not known which. */
  abstract Match match(String submissionId, LmsFileName upload);

  final Match match(StoredSubmission submission) {
    return submission
        .upload()
        .map(upload -> match(submission.id(), upload))
        .orElseGet(() -> authors.match(submission));
  }

  /** Whether the LMS would ignore a new grade for this student. */
  boolean isLocked(Row student) {
    return false;
  }

  /**
   * The name under which a bulk upload delivers a file to this student; empty if there is none. The
   * members of a group may share a name.
   */
  abstract Optional<String> feedbackName(Row student, StoredSubmission submission);

  /** A file name that tells a person whom to send the feedback to. It is unique in the sheet. */
  String manualFeedbackName(Row student) {
    String id = StringUtils.left(id(student).replaceAll("[^\\w@.+-]+|^[.-]", "_"), 80);
    return "%s_row%d.html".formatted(id, student.number());
  }

  /** The columns that identify a student, and any others that the LMS's import requires. */
  abstract List<Integer> requiredColumns();

  /**
   * The file to import. An LMS takes every cell for an update, so any other column or row would
   * undo the changes made since the sheet was downloaded.
   */
  final byte[] toCsv(List<Row> graded) throws IOException {
    Set<Integer> columns = new TreeSet<>(requiredColumns());
    columns.addAll(names.columns());
    columns.add(gradeColumn.index());
    return encode(graded, columns);
  }

  byte[] encode(List<Row> rows, Set<Integer> columns) throws IOException {
    return sheet.toImportFormat(rows, columns);
  }
}
