package labkit.grader;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import labkit.grader.marks.AboutFile;
import labkit.grader.marks.AuditFile;
import labkit.grader.marks.IntakeFile;
import labkit.grader.marks.JsonFile.BrokenFileException;
import labkit.grader.marks.Marks;
import labkit.grader.marks.Plan.AuditChoice;
import labkit.grader.marks.RunJournal;
import labkit.grader.marks.SubmissionResult;
import labkit.grader.marks.SubmissionResult.Status;

/** Computes results from the files in the folder of a grading. */
record ComputedResults(Marks marks, OutFolder out) {

  SubmissionResult of(IntakeFile intake) throws IOException {
    SubmissionResult result = withoutAudit(intake);
    return hasAudits()
        ? Audits.withUnaudited(
            audits().audited(result, audit(result)), marks.plan().labs(marks.testList()))
        : result;
  }

  /** Computes and writes all results. Returns the exit status. */
  int merge() throws IOException {
    List<String> ids = out.ids();
    Summary summary = new Summary();
    summary.expect(ids.size());
    // All are computed before any is written: a journal may have what this kit does not know.
    List<SubmissionResult> all = new ArrayList<>();
    for (String id : ids) {
      Optional<IntakeFile> intake = IntakeFile.read(out.folder(id));
      if (intake.isPresent()) {
        all.add(of(intake.get()));
      } else {
        System.err.println(id + ": intake.json is corrupt; regrade this submission");
      }
    }
    keepEarlierMarks(ids);
    for (SubmissionResult result : all) {
      for (String problem : write(result)) {
        System.err.println(result.id() + ": " + problem);
      }
      summary.add(result);
      System.out.println(Summary.lineOf(result));
    }
    out.writeManifest();
    out.writeReports();
    System.out.println(summary.line());
    return summary.status();
  }

  private Audits audits() {
    return new Audits(marks.plan().raft());
  }

  private boolean hasAudits() {
    return marks.plan().audit() != AuditChoice.NONE;
  }

  private SubmissionResult withoutAudit(IntakeFile intake) throws IOException {
    return marks.of(
        intake, intake.isRun() ? journal(intake.id(), intake.submission()) : new RunJournal());
  }

  private RunJournal journal(String id, String submission) throws IOException {
    return RunJournal.read(out.folder(id), marks.identity(submission), marks.plan().isolation());
  }

  List<String> missingAudits(IntakeFile intake) throws IOException {
    if (!hasAudits()) {
      return List.of();
    }
    SubmissionResult result = withoutAudit(intake);
    return audits().missing(result, audit(result));
  }

  AuditFile audit(SubmissionResult result) throws IOException {
    return AuditFile.of(out.folder(result.id()), result, marks.plan().isolation());
  }

  /**
   * Says in the marks of these submissions that they are those of an earlier plan, unless they are
   * of this one. They stay until the runs for this plan are made.
   */
  void keepEarlierMarks(Collection<String> ids) throws IOException {
    for (String id : ids) {
      Optional<SubmissionResult> mark = mark(id);
      if (mark.isPresent() && !mark.get().plan().hash().equals(marks.plan().hash())) {
        mark.get().ofEarlierPlan().write(out.folder(id));
      }
    }
  }

  /**
   * Writes a result. If runs are missing because the plan is new or lines of the journal are
   * damaged, a mark of the same files, kit and key is kept.
   *
   * @return sentences about the damaged lines; none if no run is missing
   */
  List<String> write(SubmissionResult result) throws IOException {
    String id = result.id();
    noteUncounted(id);
    if (result.status() != Status.INCOMPLETE) {
      result.write(out.folder(id));
      return List.of();
    }
    List<String> damage = new ArrayList<>(journal(id, result.submission()).damage());
    Optional<SubmissionResult> mark = mark(id).filter(before -> isOfSameFiles(before, result));
    if (mark.isPresent() && !damage.isEmpty()) {
      damage.add("keeping the previous grade; regrade this submission to repeat the lost runs");
    } else if (mark.isEmpty() || !mark.get().isOfEarlierPlan()) {
      result.write(out.folder(id));
    }
    return damage;
  }

  /** The mark that a submission has already. */
  private Optional<SubmissionResult> mark(String id) throws IOException {
    try {
      return Optional.of(SubmissionResult.read(out.folder(id)))
          .filter(before -> before.status() == Status.GRADED);
    } catch (BrokenFileException _) {
      return Optional.empty();
    }
  }

  private static boolean isOfSameFiles(SubmissionResult one, SubmissionResult other) {
    return one.submission().equals(other.submission())
        && one.kit().equals(other.kit())
        && one.keyHash().equals(other.keyHash());
  }

  /** Lists the tests that do not count for a submission beside what else it is allowed. */
  private void noteUncounted(String id) throws IOException {
    Optional<AboutFile> before = AboutFile.read(out.folder(id));
    Optional<AboutFile> now = before.map(about -> about.withUncounted(marks.plan().uncounted(id)));
    if (!now.equals(before)) {
      now.orElseThrow().write(out.folder(id));
    }
  }
}
