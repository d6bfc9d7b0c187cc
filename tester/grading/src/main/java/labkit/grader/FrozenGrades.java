package labkit.grader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import labkit.UsageException;
import labkit.grader.grades.Audits;
import labkit.grader.grades.DecisionFile;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.Plan;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.grades.TestList;

/**
 * Grades whose tests this kit lacks. They keep the points in each {@code result.json}, and only a
 * decision can change them.
 *
 * @param obstacle why this kit cannot recompute them, and what to do about it
 */
record FrozenGrades(ResultsFolder folder, Plan plan, TestList testList, String obstacle)
    implements StoredGrades {

  @Override
  public SubmissionResult earned(IntakeFile intake) throws IOException {
    Path row = folder.submissionFolder(intake.id());
    SubmissionResult stored =
        SubmissionResult.tryRead(row)
            .orElseThrow(() ->
                new UnavailableException(
                    "%s has no readable %s, and this kit cannot recompute the grades: %s"
                        .formatted(intake.id(), SubmissionResult.NAME, obstacle)));
    if (!stored.isDecided() && Files.notExists(row.resolve(DecisionFile.NAME))) {
      return stored;
    }
    return Audits.read(
            row, plan.keepingTests(testList::has), testList, stored.withoutDecision(intake))
        .applyStoredVerdict()
        .forReviewIfUndecided(plan);
  }

  /** Refuses, rather than leave the instructor to believe that an edit has taken effect. */
  @Override
  public void adoptPlan(Collection<String> ids) throws IOException {
    for (String id : ids) {
      if (wasGradedDifferently(id)) {
        throw new UsageException(
            "%s has changed since %s was graded, and this kit cannot recompute the grades: %s"
                .formatted(folder.planFile(), id, obstacle));
      }
    }
  }

  private boolean wasGradedDifferently(String id) throws IOException {
    Path row = folder.submissionFolder(id);
    Optional<SubmissionResult> grade =
        SubmissionResult.tryRead(row).filter(it -> it.points().isPresent() && !it.isOutdated());
    return grade.isPresent() && !grade.get().follows(plan, row);
  }

  @Override
  public List<String> write(SubmissionResult result) throws IOException {
    folder.store(result);
    return result.status() == Status.INCOMPLETE
        ? List.of("this kit cannot finish the grades: " + obstacle)
        : List.of();
  }
}
