package mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import labkit.Lab;
import labkit.MoreOf;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A seed produces the same run in every process, with or without recording. Otherwise a sweep's
 * failures could not be replayed.
 */
@Tag("long")
class DeterminismTest {

  /** EventRecordingTest covers the course's tests of Labs 3 and 4. */
  @ParameterizedTest
  @CsvSource({
    "lock1, TestOneClientUnreliable",
    "torture4, TestTortureMix3D|TestTorturePuts4B",
    "shardkv, TestContractEachRequest5B",
    "torture5, TestTortureMoves5"
  })
  @MoreOf("EventRecordingTest.recordingDoesNotChangeARun")
  void recordingDoesNotChangeARun(String lab, String tests) {
    List<String> lines =
        LabRunner.run(Optional.empty(), Catalog.lab(lab), tests, "-sim", "-seed", "1", "-twice");
    assertThat(lines).contains("PASS").noneMatch(line -> line.contains("not deterministic"));
  }

  @Test
  void hashesAreTheSameInEachProcessAndDifferBetweenSeeds() throws Exception {
    Lab lab = Catalog.lab("lock1");
    Pattern test = Pattern.compile("^TestManyClientsUnreliable$");
    assertThat(RunHashes.run(lab, test, 2))
        .isEqualTo(RunHashes.run(lab, test, 2))
        .map(RunHashes.Run::toString)
        .allMatch(line -> line.matches(".* seed [12]: PASSED \\p{XDigit}+"))
        .map(line -> line.substring(line.lastIndexOf(' ')))
        .hasSize(2)
        .doesNotHaveDuplicates();
  }
}
