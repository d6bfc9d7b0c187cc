package mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import labkit.GoldenFile;
import labkit.cluster.requirements.Cell;
import labkit.engine.Machine;
import labkit.engine.Runner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No change to the tests empties a cell of {@code make circumstances}. */
@Tag("long")
@Tag("golden")
class CircumstancesTest {
  /** The runs that were enough last time. If the list is outdated, this test only takes longer. */
  private static final Path SHORTCUT = Path.of("tester/it/src/test/golden/circumstance-runs.txt");

  @Test
  void theReferenceReachesEveryCellThatHasNoExcuse() throws IOException {
    Cells cells = Cells.read();
    List<String> shortcut = Files.readAllLines(SHORTCUT);
    List<CellSearch.Run> runs = new ArrayList<>(CellSearch.gradedRuns(cells, _ -> true, 1));
    // Each test class needs a JVM of its own, so the runs of one stay together.
    runs.sort(
        Comparator.comparing(
            run -> shortcut.contains(run.toString()) ? run.lab().testClassOf(run.test()) : "~"));

    Runner runner = Runner.alone(Machine.LOCAL);
    CellSearch search = new CellSearch(runner, Optional.empty(), cells);
    List<String> useful = new ArrayList<>();
    try {
      for (CellSearch.Run run : runs) {
        int missing = search.missingIn(run.part()).size();
        if (missing > 0) {
          search.make(run);
        }
        if (search.missingIn(run.part()).size() < missing) {
          useful.add(run.toString());
        }
      }
    } finally {
      runner.discardWorker();
    }

    assertThat(search.failures).isEmpty();
    assertThat(cells.parts().stream().flatMap(part -> search.missingIn(part).stream()))
        .map(Cell::toString)
        .as("cells that no run reaches; vary a table in choices.txt, or list them in " + Cells.FILE)
        .isEmpty();
    if (GoldenFile.isRewriting()) {
      Files.write(SHORTCUT, useful.stream().sorted().toList());
    }
  }
}
