package labkit.course;

import static java.nio.charset.StandardCharsets.UTF_8;
import static labkit.ProjectLayout.CURRENT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import labkit.Lab;
import labkit.course.intake.Batch;
import labkit.course.intake.BatchReader;
import labkit.course.intake.Reading;
import labkit.course.intake.RowReader;
import labkit.course.results.Grades;
import labkit.grader.ResultsFolder;
import labkit.grader.grades.AboutFile;
import labkit.grader.grades.DefaultPlan;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.KitRecord;
import labkit.grader.grades.Plan;
import labkit.grader.grades.RosterFile;
import labkit.grader.grades.Samples;
import labkit.grader.grades.StudentsFile;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.grades.TestList;
import labkit.grader.submissions.Submission;
import labkit.grader.submissions.TestArchives;

/**
 * Grades batches as {@code run} does, except that no tests are run: a submission states its own
 * points in a comment.
 */
final class Gradebook {

  /** Stands for the points of a row that needs review. */
  static final int IN_REVIEW = 99;

  private static final String KIT = "kit";

  private final ResultsFolder out;
  private final TestList testList;
  private Plan plan;

  Gradebook(Path folder, TestList testList) {
    out = new ResultsFolder(folder);
    this.testList = testList;
    plan = DefaultPlan.of(testList, List.of("3A"), 1).withName("lab4");
  }

  void allow(Map<String, List<String>> waivers) {
    plan = Samples.allowing(plan, waivers);
  }

  void usePart(String part) {
    plan = DefaultPlan.of(testList, List.of(part), 1);
  }

  void useSeeds(int seeds) {
    plan = plan.withSeeds(seeds);
  }

  static byte[] solutionWorth(int points) {
    return TestArchives.bytes("package raft; class Raft {} // " + points);
  }

  /** Grades a folder or zip, and returns the notes about other batches and similar rows. */
  List<String> grade(Path source) throws IOException {
    return grade(source, /* replacesEarlier= */ false);
  }

  List<String> grade(Path source, boolean replacesEarlier) throws IOException {
    try (Batch batch = new Batch(CURRENT, source)) {
      return grade(new BatchReader(batch, out), replacesEarlier);
    }
  }

  private List<String> grade(BatchReader batch, boolean replacesEarlier) throws IOException {
    RosterFile.enroll(out.path(), batch.owners());
    out.storePlan(plan);
    out.writeMetadata(new ResultsFolder.Metadata(KIT, "key"));
    for (String id : batch.rows()) {
      batch.deliver(id, plan, testList, replacesEarlier);
    }
    List<String> printed = new ArrayList<>();
    for (String id : batch.rows()) {
      Reading reading = new RowReader(out, plan, testList).read(id).orElseThrow();
      reading.messages().forEach(message -> printed.add(id + ": " + message));
      printed.addAll(updateRow(id));
      store(id, reading.submission());
    }
    printed.addAll(new IdentityNotes(out).possibleDuplicates(batch.rows()));
    return printed;
  }

  /** Returns what the grader logs when it sees the row's new upload. */
  private List<String> updateRow(String id) throws IOException {
    Path log = Files.writeString(out.path().resolve("grading.log"), "");
    KitRecord kit = new KitRecord(plan.name(), "key", KIT, "", "", Map.of(), Map.of());
    new Grades(out, plan, testList, kit).update(id);
    return Files.readAllLines(log);
  }

  static List<Submission> read(Path source) throws IOException {
    return Batch.readAll(CURRENT, source, Lab.all(CURRENT));
  }

  /** Writes the files of one row. This does not record whose row it is. */
  void store(String row, Submission submission) throws IOException {
    Path folder = out.submissionFolder(row);
    TestArchives.put(folder, "src", submission.files());
    new StudentsFile(submission.students()).write(folder);
    new AboutFile(row, submission.name(), List.of(), submission.notes()).write(folder);
    String source = submission.origin().toString();
    new IntakeFile(row, source, submission.hash(), KIT, Status.GRADED, List.of(), null)
        .write(folder);
    Samples.graded(row, submission.hash(), KIT, plan, pointsOf(submission)).write(folder);
  }

  static int pointsOf(Submission submission) {
    if (submission.needsReview()) {
      return IN_REVIEW;
    }
    if (submission.isRefused()) {
      return 0;
    }
    String code =
        new String(Objects.requireNonNull(submission.files().get("raft/Raft.java")), UTF_8);
    return Integer.parseInt(code.substring(code.lastIndexOf(' ') + 1));
  }

  /** The points in each row of the tables. */
  Map<String, Integer> points() throws IOException {
    Map<String, Integer> points = new TreeMap<>();
    for (String id : out.ids()) {
      points.put(id, (int) SubmissionResult.read(out.submissionFolder(id)).points().orElseThrow());
    }
    return points;
  }
}
