package labkit.course.reports;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import labkit.course.results.ClassResults;
import labkit.grader.grades.AboutFile;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.SkippedRuns;
import labkit.grader.grades.StudentsFile;
import labkit.grader.grades.StudentsFile.Student;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.ByHand;
import labkit.grader.grades.SubmissionResult.PartResult;
import labkit.grader.grades.TestResult;
import labkit.grader.grades.TestResult.FailureGroup;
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

  /** A cell with a higher length limit than a plain string. */
  private record Notes(String text) {}

  private CsvTables() {}

  /** One row per submission, including those without a result. */
  static String grades(ClassResults all) throws IOException {
    List<String> parts = all.partNames();
    List<String> header = new ArrayList<>(List.of("id", "status", "points", "of"));
    header.addAll(parts);
    // "audit" says whether tests still pass with each server in its own process, "isolation" names
    // the kind of sandbox, and "why" explains a status other than GRADED. The last four
    // columns hold hashes of the files, the kit, the plan (after its name) and the secret seed key.
    header.addAll(List.of("audit", "isolation", "why", "submission", "kit", "plan", "key"));
    List<List<Object>> rows = new ArrayList<>();
    all.results().forEach(result -> rows.add(gradeRow(result, parts)));
    for (ClassResults.Missing missing : all.missing()) {
      List<Object> row = new ArrayList<>(Collections.nCopies(header.size(), ""));
      row.set(0, missing.id());
      row.set(1, "NO_RESULT");
      row.set(header.lastIndexOf("why"), missing.reason());
      rows.add(row);
    }
    return table(header, rows);
  }

  private static List<Object> gradeRow(SubmissionResult result, List<String> parts) {
    List<Object> row = new ArrayList<>();
    Collections.addAll(row, result.id(), result.status(), totalPoints(result), result.maxPoints());
    parts.forEach(part -> row.add(partPoints(result, part)));
    String why = String.join(" ", result.why());
    Collections.addAll(row, result.audit().verdict(), result.isolation().name(), why);
    Collections.addAll(
        row, result.submissionHash(), result.kitHash(), result.plan().label(), result.keyHash());
    return row;
  }

  private static Object totalPoints(SubmissionResult result) {
    return result.points().isPresent() ? (Object) result.points().getAsDouble() : "";
  }

  private static Object partPoints(SubmissionResult result, String part) {
    return result.parts().stream()
        .filter(each -> each.name().equals(part) && each.byHand() != ByHand.PENDING)
        .filter(_ -> result.points().isPresent() || result.lacksOnlyPoints())
        .findFirst()
        .<Object>map(PartResult::points)
        .orElse("");
  }

  /**
   * One row per submission, with the student's name, the extra classes and waived tests that the
   * plan grants this student, and any notes. Empty for results from kits that did not record these.
   */
  static String submissions(ClassResults all) throws IOException {
    List<List<Object>> rows = new ArrayList<>();
    boolean hasDetails = false;
    for (SubmissionResult result : all.results()) {
      Optional<AboutFile> stored = all.readAboutFile(result);
      hasDetails |= stored.isPresent();
      AboutFile about =
          stored.orElse(new AboutFile(result.id(), result.id(), List.of(), List.of()));
      String allowed = String.join(" ", about.allowed());
      Notes notes = new Notes(String.join("; ", about.notes()));
      rows.add(List.of(result.id(), about.name(), result.status(), allowed, notes));
    }
    return hasDetails ? table(List.of("id", "name", "status", "allowed", "notes"), rows) : "";
  }

  /**
   * One row per student, including each member of a team, with the identifiers that a gradebook
   * uses. Empty unless a learning management system exported student numbers or email addresses.
   */
  static String students(ClassResults all) throws IOException {
    List<String> header = List.of("id", "name", "number", "email", "status", "points", "of");
    List<List<Object>> rows = new ArrayList<>();
    for (SubmissionResult result : all.results()) {
      for (Student student : StudentsFile.read(all.folder(result)).students()) {
        rows.add(
            List.of(
                result.id(),
                student.name(),
                student.number(),
                student.email(),
                result.status(),
                totalPoints(result),
                result.maxPoints()));
      }
    }
    return rows.isEmpty() ? "" : table(header, rows);
  }

  /** One row per submission and test. */
  static String tests(ClassResults all) throws IOException {
    // low and high bound the pass rate with 95% confidence; credit is the share of points earned.
    String header =
        "id,test,part,passed,seeds,rate,low,high,credit,points,of,failures,first_wrong,reason";
    List<List<Object>> rows = new ArrayList<>();
    for (SubmissionResult result : all.results()) {
      result.tests().forEach(test -> rows.add(testRow(result, test)));
    }
    return table(List.of(header.split(",")), rows);
  }

  private static List<Object> testRow(SubmissionResult result, TestResult test) {
    Optional<FailureGroup> mostFrequent = test.failures().stream().findFirst();
    return List.of(
        result.id(),
        test.name(),
        test.part(),
        test.passed(),
        test.seeds(),
        test.rate(),
        test.low(),
        test.high(),
        test.credit(),
        test.points(),
        test.maxPoints(),
        test.failures().stream()
            .map(group -> group.count() + " " + group.kind())
            .collect(Collectors.joining("; ")),
        mostFrequent.map(FailureGroup::firstWrong).orElse(""), // the first invariant violation
        mostFrequent.map(FailureGroup::reason).orElse(""));
  }

  /**
   * One row per submission, test and reason for skipping runs; empty if no run was skipped. The
   * column {@code runs} counts them, and {@code run} is the number of the first.
   */
  static String skipped(ClassResults all) throws IOException {
    List<List<Object>> rows = new ArrayList<>();
    for (SubmissionResult result : all.results()) {
      for (SkippedRuns runs : result.skipped()) {
        rows.add(
            List.of(
                result.id(), runs.test(), runs.part(), runs.count(), runs.run(), runs.reason()));
      }
    }
    List<String> header = List.of("id", "test", "part", "runs", "run", "reason");
    return rows.isEmpty() ? "" : table(header, rows);
  }

  /** One row per submission that was collected from a repository; empty if there are none. */
  static String commits(ClassResults all) throws IOException {
    List<List<Object>> rows = new ArrayList<>();
    for (SubmissionResult result : all.results()) {
      all.readAboutFile(result)
          .map(AboutFile::commit)
          .ifPresent(it ->
              rows.add(
                  List.of(
                      result.id(), it.id(), it.date(), it.firstSeen(), it.deadline(), it.basis())));
    }
    List<String> header = List.of("id", "commit", "date", "first_seen", "deadline", "basis");
    return rows.isEmpty() ? "" : table(header, rows);
  }

  private static String table(List<String> header, List<List<Object>> rows) throws IOException {
    StringBuilder table = new StringBuilder();
    try (CSVPrinter out = new CSVPrinter(table, CSVFormat.RFC4180)) {
      out.printRecord(header.stream().map(CsvTables::toCell).toList());
      for (List<Object> row : rows) {
        out.printRecord(row.stream().map(CsvTables::toCell).toList());
      }
    }
    return table.toString();
  }

  private static Object toCell(Object value) {
    return switch (value) {
      case String text -> sanitize(text, MAX_CELL_LENGTH);
      case Notes(String text) -> sanitize(text, MAX_NOTES_LENGTH);
      default -> value; // a number or an enum constant
    };
  }

  /** Makes a string safe for a spreadsheet: a single line that cannot be read as a formula. */
  private static String sanitize(String text, int maxLength) {
    String safe = PlainText.sanitizeLine(text, maxLength);
    return !safe.isEmpty() && FORMULA_PREFIXES.indexOf(safe.charAt(0)) >= 0 ? "'" + safe : safe;
  }
}
