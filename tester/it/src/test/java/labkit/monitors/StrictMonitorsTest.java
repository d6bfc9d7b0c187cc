package labkit.monitors;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import labkit.MoreOf;
import labkit.events.Headlines;
import labkit.events.ViolationKind;
import mutants.Catalog;
import mutants.LabRunner;
import mutants.PatchedSolution;
import mutants.Week;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With {@code -monitors strict}, a violation fails a test, so correct designs must have none. */
@Tag("long")
class StrictMonitorsTest {

  /** No server crashes in this test, so only a monitor can notice the missing save. */
  @Test
  void strictModeFailsOnAViolationAlone() {
    Path classes =
        PatchedSolution.ofReference(
                "monitor-strict", Catalog.mutant("entries-not-persisted").patches())
            .compile();

    List<String> passed = runBasicAgree(classes);
    assertThat(passed).contains("PASS");

    List<String> failed = runBasicAgree(classes, "-monitors", "strict");
    assertThat(String.join("\n", failed))
        .containsPattern(
            """
            seed 1: first wrong: %1$s
             +.*strict.*: %1$s
             +replay: make SIM=1 SEED=1 RUN="-monitors strict -run '.TestBasicAgree3B.'" raft1\
            """
                .formatted(Headlines.regex(ViolationKind.ENTRIES_NOT_PERSISTED)));
  }

  /** Uses the torture tests that crash servers and redeliver old messages. */
  @ParameterizedTest
  @CsvSource({
    "votes-by-rpc, torture, TestTorture(Persistence|OldRequests|Mix)3C",
    "answers-with-the-term-before, torture, TestTorture(Persistence|OldRequests|Mix)3C",
    "steps-down-without-majority, torture, TestTorture(Persistence|OldRequests|Mix)3C",
    "sends-ten-times, torture, TestTorture(Persistence|OldRequests|Mix)3C",
    "reads-behind-an-operation, torture4, TestTorture(Reads|Puts)4B",
    "knows-that-a-version-is-over, torture4, TestTorture(Reads|Puts)4B",
  })
  @MoreOf("strictModeFailsOnAViolationAlone")
  void reportsNothingForACorrectVariant(String variant, String target, String tests) {
    Path classes =
        PatchedSolution.ofReference(
                variant, PatchedSolution.named(variant, Catalog.variants()).patches())
            .compile();
    List<Integer> seeds = Week.current().shareOf(List.of(1, 2, 3, 4, 5, 6, 7, 8), 4);
    assertThat(
            LabRunner.sweep(
                classes, target, tests, seeds.getFirst(), seeds.getLast(), "-monitors", "strict"))
        .contains("PASS")
        .noneMatch(line -> line.contains("FAILED"));
  }

  private static List<String> runBasicAgree(Path classes, String... flags) {
    return LabRunner.sweep(classes, "raft1", "TestBasicAgree3B", 1, 1, flags);
  }
}
