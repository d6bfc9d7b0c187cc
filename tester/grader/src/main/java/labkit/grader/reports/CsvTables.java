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

/** Writes the tables of a class as CSV for spreadsheets and learning platforms. */
final class CsvTables {

  private static final int MOST_CHARACTERS = 500;
  private static final int MOST_IN_NOTES = 5_000;

  /**
   * Spreadsheets read a text as a formula if it begins with one of these. The last four are the
   * full-width forms of the first four.
   */
  private static final String FORMULA = "=+-@\uFF1D\uFF0B\uFF0D\uFF20";

  private CsvTables() {}

  /** A line for each submission, including those without a result. */
  static String grades(ClassResults all) throws IOException {
    List<String> parts = all.parts();
    List<String> header = new ArrayList<>(List.of("id", "status", "points", "of"));
    parts.forEach(part -> header.add(text(part)));
    header.addAll(List.of("audit", "isolation", "why", "submission", "kit", "plan", "key"));
    List<List<Object>> lines = new ArrayList<>();
    all.results().forEach(result -> lines.add(grade(result, parts)));
    for (ClassResults.Missing missing : all.missing()) {
      List<Object> line = new ArrayList<>(Collections.nCopies(header.size(), ""));
      line.set(0, text(missing.id()));
      line.set(1, "NO_RESULT");
      line.set(header.lastIndexOf("why"), text(missing.why()));
      lines.add(line);
    }
    return table(header, lines);
  }

  private static List<Object> grade(SubmissionResult result, List<String> parts) {
    List<Object> line = new ArrayList<>();
    line.addAll(List.of(text(result.id()), result.status(), mark(result), result.of()));
    parts.forEach(part -> line.add(points(result, part)));
    line.addAll(
        List.of(
            result.audit().verdict(),
            result.isolation().name(),
            text(String.join(" ", result.why())),
            text(result.submission()),
            text(result.kit()),
            text(result.plan().label()),
            text(result.keyHash())));
    return line;
  }

  private static Object mark(SubmissionResult result) {
    return result.points().isPresent() ? (Object) result.points().getAsDouble() : "";
  }

  private static Object points(SubmissionResult result, String part) {
    return result.parts().stream()
        .filter(each -> each.name().equals(part) && result.points().isPresent())
        .findFirst()
        .<Object>map(PartResult::points)
        .orElse("");
  }

  /**
   * The name of each submission as it was handed in, what the plan allows it alone, and notes.
   * Empty for results of earlier versions.
   */
  static String submissions(ClassResults all) throws IOException {
    List<List<Object>> lines = new ArrayList<>();
    boolean isKnown = false;
    for (SubmissionResult result : all.results()) {
      Optional<AboutFile> stored = all.about(result);
      isKnown |= stored.isPresent();
      AboutFile about =
          stored.orElse(new AboutFile(result.id(), result.id(), List.of(), List.of()));
      String allowed = text(String.join(" ", about.allowed()));
      String notes = text(String.join("; ", about.notes()), MOST_IN_NOTES);
      lines.add(List.of(text(result.id()), text(about.name()), result.status(), allowed, notes));
    }
    return isKnown ? table(List.of("id", "name", "status", "allowed", "notes"), lines) : "";
  }

  /**
   * A line for each student, also of a group, with what a grade book knows them by. Empty if no
   * learning system has told it.
   */
  static String students(ClassResults all) throws IOException {
    List<String> header = List.of("id", "name", "number", "email", "status", "points", "of");
    List<List<Object>> lines = new ArrayList<>();
    for (SubmissionResult result : all.results()) {
      for (Student student : StudentsFile.read(all.folder(result)).students()) {
        lines.add(
            List.of(
                text(result.id()),
                text(student.name()),
                text(student.number()),
                text(student.email()),
                result.status(),
                mark(result),
                result.of()));
      }
    }
    return lines.isEmpty() ? "" : table(header, lines);
  }

  /** A line for each test of each submission. */
  static String tests(ClassResults all) throws IOException {
    String header =
        "id,test,part,passed,seeds,rate,low,high,credit,points,of,failures,first_wrong,reason";
    List<List<Object>> lines = new ArrayList<>();
    for (SubmissionResult result : all.results()) {
      result.tests().forEach(test -> lines.add(test(result, test)));
    }
    return table(List.of(header.split(",")), lines);
  }

  private static List<Object> test(SubmissionResult result, TestResult test) {
    return List.of(
        text(result.id()),
        text(test.name()),
        text(test.part()),
        test.passed(),
        test.seeds(),
        test.rate(),
        test.low(),
        test.high(),
        test.credit(),
        test.points(),
        test.of(),
        text(
            test.failures().stream()
                .map(f -> f.count() + " " + f.kind())
                .collect(Collectors.joining("; "))),
        text(test.failures().isEmpty() ? "" : test.failures().getFirst().firstWrong()),
        text(test.failures().isEmpty() ? "" : test.failures().getFirst().reason()));
  }

  /** A line for each reason why runs of a test did not apply. Empty if all runs applied. */
  static String skipped(ClassResults all) throws IOException {
    List<List<Object>> lines = new ArrayList<>();
    for (SubmissionResult result : all.results()) {
      for (SkippedRuns runs : result.skipped()) {
        lines.add(
            List.of(
                text(result.id()),
                text(runs.test()),
                text(runs.part()),
                runs.count(),
                runs.run(),
                text(runs.reason())));
      }
    }
    return lines.isEmpty()
        ? ""
        : table(List.of("id", "test", "part", "runs", "run", "reason"), lines);
  }

  private static String table(List<String> header, List<List<Object>> lines) throws IOException {
    StringBuilder table = new StringBuilder();
    try (CSVPrinter out = new CSVPrinter(table, CSVFormat.RFC4180)) {
      out.printRecord(header);
      out.printRecords(lines);
    }
    return table.toString();
  }

  private static String text(String text) {
    return text(text, MOST_CHARACTERS);
  }

  /** Makes any text safe for a spreadsheet: one line, and no formula. */
  private static String text(String text, int mostCharacters) {
    String line = PlainText.line(text, mostCharacters);
    return !line.isEmpty() && FORMULA.indexOf(line.charAt(0)) >= 0 ? "'" + line : line;
  }
}
