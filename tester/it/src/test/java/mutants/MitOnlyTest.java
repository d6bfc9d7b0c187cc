package mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.Requirement;
import labkit.Sampled;
import labkit.engine.Machine;
import labkit.engine.Runner;
import labkit.grader.grades.DefaultPlan;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.TestList;
import labkit.verdict.TaskResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Under {@code --mit-only}, violating a requirement with a dagger costs no points. */
class MitOnlyTest {

  private static final Path SOLUTIONS = Path.of("tester/it/src/test/resources/daggers.txt");

  /**
   * A requirement with a dagger, and a solution that violates it.
   *
   * @param requirement a constant's name, or the assignment's words if it has no constant
   * @param solution its title in daggers.txt or in the catalog; empty for the one in limits.txt
   */
  record Dagger(String requirement, String solution) {

    static Dagger of(Requirement requirement, String solution) {
      return new Dagger(requirement.name(), solution);
    }
  }

  static final List<Dagger> DAGGERS =
      List.of(
          Dagger.of(Requirement.FOLLOWER_PROGRESS, "late-start-on-a-long-backlog"),
          Dagger.of(Requirement.START_RETURNS, ""),
          Dagger.of(Requirement.SILENCE_AFTER_KILL, ""),
          Dagger.of(Requirement.RAFT_KILL, "slow-raft-kill"),
          new Dagger("may be called again", "killed-once-only"),
          Dagger.of(Requirement.ANY_CLUSTER_SIZE, "half-of-four"),
          Dagger.of(Requirement.PROMPT_SEND, ""),
          Dagger.of(Requirement.RESEND, "heartbeats-empty-while-a-call-is-pending"),
          Dagger.of(Requirement.ANY_COMMAND_SIZE, "oversized-command-is-never-sent"),
          Dagger.of(Requirement.FOLLOWER_SUBMIT, "slow-first-refusal"),
          Dagger.of(Requirement.SUBMIT_RETURNS, "slow-first-result"),
          Dagger.of(Requirement.REPLICAS_EXECUTE, ""),
          Dagger.of(Requirement.REPLICAS_CATCH_UP, ""),
          Dagger.of(Requirement.KILLED_SUBMIT, "no-shutdown-code"),
          Dagger.of(Requirement.CLERK_RETURNS, ""),
          Dagger.of(Requirement.COVERED_SUBMIT, "waiter-lost-in-snapshot"),
          Dagger.of(Requirement.RESULT_KEPT, "overtaken-submit-gives-up"),
          new Dagger("kill returns within 2 s", "slow-rsm-kill"),
          new Dagger("a later submit returns WrongLeader too", "submit-after-kill-throws"),
          new Dagger("may restart a server with a different limit", "limit-kept-across-restarts"),
          new Dagger("do not wait for a quiet moment", "snapshot-only-when-idle"),
          new Dagger("a value that is far larger", "large-values-not-in-snapshots"),
          new Dagger("a snapshot of an empty store", "empty-store-as-one-line"),
          Dagger.of(Requirement.CALL_RETURNS, "quick-change-returns-late"),
          Dagger.of(Requirement.PATIENCE, "get-gives-up-on-a-frozen-shard"),
          Dagger.of(Requirement.GROUP_REUSE, "groups-known-by-number"),
          Dagger.of(Requirement.SUPERSEDED_CONTROLLER, "controller-misses-being-overtaken-twice"));

  @Test
  void everyRequirementThatWeAddedHasASolutionWhosePatchesApply() {
    assertThat(DAGGERS)
        .extracting(Dagger::requirement)
        .containsAll(
            Stream.of(Requirement.values())
                .filter(it -> it.origin() == Requirement.Origin.KIT)
                .map(Requirement::name)
                .toList());
    assertThat(DAGGERS).allSatisfy(it -> assertThat(solutionFor(it).sources()).isNotEmpty());
  }

  @ParameterizedTest
  @FieldSource("DAGGERS")
  @Sampled("slow-rsm-kill")
  void onlyAnExtraTestObjects(Dagger dagger) throws IOException {
    PatchedSolution solution = solutionFor(dagger);
    Detector detector = solution.detector();
    TestList tests = TestList.read(ProjectLayout.CURRENT);
    Plan plan =
        DefaultPlan.keepingMitTests(DefaultPlan.of(tests, List.of(detector.lab().part())), tests);
    List<String> mitTests =
        plan.tests()
            .map(PlannedTest::name)
            .filter(it -> tests.lab(it).testPackage().equals(detector.lab().testPackage()))
            .toList();
    Lab lab = tests.lab(mitTests.getFirst());

    Optional<Path> classes = Optional.of(solution.compile());
    // The extra test is often in the same class, and then gets the same worker.
    try (Runner runner = Runner.alone(Machine.LOCAL)) {
      SimulationWorker worker = new SimulationWorker(runner, classes, lab.testClass());
      List<String> failures = new ArrayList<>();
      for (String test : mitTests) {
        TaskResult result = worker.run(test, 1);
        if (result.isFailure()) {
          failures.add(test + ": " + result.requireFailure().reason());
        }
      }
      TaskResult extra =
          new SimulationWorker(runner, classes, detector.lab().testClassOf(detector.test()))
              .run(detector.test(), detector.seed());

      assertThat(failures).isEmpty();
      assertThat(LimitsTest.complaints(extra)).isNotEmpty();
    }
  }

  private static PatchedSolution solutionFor(Dagger dagger) throws IOException {
    if (dagger.solution.isEmpty()) {
      Requirement limit = Requirement.valueOf(dagger.requirement);
      return LimitsTest.using(LimitsTest.Limit.of(limit), LimitsTest.OUTSIDE);
    }
    return CatalogFile.read(SOLUTIONS, List.of()).stream()
        .filter(it -> it.title().equals(dagger.solution))
        .findFirst()
        .map(it -> LimitsTest.fillIn(it, 0))
        .orElseGet(() -> Catalog.mutant(dagger.solution));
  }
}
