package labkit.course.results;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import labkit.UsageException;
import labkit.course.results.StoredGrades.Undecided;
import labkit.grader.ResultsFolder;
import labkit.grader.grades.Audits;
import labkit.grader.grades.DecisionFile;
import labkit.grader.grades.DecisionRecord;
import labkit.grader.grades.Facts;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.Plan;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.grades.TestList;

/**
 * Grades whose tests this kit lacks. They keep the points in each {@code result.json}, and only a
 * decision can change them. The folder stays in its format, so that its own kit can go on with it.
 *
 * @param obstacle why this kit cannot recompute them, and what to do about it
 */
record FrozenGrades(ResultsFolder folder, Plan plan, TestList testList, String obstacle)
    implements StoredGrades {

  @Override
  public ClassResults current() throws IOException {
    return ClassResults.read(folder.path());
  }

  @Override
  public ClassResults recompute(Consumer<String> problems) throws IOException {
    List<SubmissionResult> results = new ArrayList<>();
    for (String id : folder.ids()) {
      requireSamePlan(id);
      try {
        results.add(resultOf(id));
      } catch (UsageException e) {
        problems.accept(String.valueOf(e.getMessage()));
      }
    }
    for (SubmissionResult result : results) {
      folder.store(result);
      if (result.status() == Status.INCOMPLETE) {
        problems.accept(result.id() + ": this kit cannot finish the grades: " + obstacle);
      }
    }
    return current();
  }

  /** Refuses, rather than leave the instructor to believe that an edit has taken effect. */
  private void requireSamePlan(String id) throws IOException {
    Path row = folder.submissionFolder(id);
    Optional<SubmissionResult> grade =
        SubmissionResult.tryRead(row).filter(it -> it.points().isPresent() && !it.isOutdated());
    if (grade.isPresent() && !grade.get().follows(plan, row)) {
      throw new UsageException(
          "%s has changed since %s was graded, and this kit cannot recompute the grades: %s"
              .formatted(folder.planFile(), id, obstacle));
    }
  }

  private SubmissionResult resultOf(String id) throws IOException {
    Path row = folder.submissionFolder(id);
    Undecided earned = undecided(id);
    if (new Facts(row).exist()) {
      return DecisionRecord.apply(DecisionRecord.standing(row), earned.intake(), earned.result());
    }
    if (Files.notExists(row.resolve(DecisionFile.NAME))) {
      return earned.result();
    }
    return DecisionFile.read(row)
        .map(decision -> decision.applyTo(earned.intake(), earned.result()))
        .orElseGet(() ->
            earned
                .result()
                .forReview(
                    "the course staff set this grade, but " + DecisionFile.NAME + " is damaged"));
  }

  @Override
  public Undecided undecided(String id) throws IOException {
    Path row = folder.submissionFolder(id);
    IntakeFile intake = IntakeFile.read(row).orElseThrow(() -> lacks(id, IntakeFile.NAME));
    SubmissionResult stored =
        SubmissionResult.tryRead(row).orElseThrow(() -> lacks(id, SubmissionResult.NAME));
    if (!stored.isDecided() && Files.notExists(row.resolve(DecisionFile.NAME))) {
      return new Undecided(intake, stored);
    }
    return new Undecided(
        intake,
        Audits.read(row, plan.keepingTests(testList::has), testList, stored.withoutDecision(intake))
            .applyStoredVerdict()
            .forReviewIfUndecided(plan)
            .forReviewIfPointsAreMissing());
  }

  private UsageException lacks(String id, String file) {
    return new UsageException(
        "%s has no readable %s, and this kit cannot recompute the grades: %s"
            .formatted(id, file, obstacle));
  }

  @Override
  public List<DecisionFile> decisions(String id) throws IOException {
    return DecisionFile.read(folder.submissionFolder(id)).stream().toList();
  }

  @Override
  public void decide(String id, Optional<DecisionFile> decision) throws IOException {
    Path row = folder.submissionFolder(id);
    if (new Facts(row).exist()) {
      DecisionRecord.add(row, decision);
    }
    // The result goes first if it could otherwise show a decision that is gone.
    if (decision.isPresent()) {
      decision.get().write(row);
    } else {
      folder.store(undecided(id).result());
      Files.deleteIfExists(row.resolve(DecisionFile.NAME));
    }
    folder.store(resultOf(id));
  }

  @Override
  public Grades requireComputable() {
    throw new UsageException(
        "this kit cannot add to the grades in %s: %s".formatted(folder.path(), obstacle));
  }
}
