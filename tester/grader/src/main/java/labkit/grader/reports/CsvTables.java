package labkit.grader.reports;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import labkit.grader.marks.AboutFile;
import labkit.grader.marks.ClassResults;
import labkit.grader.marks.PlainText;
import labkit.grader.marks.SkippedRuns;
import labkit.grader.marks.StudentsFile;
import labkit.grader.marks.StudentsFile.Student;
import labkit.grader.marks.SubmissionResult;
import labkit.grader.marks.SubmissionResult.PartResult;
import labkit.grader.marks.TestResult;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVPrinter;

/** Formats a class's results as CSV tables for spreadsheets and gradebooks. */
final class CsvTables {

  private static final int MAX_CELL_LENGTH = 500;
  private static final int MAX_NOTES_LENGTH = 5_000;

  /**
   * Spreadsheets treat a cell as a formula if it starts with one of these. The last four are the
   * full-width forms of the first four.
   */
  private static final String FORMULA_PREFIXES = "=+-@\uFF1D\uFF0B\uFF0D\uFF20";

  private CsvTables() {}

  /** One row per submission, including those without a result. */
  static String grades(ClassResults all) throws IOException {
    List<String> parts = all.partNames();
    List<String> header = new ArrayList<>(List.of("id", "status", "points", "of"));
    parts.forEach(part -> header.add(cell(part)));
    // The last four columns are hashes that identify what was graded, and how.
    header.addAll(List.of("audit", "isolation", "why", "submission", "kit", "plan", "key"));
    List<List<Object>> rows = new ArrayList<>();
    all.results().forEach(result -> rows.add(gradeRow(result, parts)));
    for (ClassResults.Missing missing : all.missing()) {
      List<Object> row = new ArrayList<>(Collections.nCopies(header.size(), ""));
      row.set(0, cell(missing.id()));
      row.set(1, "NO_RESULT");
      row.set(header.lastIndexOf("why"), cell(missing.reason()));
      rows.add(row);
    }
    return table(header, rows);
  }

  private static List<Object> gradeRow(SubmissionResult result, List<String> parts) {
    List<Object> row = new ArrayList<>();
    row.addAll(
        List.of(cell(result.id()), result.status(), totalPoints(result), result.maxPoints()));
    parts.forEach(part -> row.add(partPoints(result, part)));
    row.addAll(
        List.of(
            result.audit().verdict(),
            result.isolation().name(),
            cell(String.join(" ", result.why())),
            cell(result.submission()),
            cell(result.kit()),
            cell(result.plan().label()),
            cell(result.keyHash())));
    return row;
  }

  private static Object totalPoints(SubmissionResult result) {
    return result.points().isPresent() ? (Object) result.points().getAsDouble() : "";
  }

  private static Object partPoints(SubmissionResult result, String part) {
    return result.parts().stream()
        .filter(each -> each.name().equals(part) && result.points().isPresent())
        .findFirst()
        .<Object>map(PartResult::points)
        .orElse("");
  }

  /**
   * One row per submission, with the student's original name, the exceptions that the plan grants,
   * and any notes. Empty for results from kit versions that did not record these.
   */
  static String submissions(ClassResults all) throws IOException {
    List<List<Object>> rows = new ArrayList<>();
    boolean hasDetails = false;
    for (SubmissionResult result : all.results()) {
      Optional<AboutFile> stored = all.about(result);
      hasDetails |= stored.isPresent();
      AboutFile about =
          stored.orElse(new AboutFile(result.id(), result.id(), List.of(), List.of()));
      String allowed = cell(String.join(" ", about.allowed()));
      String notes = cell(String.join("; ", about.notes()), MAX_NOTES_LENGTH);
      rows.add(List.of(cell(result.id()), cell(about.name()), result.status(), allowed, notes));
    }
    return hasDetails ? table(List.of("id", "name", "status", "allowed", "notes"), rows) : "";
  }

  /**
   * One row per student, including each member of a group, with the identifiers that a gradebook
   * uses. Empty unless the submissions came from an LMS export.
   */
  static String students(ClassResults all) throws IOException {
    List<String> header = List.of("id", "name", "number", "email", "status", "points", "of");
    List<List<Object>> rows = new ArrayList<>();
    for (SubmissionResult result : all.results()) {
      for (Student student : StudentsFile.read(all.folder(result)).students()) {
        rows.add(
            List.of(
                cell(result.id()),
                cell(student.name()),
                cell(student.number()),
                cell(student.email()),
                result.status(),
                totalPoints(result),
                result.maxPoints()));
      }
    }
    return rows.isEmpty() ? "" : table(header, rows);
  }

  /** One row per submission and test. */
  static String tests(ClassResults all) throws IOException {
    String header =
        "id,test,part,passed,seeds,rate,low,high,credit,points,of,failures,first_wrong,reason";
    List<List<Object>> rows = new ArrayList<>();
    for (SubmissionResult result : all.results()) {
      result.tests().forEach(test -> rows.add(testRow(result, test)));
    }
    return table(List.of(header.split(",")), rows);
  }

  private static List<Object> testRow(SubmissionResult result, TestResult test) {
    return List.of(
        cell(result.id()),
        cell(test.name()),
        cell(test.part()),
        test.passed(),
        test.seeds(),
        test.rate(),
        test.low(),
        test.high(),
        test.credit(),
        test.points(),
        test.maxPoints(),
        cell(
            test.failures().stream()
                .map(group -> group.count() + " " + group.kind())
                .collect(Collectors.joining("; "))),
        // The first invariant violation and the message of the most frequent failure.
        cell(test.failures().isEmpty() ? "" : test.failures().getFirst().firstWrong()),
        cell(test.failures().isEmpty() ? "" : test.failures().getFirst().reason()));
  }

  /** One row per submission, test and reason for skipping runs. Empty if no run was skipped. */
  static String skipped(ClassResults all) throws IOException {
    List<List<Object>> rows = new ArrayList<>();
    for (SubmissionResult result : all.results()) {
      for (SkippedRuns runs : result.skipped()) {
        rows.add(
            List.of(
                cell(result.id()),
                cell(runs.test()),
                cell(runs.part()),
                runs.count(),
                runs.run(),
                cell(runs.reason())));
      }
    }
    return rows.isEmpty()
        ? ""
        : table(List.of("id", "test", "part", "runs", "run", "reason"), rows);
  }

  private static String table(List<String> header, List<List<Object>> rows) throws IOException {
    StringBuilder table = new StringBuilder();
    try (CSVPrinter out = new CSVPrinter(table, CSVFormat.RFC4180)) {
      out.printRecord(header);
      out.printRecords(rows);
    }
    return table.toString();
  }

  private static String cell(String text) {
    return cell(text, MAX_CELL_LENGTH);
  }

  /** Makes a string safe for a spreadsheet: a single line that cannot be read as a formula. */
  private static String cell(String text, int maxLength) {
    String safe = PlainText.sanitizeLine(text, maxLength);
    return !safe.isEmpty() && FORMULA_PREFIXES.indexOf(safe.charAt(0)) >= 0 ? "'" + safe : safe;
  }
}
