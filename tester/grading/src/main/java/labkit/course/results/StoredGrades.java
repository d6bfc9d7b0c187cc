package labkit.course.results;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import labkit.UsageException;
import labkit.grader.ResultsFolder;
import labkit.grader.grades.DecisionFile;
import labkit.grader.grades.Facts;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.KitRecord;
import labkit.grader.grades.Plan;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.TestList;
import labkit.grader.grades.TestVersion;

/** The grades in a results folder. Use them with the folder's lock. */
public sealed interface StoredGrades permits Grades, FrozenGrades {

  /**
   * The grades are computed from their facts only if this kit has the tests that made the runs.
   *
   * @param keyHash identifies the assignment's key, if that is at hand
   */
  static StoredGrades open(
      ResultsFolder folder, Plan plan, TestList testList, Optional<String> keyHash)
      throws IOException {
    TestVersion version = folder.readMetadata().testVersion();
    folder.requireRowsFrom(version);
    Optional<KitRecord> kit = KitRecord.find(folder.path(), plan, keyHash);
    Optional<String> obstacle =
        version.isCurrent()
            ? plan.tests().flatMap(it -> testList.problemWithName(it.name()).stream()).findFirst()
            : Optional.of("they come from %s, so %s".formatted(version, version.howToGet()));
    if (obstacle.isEmpty() && kit.isPresent()) {
      return new Grades(folder, plan, testList, kit.get());
    }
    return new FrozenGrades(
        folder,
        plan,
        testList,
        obstacle.orElse("the folder %s is missing, so restore it".formatted(Facts.FOLDER)));
  }

  ResultsFolder folder();

  Plan plan();

  TestList testList();

  /** Everyone's grade as it is now. */
  ClassResults current() throws IOException;

  /**
   * The same, without relying on any earlier computation. Passes on anything that the instructor
   * should know about a row.
   */
  ClassResults recompute(Consumer<String> problems) throws IOException;

  /** A submission, and what it has earned before any decision. */
  record Undecided(IntakeFile intake, SubmissionResult result) {}

  /** Throws a {@link UsageException} if this kit cannot tell. */
  Undecided undecided(String id) throws IOException;

  /** The decisions that a new one would replace. */
  List<DecisionFile> decisions(String id) throws IOException;

  /** Sets a submission's grade, or withdraws the decision. */
  void decide(String id, Optional<DecisionFile> decision) throws IOException;

  /** Throws unless this kit can add to these grades. */
  Grades requireComputable();
}
