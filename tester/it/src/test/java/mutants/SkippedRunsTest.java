package mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import labkit.TestName;
import labkit.verdict.TaskResult;
import labkit.verdict.TaskResult.Kind;
import mutants.LabSweep.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Only a legal design makes a test skip itself. This is a sample: {@code make correct-variants} and
 * {@code make mutants} count the skipped runs of every variant and mutant.
 */
class SkippedRunsTest {

  private static final String TERMS = "TestContractTerms3A";
  private static final String BELOW_SNAPSHOT = "TestScriptBelowSnapshot3D";

  @Test
  void aTestThatSkipsEverySeedMustBeListedForItsSolution() {
    SkipCounts counts = new SkipCounts();
    counts.add(TERMS, Kind.SKIPPED);
    counts.add(BELOW_SNAPSHOT, Kind.SKIPPED);
    counts.add(BELOW_SNAPSHOT, Kind.PASSED);

    assertThat(counts.total()).isEqualTo(2);
    assertThat(counts.describe()).isEqualTo(TERMS + " 1 of 1, " + BELOW_SNAPSHOT + " 1 of 2");
    assertThat(counts.unexpectedFor("pre-vote")).isEmpty();
    assertThat(counts.unexpectedFor("half-commits")).containsExactly(TERMS);
  }

  @Test
  void aVariantGetsTheNextSeedOnlyAfterASkip() {
    Seeds seeds = new Seeds(List.of(2, 3, 1), /* verdicts= */ 1);

    assertThat(seeds.run(_ -> result(Kind.PASSED))).containsOnlyKeys(2);
    assertThat(seeds.run(seed -> result(seed == 2 ? Kind.SKIPPED : Kind.PASSED)))
        .containsOnlyKeys(2, 3);
    assertThat(seeds.run(_ -> result(Kind.SKIPPED))).containsOnlyKeys(2, 3, 1);
  }

  private static TaskResult result(Kind kind) {
    return TaskResult.of(1, kind, null, null, 0);
  }

  @Test
  @Tag("long")
  void aVariantSkipsOnlyWhatItsDesignPrevents() {
    LabSweep sweep =
        LabSweep.run(
            PatchedSolution.named("pre-vote", Catalog.variants()),
            List.of("raft1"),
            test -> TestName.of(test).isScript() || test.equals(TERMS),
            Seeds.through(1));

    assertThat(sweep.failed()).isEmpty();
    assertThat(sweep.skips().total()).isPositive();
    assertThat(sweep.unexpectedSkips()).isEmpty();
  }

  @Test
  @Tag("long")
  void aMutantWhoseMajorityIsStuckFailsInsteadOfSkipping() {
    Optional<Path> classes = Optional.of(Catalog.mutant("own-snapshot-refuses-for-ever").compile());

    try (SimulationWorker worker = new SimulationWorker(classes, "raft.ScriptTest")) {
      assertThat(worker.run(BELOW_SNAPSHOT, 1).requireFailure().reason())
          .contains("although S0 and S2 are a connected majority");
    }
  }
}
