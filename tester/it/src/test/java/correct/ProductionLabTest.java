package correct;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import labkit.MoreOf;
import mutants.Catalog;
import mutants.LabSweep;
import mutants.LabSweep.Seeds;
import mutants.PartialSolutions;
import mutants.PatchedSolution;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lab 6 gives credit for exactly the parts that a solution implements. */
@Tag("long")
class ProductionLabTest {

  private static final List<String> LAB = List.of("production");

  @Test
  @MoreOf("loggedReadsPassNoTestOf6A")
  void part6AAlonePassesItsOwnTestsAndNoOthers() {
    LabSweep sweep =
        LabSweep.run(PartialSolutions.implementedThrough("6A"), LAB, _ -> true, Seeds.through(1));
    assertThat(sweep.failed()).noneMatch(failed -> failed.test().endsWith("6A"));
    assertThat(sweep.runs() - sweep.failed().size()).as("the number of 6A tests").isEqualTo(7);
  }

  @Test
  void loggedReadsPassNoTestOf6A() {
    LabSweep sweep =
        LabSweep.run(
            Catalog.mutant("reads-are-logged"), LAB, test -> test.endsWith("6A"), Seeds.through(1));
    assertThat(sweep.failed()).isNotEmpty().hasSize(sweep.runs());
  }

  // Seeds 3 and 6 make the follower take longer than a heartbeat interval to handle one batch.
  @Test
  @MoreOf("loggedReadsPassNoTestOf6A")
  void theSolutionDoesNotFloodASlowFollower() {
    PatchedSolution solution = PartialSolutions.implementedThrough("6C");
    LabSweep sweep =
        LabSweep.run(solution, List.of("torture"), "TestTortureLag3B"::equals, Seeds.through(6));
    assertThat(sweep.runs()).isEqualTo(6);
    assertThat(sweep.failed()).isEmpty();
  }

  @Test
  @MoreOf("loggedReadsPassNoTestOf6A")
  void theSolutionAlsoPassesLabs3And4() {
    PatchedSolution solution = PartialSolutions.implementedThrough("6C");
    LabSweep sweep =
        LabSweep.run(
            solution, List.of("raft1", "rsm1", "kvraft1", "torture4"), _ -> true, Seeds.oneOf(2));
    assertThat(sweep.runs()).isGreaterThan(100);
    assertThat(sweep.failed()).isEmpty();
  }
}
