package labkit.grader;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import labkit.KitVersion;
import labkit.Lab;
import labkit.engine.Pool;
import labkit.engine.Runner;
import labkit.grader.compilation.KitClasses;
import labkit.grader.grades.KitRecord;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.Scorer;
import labkit.grader.grades.StoredRun.GradingIdentity;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.grader.grades.TestList;
import labkit.sandbox.Isolation;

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
    RunRules rules,
    ResultsFolder resultsFolder,
    GradingMachine machine) {

  public GradingSettings {
    kit = kit.adaptedBy(plan.adaptations());
  }

  /** For a class. */
  public GradingSettings(
      Plan plan,
      TestList testList,
      KitClasses kit,
      SeedKey seedKey,
      Isolation isolation,
      ResultsFolder resultsFolder,
      GradingMachine machine) {
    this(
        plan,
        testList,
        kit,
        seedKey,
        RunRules.forClass(plan.limits(), machine, isolation),
        resultsFolder,
        machine);
  }

  public Isolation isolation() {
    return rules.isolation();
  }

  public Scorer scorer() {
    return scorer(plan);
  }

  /** For a plan that has only some of this one's tests. */
  Scorer scorer(Plan subset) {
    return new Scorer(subset, testList, kit.hash(), seedKey.hash(), KitVersion.number());
  }

  /** For a class. */
  public ResultCalculator calculator() throws IOException {
    KitRecord record = kit.describe(plan, seedKey.hash());
    return new ResultCalculator(plan, testList, record, seedKey.rounds(), resultsFolder);
  }

  public GradingSettings withResults(ResultsFolder other) {
    return new GradingSettings(plan, testList, kit, seedKey, rules, other, machine);
  }

  public GradingSettings withKey(SeedKey key) {
    return new GradingSettings(plan, testList, kit, key, rules, resultsFolder, machine);
  }

  /** The settings with the seeds that one submission gets. */
  GradingSettings forSubmission(String submissionHash) {
    return withKey(seedKey.forSubmission(submissionHash));
  }

  public GradingSettings within(Optional<TimeLimit> limit) {
    RunRules limited = limit.map(rules::within).orElse(rules);
    return new GradingSettings(plan, testList, kit, seedKey, limited, resultsFolder, machine);
  }

  public Pool newPool(Consumer<Exception> onError) {
    return new Pool(rules.memory(), this::newRunner, onError);
  }

  /** It throws instead of returning any run during which the kit's files have changed. */
  public Runner newRunner() {
    Runner runner =
        new Runner(machine, rules.memory(), isolation())
            .guardedBy(kit.snapshot()::requireUnchanged);
    return kit.hasReference() ? runner.controlledBy(kit.referenceClassPath()) : runner;
  }

  public GradedRequest request(String classPath, GradingIdentity identity, RunKey key, long seed) {
    return rules.request(classPath, identity, lab(key.test()), key, seed);
  }

  public Auditor auditor(Runner runner) {
    // A handout has no reference solution to link the tests against, but its code is the user's
    // own.
    boolean usesOwnCode = !kit.hasReference() && isolation() == Isolation.NONE;
    return new Auditor(
        machine, runner, audited -> usesOwnCode ? audited : kit.referenceClassPath());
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
