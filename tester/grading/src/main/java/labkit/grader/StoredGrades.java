package labkit.grader;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import labkit.UsageException;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.Plan;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.TestList;
import labkit.grader.grades.TestVersion;

/** The grades in a results folder, for the commands that update them without running a test. */
public sealed interface StoredGrades permits ResultCalculator, FrozenGrades {

  /** The grades are recomputed from their runs only if this kit has the tests that made those. */
  static StoredGrades open(ResultsFolder folder, TestList testList) throws IOException {
    TestVersion version = folder.readMetadata().testVersion();
    Plan plan = PlanFile.readUnchecked(folder.planFile());
    Optional<String> obstacle =
        version.isCurrent()
            ? plan.tests().flatMap(it -> testList.problemWithName(it.name()).stream()).findFirst()
            : Optional.of("they come from %s, so %s".formatted(version, version.howToGet()));
    if (obstacle.isEmpty()) {
      return ResultCalculator.forStoredRuns(folder, testList);
    }
    folder.requireRowsFrom(version);
    return new FrozenGrades(folder, plan, testList, obstacle.get());
  }

  Plan plan();

  /**
   * What the tests and the audit gave a submission, before any decision by the instructor.
   *
   * @throws UnavailableException if this kit cannot tell
   */
  SubmissionResult earned(IntakeFile intake) throws IOException;

  /** Prepares these rows for a plan that may have been edited since they were graded. */
  void adoptPlan(Collection<String> ids) throws IOException;

  /** Stores a result, and returns any messages for the instructor about it. */
  List<String> write(SubmissionResult result) throws IOException;

  /** The message names the submission, and says what to do. */
  final class UnavailableException extends UsageException {
    UnavailableException(String message) {
      super(message);
    }
  }
}
