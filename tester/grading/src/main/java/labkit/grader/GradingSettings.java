package labkit.grader;

import java.util.List;
import java.util.Map;
import java.util.Set;
import labkit.KitVersion;
import labkit.Lab;
import labkit.grader.compilation.KitClasses;
import labkit.grader.grades.Isolation;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.Scorer;
import labkit.grader.grades.TestList;

/**
 * The settings shared by all submissions in a grading run.
 *
 * @param kit the kit's classes and the labs' compiled tests
 * @param seedKey the secret from which the seeds are derived
 */
public record GradingSettings(
    Plan plan,
    TestList testList,
    KitClasses kit,
    SeedKey seedKey,
    Isolation isolation,
    ResultsFolder resultsFolder,
    Machine machine) {

  public GradingSettings {
    kit = kit.adaptedBy(plan.adaptations());
  }

  public Scorer scorer() {
    return scorer(plan);
  }

  /** For a plan that has only some of this one's tests. */
  Scorer scorer(Plan subset) {
    return new Scorer(subset, testList, kit.hash(), seedKey.hash(), KitVersion.number());
  }

  public ResultCalculator calculator() {
    return new ResultCalculator(scorer(), seedKey.rounds(), resultsFolder);
  }

  public GradingSettings withResults(ResultsFolder other) {
    return new GradingSettings(plan, testList, kit, seedKey, isolation, other, machine);
  }

  /** The settings with the seeds that one submission gets. */
  GradingSettings forSubmission(String submissionHash) {
    SeedKey key = seedKey.forSubmission(submissionHash);
    return new GradingSettings(plan, testList, kit, key, isolation, resultsFolder, machine);
  }

  public SubmissionRunner newRunner() {
    return newRunner(kit.referenceClassPath()).controlledBy(kit.referenceClassPath());
  }

  public SubmissionRunner newRunner(String referenceClassPath) {
    return new SubmissionRunner(
            machine, MemoryBudget.of(plan.limits()), isolation, referenceClassPath)
        .dependingOn(kit.snapshot());
  }

  public Lab lab(String test) {
    return testList.lab(test);
  }

  public List<Lab> labs() {
    return plan.labs(testList);
  }

  /** The submission's class path with each Raft (its own or the kit's); empty if not compiled. */
  public Map<RaftImplementation, String> classPaths(String submissionId) {
    return kit.classPaths(resultsFolder.submissionFolder(submissionId), rafts());
  }

  public Set<RaftImplementation> rafts() {
    return plan.rafts(testList);
  }

  public long maxRunsPerSubmission() {
    return plan.tests()
        .mapToLong(test -> (long) test.seeds() * plan.rafts(lab(test.name())).size())
        .sum();
  }
}
