package labkit.grader.gradebook;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.events.Plurals;
import labkit.grader.gradebook.Findings.Kind;
import labkit.grader.gradebook.OutputFiles.Output;
import labkit.grader.gradebook.Sheet.Row;
import labkit.grader.grades.ClassResults;
import labkit.grader.grades.GraderFiles;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.grades.TestList;
import labkit.grader.reports.ClassReport;
import labkit.grader.reports.SubmissionLink;
import labkit.runner.UsageException;
import org.apache.commons.io.function.IOFunction;
import org.apache.commons.lang3.StringUtils;

/** Writes a copy of the instructor's gradebook with the grades filled in, and zips the feedback. */
public final class GradebookExport {

  /** Identical submissions share runs, so a class path in a failure may name another student. */
  private static final Pattern ID_IN_CLASS_PATH =
      Pattern.compile("/[^/\\s<>]++(?=/classes/(own|given))");

  private final Sheet sheet;
  private final Layout layout;
  private final IOFunction<SubmissionResult, String> feedbackPages;
  private final Findings findings = new Findings();
  private final FeedbackZip feedback = new FeedbackZip();
  private final FeedbackZip manualFeedback = new FeedbackZip();
  private int gradeCount;

  private GradebookExport(
      Sheet sheet, Layout layout, IOFunction<SubmissionResult, String> feedbackPages) {
    this.sheet = sheet;
    this.layout = layout;
    this.feedbackPages = feedbackPages;
  }

  /**
   * Writes the outputs beside {@code file}.
   *
   * @throws UsageException if the file is unusable or an output was edited; nothing is written
   */
  public static Findings write(
      Path resultsFolder, Path file, GradebookOptions options, TestList testList)
      throws IOException {
    String idColumn = options.idColumn();
    Predicate<String> isIdHeading =
        idColumn == null ? IdIndex::isIdHeading : Sheet.normalize(idColumn)::equalsIgnoreCase;
    Sheet sheet = new Sheet(file, isIdHeading);
    if (sheet.body().isEmpty()) {
      throw sheet.error("there are no students below the header; download the file again");
    }
    ClassResults all = ClassResults.read(resultsFolder);
    List<StoredSubmission> submissions = StoredSubmission.readAll(all, testList.project());
    if (submissions.isEmpty()) {
      throw new UsageException(resultsFolder + " has no submissions; grade the class first");
    }
    Layout layout = Layout.of(sheet, sheet.columns(isIdHeading), submissions, options);
    GradebookExport export =
        new GradebookExport(sheet, layout, ClassReport.feedbackWithPublicSeeds(all, testList));
    Map<Row, List<StoredSubmission>> byStudent = export.match(submissions);
    for (Row student : layout.students()) {
      export.addStudent(student, byStudent.getOrDefault(student, List.of()));
    }
    export.listIfEdited(resultsFolder, "grades.csv");
    for (SubmissionResult result : all.results()) {
      export.listIfEdited(all.folder(result), SubmissionLink.FEEDBACK_PAGE);
    }
    export.save(new OutputFiles(resultsFolder, file));
    return export.findings;
  }

  private Map<Row, List<StoredSubmission>> match(List<StoredSubmission> submissions) {
    Map<Row, List<StoredSubmission>> byStudent = new HashMap<>();
    for (StoredSubmission submission : submissions) {
      Match match = layout.match(submission);
      match
          .students()
          .forEach(row -> byStudent.computeIfAbsent(row, _ -> new ArrayList<>()).add(submission));
      match
          .problems()
          .forEach(problem -> findings.add(Kind.NO_STUDENT, submission.id() + ": " + problem));
    }
    if (byStudent.isEmpty()) {
      throw sheet.error(
          "no submission matches a student (%s); check that this is the right file, or use --id-column"
              .formatted(findings.lines(Kind.NO_STUDENT).getFirst()));
    }
    return byStudent;
  }

  private void addStudent(Row student, List<StoredSubmission> submissions) throws IOException {
    if (submissions.isEmpty()) {
      findings.add(Kind.NO_SUBMISSION, describe(student));
    } else if (submissions.size() > 1) {
      String ids = submissions.stream().map(StoredSubmission::id).collect(Collectors.joining(", "));
      leaveOut(student, "has several submissions (%s); enter the grade yourself".formatted(ids));
    } else {
      addSubmission(student, submissions.getFirst());
    }
  }

  private void addSubmission(Row student, StoredSubmission submission) throws IOException {
    SubmissionResult result = submission.result().orElse(null);
    if (result == null || result.isOutdated() || result.status() == Status.INCOMPLETE) {
      leaveOut(
          student,
          "grading of %s has not finished; run the grader again".formatted(submission.id()));
      return;
    }
    if (result.status() == Status.GRADED) {
      fillIn(student, layout.gradeColumn().scale(result));
    } else {
      leaveOut(
          student,
          "%s has the status %s; give it a grade with build/grade decide"
              .formatted(submission.id(), result.status()));
    }
    if (result.status() != Status.REVIEW) {
      addFeedback(student, submission, result);
    }
  }

  private void fillIn(Row student, BigDecimal grade) {
    GradeColumn column = layout.gradeColumn();
    String before = student.get(column.index());
    String after = column.format(grade);
    boolean isBlank = before.isEmpty() || before.equals("-");
    Optional<BigDecimal> existing = GradeColumn.parse(before);
    if (existing.isPresent() && existing.get().compareTo(grade) == 0) {
      gradeCount++;
    } else if (!isBlank && existing.isEmpty()) { // such as EX, for an excused student
      leaveOut(
          student,
          "earned %s, but the cell says %s; clear it to have it filled in"
              .formatted(after, Sheet.quote(before)));
    } else if (layout.isLocked(student)) {
      leaveOut(
          student, "earned %s, but the LMS does not allow this grade to change".formatted(after));
    } else {
      student.set(column.index(), after);
      gradeCount++;
      if (!isBlank) {
        findings.add(Kind.CHANGED, "%s: %s -> %s".formatted(describe(student), before, after));
      }
    }
  }

  private void addFeedback(Row student, StoredSubmission submission, SubmissionResult result)
      throws IOException {
    String page = ID_IN_CLASS_PATH.matcher(feedbackPages.apply(result)).replaceAll("/...");
    Optional<String> name = layout.feedbackName(student, submission);
    if (name.isPresent()) {
      feedback.add(name.get(), page);
    } else {
      manualFeedback.add(layout.manualFeedbackName(student), page);
      findings.add(Kind.MANUAL_FEEDBACK, describe(student));
    }
  }

  /** Grades and pages come from the stored results, which such an edit does not change. */
  private void listIfEdited(Path folder, String name) throws IOException {
    GraderFiles files = new GraderFiles(folder);
    if (files.hasChecksums() && files.isEdited(folder.resolve(name))) {
      findings.add(Kind.UNUSED_EDIT, folder.resolve(name).toString());
    }
  }

  private void leaveOut(Row student, String reason) {
    findings.add(Kind.NOT_FILLED_IN, describe(student) + ": " + reason);
  }

  private String describe(Row student) {
    String id = StringUtils.defaultIfEmpty(layout.id(student), "no ID");
    String name = layout.names().of(student);
    return "row %d, %s".formatted(student.number(), name.isEmpty() ? id : name + " (" + id + ")");
  }

  private void save(OutputFiles files) throws IOException {
    GradeColumn column = layout.gradeColumn();
    Map<Output, byte[]> contents = new EnumMap<>(Output.class);
    contents.put(Output.GRADES, layout.toCsv());
    findings.addSummary(
        "Read %s. Filled in %s for %d of %s, %s."
            .formatted(
                layout.description(),
                Sheet.quote(sheet.heading(column.index())),
                gradeCount,
                Plurals.of(layout.students().size(), "student", "students"),
                column
                    .maxPoints()
                    .map(max -> "scaled to " + column.format(max) + " points")
                    .orElse("without scaling")));
    findings.addSummary("Grades: " + files.path(Output.GRADES));
    if (feedback.size() > 0) {
      contents.put(Output.FEEDBACK, feedback.finish());
      findings.addSummary(
          "Feedback: %s (%s)"
              .formatted(
                  files.path(Output.FEEDBACK), Plurals.of(feedback.size(), "file", "files")));
    }
    if (manualFeedback.size() > 0) {
      contents.put(Output.MANUAL_FEEDBACK, manualFeedback.finish());
      findings.addSummary("Feedback to send yourself: " + files.path(Output.MANUAL_FEEDBACK));
    }
    files.write(contents);
  }
}
