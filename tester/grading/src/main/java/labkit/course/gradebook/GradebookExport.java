package labkit.course.gradebook;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.KitVersion;
import labkit.UsageException;
import labkit.course.gradebook.GradebookFindings.Kind;
import labkit.course.gradebook.OutputFiles.Output;
import labkit.course.reports.ClassReport;
import labkit.course.reports.Exports;
import labkit.course.reports.SubmissionLink;
import labkit.course.results.ClassResults;
import labkit.course.sheets.Sheet;
import labkit.course.sheets.Sheet.Row;
import labkit.events.Plurals;
import labkit.grader.grades.GraderFiles;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.Plan;
import labkit.grader.grades.ReplaysFile;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.grades.TestList;
import labkit.packaging.Archive;
import org.apache.commons.io.function.IOFunction;
import org.apache.commons.io.function.IOSupplier;
import org.apache.commons.lang3.StringUtils;

/** Writes the grades in a form that the instructor's gradebook imports, and zips the feedback. */
public final class GradebookExport {

  /**
   * Earlier kits let identical submissions share runs, so a class path in a failure may name
   * another student.
   */
  private static final Pattern ID_IN_CLASS_PATH =
      Pattern.compile("/[^/\\s<>]++(?=/classes/(own|given))");

  private static final int MAX_LISTED_IDS = 5;
  private static final Set<String> CANVAS_TEST_STUDENT = Set.of("Student, Test", "Test Student");

  /** A grade that this command wrote may exceed the plan's total by this much. */
  private static final double ROUNDING = 0.005;

  private final Layout layout;
  private final SentGrades sent;
  private final IOFunction<SubmissionResult, String> feedbackPages;
  private final GradebookFindings findings = new GradebookFindings();
  private final Map<String, byte[]> feedback = new LinkedHashMap<>();
  private final Map<String, byte[]> manualFeedback = new LinkedHashMap<>();
  private final Map<String, Set<String>> idsByDoubt = new LinkedHashMap<>();
  private final double highestEarlierGrade;
  private final List<Row> graded = new ArrayList<>();

  private int upToDate;

  private GradebookExport(
      Layout layout, SentGrades sent, IOFunction<SubmissionResult, String> feedbackPages) {
    this.layout = layout;
    this.sent = sent;
    this.feedbackPages = feedbackPages;
    highestEarlierGrade =
        layout.students.stream()
            .flatMap(row -> GradeColumn.parse(row.get(layout.gradeColumn.index())).stream())
            .mapToDouble(BigDecimal::doubleValue)
            .max()
            .orElse(0);
  }

  /**
   * Writes the outputs beside {@code file}.
   *
   * @throws UsageException if the file is unusable or out of date, or an output was edited; nothing
   *     is written
   */
  public static GradebookFindings write(
      ClassResults all, Plan plan, TestList testList, Path file, GradebookOptions options)
      throws IOException {
    Sheet sheet = IdIndex.readSheet(file, options.idColumn());
    Path resultsFolder = all.resultsFolder();
    List<StoredSubmission> submissions = StoredSubmission.readAll(all, plan);
    if (submissions.isEmpty()) {
      throw new UsageException(resultsFolder + " has no submissions; grade the class first");
    }
    Layout layout = Layout.of(sheet, submissions, plan.name(), options);
    // These pages go to students, so they contain no secret seed, even after reveal.
    var pages = ClassReport.feedback(all, testList, ReplaysFile::withoutRevealed);
    SentGrades sent = new SentGrades(resultsFolder, sheet.heading(layout.gradeColumn.index()));
    GradebookExport export = new GradebookExport(layout, sent, pages);
    Map<Row, List<StoredSubmission>> byStudent = export.match(submissions);
    export.requireSameColumn();
    export.requireFresh(file);
    for (Row student : layout.students) {
      export.addStudent(student, byStudent.getOrDefault(student, List.of()));
    }
    export.listDoubts(all);
    export.listEdits(all, testList);
    export.save(new OutputFiles(resultsFolder, file));
    return export.findings;
  }

  /** If another column has this assignment's grades, the chosen one is another assignment's. */
  private void requireSameColumn() {
    Sheet sheet = layout.sheet;
    for (int other : sheet.columns(sent.otherColumns()::contains)) {
      String heading = sheet.heading(other);
      if (layout.students.stream()
          .anyMatch(student ->
              GradeColumn.parse(student.get(other))
                  .filter(grade -> sent.hasSent(heading, key(student), grade))
                  .isPresent())) {
        throw sheet.error(
            "this assignment's grades are in %s; choose that with --column, or clear it if it is the wrong one"
                .formatted(Sheet.quote(heading)));
      }
    }
  }

  /** An older download shows neither the imported grades nor what people have made of them. */
  private void requireFresh(Path download) throws IOException {
    List<String> students = layout.students.stream().map(this::key).toList();
    if (!layout.sheet.isAdded(layout.gradeColumn.index())
        && sent.hasSentSince(Files.getLastModifiedTime(download).toInstant(), students)) {
      throw layout.sheet.error(
          "this file is older than the last grades written for its students, so an import could undo later changes; download it again");
    }
  }

  /** Identifies a student from one download to the next. */
  private String key(Row student) {
    return StringUtils.defaultIfEmpty(layout.id(student), layout.names.of(student));
  }

  private Map<Row, List<StoredSubmission>> match(List<StoredSubmission> submissions) {
    Map<Row, List<StoredSubmission>> byStudent = new HashMap<>();
    for (StoredSubmission submission : submissions) {
      Match match = layout.match(submission);
      match.doubts().forEach(doubt -> addDoubt(submission, doubt));
      match
          .students()
          .forEach(row -> byStudent.computeIfAbsent(row, _ -> new ArrayList<>()).add(submission));
      match
          .problems()
          .forEach(problem -> findings.add(Kind.NO_STUDENT, submission.id() + ": " + problem));
    }
    if (byStudent.isEmpty()) {
      throw layout.sheet.error(
          "no submission matches a student (%s); check that this is the right file, or use --id-column"
              .formatted(findings.lines(Kind.NO_STUDENT).getFirst()));
    }
    return byStudent;
  }

  private void addStudent(Row student, List<StoredSubmission> submissions) throws IOException {
    if (submissions.isEmpty()) {
      if (!CANVAS_TEST_STUDENT.contains(layout.names.of(student))) {
        findings.add(Kind.NO_SUBMISSION, describe(student));
      }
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
    if (!submission.followsPlan()) {
      leaveOut(
          student,
          "the plan has changed since %s was graded; run the grader again"
              .formatted(submission.id()));
      return;
    }
    if (result.status() == Status.GRADED) {
      fillIn(student, layout.gradeColumn.scale(result));
      if (!result.isDecided()) {
        submission.doubts().forEach(doubt -> addDoubt(submission, doubt));
      }
    } else if (result.lacksOnlyPoints()) {
      leaveOut(student, result.why().getFirst() + "; enter the points with build/grade points");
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

  /** Fills in a blank, or replaces the grader's own grade. Anything else is a person's decision. */
  private void fillIn(Row student, BigDecimal grade) {
    GradeColumn column = layout.gradeColumn;
    String cell = student.get(column.index());
    String before = GradeColumn.withoutPlaceholder(cell);
    String after = column.format(grade);
    Optional<BigDecimal> existing = GradeColumn.parse(before);
    boolean isSame = existing.filter(it -> it.compareTo(grade) == 0).isPresent();
    boolean isOurs = isSame || existing.filter(it -> sent.isLatest(key(student), it)).isPresent();
    if (isSame && before.equals(cell)) {
      sent.addConfirmed(key(student), grade);
      upToDate++;
    } else if (layout.isLocked(student)) {
      leaveOut(
          student, "earned %s, but the LMS does not allow this grade to change".formatted(after));
    } else if (!before.isEmpty() && !isOurs) {
      String origin =
          existing.filter(it -> sent.hasGiven(key(student), it)).isPresent()
              ? "an earlier grade, so someone has changed it back or the last file was not imported"
              : "which the grader did not write";
      leaveOut(
          student,
          "earned %s, but the cell says %s, %s; clear it to have it filled in"
              .formatted(after, Sheet.quote(cell), origin));
    } else {
      student.set(column.index(), after);
      graded.add(student);
      sent.addSent(key(student), grade);
      if (!before.isEmpty() && !isSame) {
        findings.add(Kind.CHANGED, "%s: %s -> %s".formatted(describe(student), before, after));
      }
    }
  }

  private void addFeedback(Row student, StoredSubmission submission, SubmissionResult result)
      throws IOException {
    String page = ID_IN_CLASS_PATH.matcher(feedbackPages.apply(result)).replaceAll("/...");
    Optional<String> name = layout.feedbackName(student, submission);
    if (name.isPresent()) {
      feedback.putIfAbsent(name.get(), FeedbackZip.pack(name.get(), page));
    } else {
      String folder = submission.isFromGit() ? submission.id() + "/" : "";
      manualFeedback.put(
          folder + layout.manualFeedbackName(student), page.getBytes(StandardCharsets.UTF_8));
      if (!submission.isFromGit()) { // then that is expected, for the whole class
        findings.add(Kind.MANUAL_FEEDBACK, describe(student));
      }
    }
  }

  private void listDoubts(ClassResults all) {
    GradeColumn column = layout.gradeColumn;
    column.doubts().forEach(doubt -> findings.add(Kind.UNCERTAIN, doubt));
    double total = all.results().stream().mapToDouble(SubmissionResult::maxPoints).max().orElse(0);
    if (column.maxPoints().isEmpty() && total > 0 && highestEarlierGrade > total + ROUNDING) {
      findings.add(
          Kind.UNCERTAIN,
          "the column had grades of up to %s, but the plan has only %s points; give the column's maximum with --points"
              .formatted(
                  PlainText.formatNumber(highestEarlierGrade, 2),
                  PlainText.formatNumber(total, 2)));
    }
    idsByDoubt.forEach((doubt, ids) ->
        findings.add(
            Kind.UNCERTAIN, Plurals.abbreviate(List.copyOf(ids), MAX_LISTED_IDS) + ": " + doubt));
  }

  /**
   * The gradebook comes from the stored results, so it includes no edit to a table or page. Without
   * checksums, which an earlier kit or a copy may lack, only a file's contents can tell.
   */
  private void listEdits(ClassResults all, TestList testList) throws IOException {
    for (Exports.Format format : Exports.Format.TABLES) {
      for (Map.Entry<Path, String> table : Exports.tables(format, all).entrySet()) {
        listIfEdited(all.resultsFolder(), table.getKey(), table::getValue);
      }
    }
    IOFunction<SubmissionResult, String> pages = ClassReport.feedback(all, testList, it -> it);
    boolean hasUncheckedPages = false;
    for (SubmissionResult result : all.results()) {
      Path row = all.folder(result);
      if (new GraderFiles(row).hasChecksums() || KitVersion.number().equals(result.kitVersion())) {
        listIfEdited(row, row.resolve(SubmissionLink.FEEDBACK_PAGE), () -> pages.apply(result));
      } else {
        hasUncheckedPages = true;
      }
    }
    if (hasUncheckedPages) {
      findings.addSummary(
          "Cannot tell whether the feedback pages that an earlier kit wrote in %s were edited; no edit is included."
              .formatted(all.resultsFolder()));
    }
  }

  private void listIfEdited(Path folder, Path file, IOSupplier<String> expected)
      throws IOException {
    if (new GraderFiles(folder).isEdited(file) && !GraderFiles.holds(file, expected.get())) {
      findings.add(Kind.UNUSED_EDIT, file.toString());
    }
  }

  private void addDoubt(StoredSubmission submission, String doubt) {
    idsByDoubt.computeIfAbsent(doubt, _ -> new LinkedHashSet<>()).add(submission.id());
  }

  private void leaveOut(Row student, String reason) {
    findings.add(Kind.NOT_FILLED_IN, describe(student) + ": " + reason);
  }

  private String describe(Row student) {
    String id = StringUtils.defaultIfEmpty(layout.id(student), "no ID");
    String name = layout.names.of(student);
    return "row %d, %s".formatted(student.number(), name.isEmpty() ? id : name + " (" + id + ")");
  }

  private void save(OutputFiles files) throws IOException {
    GradeColumn column = layout.gradeColumn;
    Map<Output, byte[]> contents = new EnumMap<>(Output.class);
    contents.put(Output.GRADES, layout.toCsv(graded));
    findings.addSummary(
        "Read %s. Filled in %s for %d of %s, %s."
            .formatted(
                layout.description(),
                Sheet.quote(layout.sheet.heading(column.index())),
                graded.size(),
                Plurals.of(layout.students.size(), "student", "students"),
                column
                    .maxPoints()
                    .map(max -> "scaled to " + column.format(max) + " points")
                    .orElse("without scaling")));
    if (upToDate > 0) {
      findings.addSummary(
          "Left out %s that the file already has."
              .formatted(Plurals.of(upToDate, "grade", "grades")));
    }
    for (String prefix : layout.authors.prefixes()) {
      findings.addSummary(
          "Matched submissions by what follows %s in their names.".formatted(Sheet.quote(prefix)));
    }
    findings.addSummary("Grades: " + files.path(Output.GRADES));
    if (!feedback.isEmpty()) {
      contents.put(Output.FEEDBACK, Archive.compress(feedback));
      findings.addSummary(
          "Feedback: %s (%s)"
              .formatted(
                  files.path(Output.FEEDBACK), Plurals.of(feedback.size(), "file", "files")));
    }
    if (!manualFeedback.isEmpty()) {
      contents.put(Output.MANUAL_FEEDBACK, Archive.compress(manualFeedback));
      findings.addSummary("Feedback to send yourself: " + files.path(Output.MANUAL_FEEDBACK));
    }
    files.write(contents);
    if (Files.isWritable(files.resultsFolder())) {
      sent.save(files.path(Output.GRADES));
    } else {
      findings.addSummary(
          "%s is read-only, so a later export will take these grades for someone's own, and leave them alone."
              .formatted(files.resultsFolder()));
    }
  }
}
