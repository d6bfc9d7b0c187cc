package labkit.grader;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import labkit.grader.grades.AboutFile;
import labkit.grader.grades.AssignmentFile;
import labkit.grader.grades.Audits;
import labkit.grader.grades.DecisionFile;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.Plan;
import labkit.grader.grades.RunJournal;
import labkit.grader.grades.Scorer;
import labkit.grader.grades.SeedRounds;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.grades.TestList;

/**
 * Computes results from nothing but the files in the results folder: each submission's intake (the
 * outcome of compiling it), its journal of runs, its audit (reruns in separate processes, which
 * check that its servers share no memory), and any decision by the instructor.
 */
public record ResultCalculator(Scorer scorer, SeedRounds rounds, ResultsFolder resultsFolder)
    implements StoredGrades {

  /** For a folder's own plan. Throws unless its runs were made with this kit's tests. */
  public static ResultCalculator forStoredRuns(ResultsFolder folder, TestList testList)
      throws IOException {
    folder.requireCurrentTests("");
    ResultsFolder.Metadata stored = folder.readMetadata();
    Plan plan = folder.readPlan(testList);
    return new ResultCalculator(
        new Scorer(plan, testList, stored.kitHash(), stored.keyHash(), stored.kitVersion()),
        AssignmentFile.read(folder.path()).rounds(),
        folder);
  }

  @Override
  public Plan plan() {
    return scorer.plan();
  }

  @Override
  public SubmissionResult earned(IntakeFile intake) throws IOException {
    return audits(intake).apply().forReviewIfUndecided(plan());
  }

  public SubmissionResult compute(IntakeFile intake) throws IOException {
    return DecisionFile.apply(resultsFolder.submissionFolder(intake.id()), intake, earned(intake));
  }

  Audits audits(IntakeFile intake) throws IOException {
    Path folder = resultsFolder.submissionFolder(intake.id());
    return Audits.read(folder, scorer.plan(), scorer.testList(), scoreWithoutAudit(intake));
  }

  private SubmissionResult scoreWithoutAudit(IntakeFile intake) throws IOException {
    RunJournal runs =
        intake.isRunnable() ? journal(intake.id(), intake.submissionHash()) : new RunJournal();
    return scorerFor(intake.submissionHash()).score(intake, runs);
  }

  /** The scorer for the round of seeds that a submission gets. */
  Scorer scorerFor(String submissionHash) {
    String keyHash = SeedRounds.keyHashOf(scorer.keyHash(), rounds.roundOf(submissionHash));
    return new Scorer(
        scorer.plan(), scorer.testList(), scorer.kitHash(), keyHash, scorer.kitVersion());
  }

  /**
   * Reads the runs that count: those with the same files, run settings, kit and seed key (the
   * secret from which the seeds are derived).
   */
  public RunJournal journal(String id, String submissionHash) throws IOException {
    return RunJournal.read(
        resultsFolder.submissionFolder(id),
        scorerFor(submissionHash).gradingIdentity(submissionHash),
        scorer.plan().isolation());
  }

  /**
   * Flags any of these grades that were computed with a different plan. Those grades remain in
   * effect until the runs for the current plan have finished.
   */
  @Override
  public void adoptPlan(Collection<String> ids) throws IOException {
    for (String id : ids) {
      if (hasOutdatedGrade(id)) {
        resultsFolder.store(storedGrade(id).orElseThrow().asOutdated());
      }
    }
  }

  /**
   * Writes a result. If runs are missing because the plan has changed or the journal is corrupt,
   * any existing grade for the same files, kit and seed key is kept instead.
   *
   * @return messages about corrupt journal lines, if the result is incomplete
   */
  @Override
  public List<String> write(SubmissionResult result) throws IOException {
    String id = result.id();
    recordWaivedTests(id);
    if (result.status() != Status.INCOMPLETE) {
      resultsFolder.store(result);
      return List.of();
    }
    List<String> problems = new ArrayList<>(journal(id, result.submissionHash()).corruptLines());
    Optional<SubmissionResult> grade =
        storedGrade(id).filter(before -> hasSameInputs(before, result) && !before.isDecided());
    if (grade.isPresent() && !problems.isEmpty()) {
      problems.add("keeping the previous grade; regrade this submission to repeat the lost runs");
    } else if (grade.isEmpty() || !grade.get().isOutdated()) {
      resultsFolder.store(result);
    }
    return problems;
  }

  public boolean hasOutdatedGrade(String id) throws IOException {
    return storedGrade(id).filter(it -> !it.plan().hash().equals(scorer.plan().hash())).isPresent();
  }

  /** The stored result; empty unless it is readable and has the status GRADED. */
  private Optional<SubmissionResult> storedGrade(String id) throws IOException {
    return SubmissionResult.tryRead(resultsFolder.submissionFolder(id))
        .filter(before -> before.status() == Status.GRADED);
  }

  private static boolean hasSameInputs(SubmissionResult one, SubmissionResult other) {
    return one.submissionHash().equals(other.submissionHash())
        && one.kitHash().equals(other.kitHash())
        && one.keyHash().equals(other.keyHash());
  }

  /** Records in about.json the tests that the plan waives for this submission. */
  private void recordWaivedTests(String id) throws IOException {
    Path folder = resultsFolder.submissionFolder(id);
    Optional<AboutFile> before = AboutFile.read(folder);
    Optional<AboutFile> updated =
        before.map(about -> about.withWaivedTests(scorer.plan().waivedTests(id)));
    if (!updated.equals(before)) {
      updated.orElseThrow().write(folder);
    }
  }
}
