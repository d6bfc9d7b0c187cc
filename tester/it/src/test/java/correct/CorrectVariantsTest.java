package correct;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.MoreOf;
import mutants.LabSweep;
import mutants.LabSweep.Seeds;
import mutants.Week;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every correct variation of the reference solution passes the contract and script tests. Those
 * tests are the kit's own rather than the course's, so they are the most likely to reject a correct
 * solution. {@code make correct-variants} runs all tests.
 */
class CorrectVariantsTest {

  private static final Pattern CONTRACT_AND_SCRIPT_TESTS =
      Pattern.compile(
          "^Test(Contract|Script)|^(?!TestExplore).*6[A-C]$"); // all of Lab 6 is our own
  private static final int LAST_SEED = 3;

  static List<CorrectVariant> all() {
    return CorrectVariant.all();
  }

  @Test
  void everyPatchApplies(@TempDir Path folder) throws IOException {
    for (CorrectVariant variant : all()) {
      assertThat(variant.solution().write(folder)).isNotEmpty();
    }
  }

  @Test
  @MoreOf("SkippedRunsTest.aVariantSkipsOnlyWhatItsDesignPrevents")
  void tortureTestsOf3BNeedNoFastBacktracking() {
    LabSweep sweep =
        CorrectVariant.withoutFastBacktracking()
            .run(List.of("torture"), Pattern.compile("3B"), Seeds.through(6));
    assertThat(sweep.runs()).isEqualTo(18);
    assertThat(sweep.failed()).isEmpty();
  }

  /** The slowest Raft that 3B allows, and the variants whose week it is. */
  static Stream<CorrectVariant> variantsToGradeInFull() {
    List<CorrectVariant> unfinished = all().stream().filter(it -> !it.isComplete()).toList();
    List<CorrectVariant> complete = completeVariants().toList();
    return Stream.of(
            List.of(CorrectVariant.withSlowestBacktracking()),
            Week.current().shareOf(unfinished, unfinished.size()),
            Week.current().shareOf(complete, complete.size()))
        .flatMap(List::stream);
  }

  @ParameterizedTest
  @MethodSource("variantsToGradeInFull")
  @MoreOf("SkippedRunsTest.aVariantSkipsOnlyWhatItsDesignPrevents")
  void passesEveryTestAndExplorationOfItsParts(CorrectVariant variant) {
    CorrectVariant.Layer layer = variant.layer();
    LabSweep sweep =
        variant.run(
            variant.isComplete() ? layer.directLabs() : layer.allLabs(),
            Pattern.compile(""),
            Seeds.oneOf(LAST_SEED));

    assertThat(sweep.runs()).isPositive();
    assertThat(sweep.failed()).isEmpty();
  }

  static Stream<CorrectVariant> completeVariants() {
    return all().stream().filter(CorrectVariant::isComplete);
  }

  @ParameterizedTest
  @MethodSource("completeVariants")
  @MoreOf("SkippedRunsTest.aVariantSkipsOnlyWhatItsDesignPrevents")
  void passesContractAndScriptTests(CorrectVariant variant) {
    // Runs the labs that test the changed code, but not the later labs that build on it.
    LabSweep sweep =
        variant.run(
            variant.layer().directLabs(), CONTRACT_AND_SCRIPT_TESTS, Seeds.oneOf(LAST_SEED));
    assertThat(sweep.runs()).isGreaterThan(5);
    assertThat(sweep.failed()).isEmpty();
    assertThat(sweep.unexpectedSkips()).isEmpty();
  }
}
