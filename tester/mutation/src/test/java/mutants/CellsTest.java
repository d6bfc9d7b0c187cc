package mutants;

import static labkit.Requirement.COMMIT;
import static labkit.Requirement.DEPOSED_SUBMIT;
import static labkit.Requirement.STABLE_LEADER;
import static labkit.cluster.requirements.Circumstance.LONG_OUTAGE;
import static labkit.cluster.requirements.Circumstance.REPLY;
import static labkit.cluster.requirements.Circumstance.RESTART;
import static labkit.cluster.requirements.Circumstance.SNAPSHOT;
import static labkit.cluster.requirements.Circumstance.STREAM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import labkit.cluster.requirements.Cell;
import org.junit.jupiter.api.Test;

class CellsTest {
  @Test
  void aCellBelongsToTheFirstPartInWhichItCanOccur() throws IOException {
    Cells cells = Cells.read();

    assertThat(cells.partOf(new Cell(STABLE_LEADER, RESTART, LONG_OUTAGE))).isEqualTo("3A");
    assertThat(cells.partOf(new Cell(STABLE_LEADER, STREAM, REPLY))).isEqualTo("3B");
    assertThat(cells.partOf(new Cell(COMMIT, RESTART, LONG_OUTAGE))).isEqualTo("3C");
    assertThat(cells.partOf(new Cell(COMMIT, RESTART, SNAPSHOT))).isEqualTo("3D");
    assertThat(cells.partOf(new Cell(DEPOSED_SUBMIT, STREAM, REPLY))).isEqualTo("4A");
    assertThat(cells.partOf(new Cell(DEPOSED_SUBMIT, STREAM, SNAPSHOT))).isEqualTo("4C");
  }

  @Test
  void anExcuseCoversEachCellThatHasAllOfItsNames() {
    Cells cells =
        Cells.parse(
            List.of(
                "3B: a leader accepts a command",
                "  COMMIT LogChecks",
                "open: no test does this",
                "  COMMIT REPLY"));

    assertThat(cells.excuseFor(new Cell(COMMIT, STREAM, REPLY))).contains(Cells.Excuse.OPEN);
    assertThat(cells.excuseFor(new Cell(COMMIT, STREAM, RESTART))).isEmpty();
  }

  @Test
  void requirementsWithOneStakeShareTheCellsOfTheFirst() {
    Cells cells =
        Cells.parse(
            List.of("3B: when", "  COMMIT A", "  RESEND B", "unmeasured: why", "  ELECTION C"));

    assertThat(cells.all()).extracting(Cell::requirement).containsOnly(COMMIT);
    assertThat(cells.checks().values()).containsExactlyInAnyOrder("A", "B", "C");
  }

  @Test
  void refusesASecondCheckForARequirement() {
    assertThatThrownBy(() -> Cells.parse(List.of("3B: when", "  COMMIT A", "  COMMIT B")))
        .hasMessageContaining("listed twice");
  }

  @Test
  void refusesAnExcuseThatCoversNothing() {
    assertThatThrownBy(() ->
            Cells.parse(
                List.of(
                    "3B: a leader accepts a command",
                    "  COMMIT LogChecks",
                    "open: why",
                    "  COMMIT REPLAY")))
        .hasMessageContaining("is no cell");
  }
}
