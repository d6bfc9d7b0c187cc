package mutants;

import static labkit.verdict.TaskResult.Kind.PASSED;
import static mutants.TableOptions.exitStatus;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import labkit.MoreOf;
import labkit.report.Screen;
import labkit.verdict.TaskResult;
import mutants.Detector.Label;
import mutants.Detector.LabelRule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A program that prints a table fails if a row is wrong, or if it has nothing to check. */
class TablesTest {

  @Test
  void aMutantMustBeCaughtOnceItsKnownSeedHasBeenTried() {
    PatchedSolution mutant = Catalog.nonRaceMutants().getFirst();
    List<MutantSearch> missed =
        List.of(
            new MutantSearch(
                mutant, Optional.empty(), Duration.ZERO, Optional.empty(), new SkipCounts()));

    assertThat(MutantTable.reportMissed(missed, mutant.detector().seed())).isOne();
    assertThat(MutantTable.reportMissed(missed, mutant.detector().seed() - 1)).isZero();
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "2, 1"})
  void aMutantsOwnTestMustNotSkipMostSeeds(int skipped, int exitStatus) {
    PatchedSolution mutant = Catalog.nonRaceMutants().getFirst();
    SkipCounts skips = new SkipCounts();
    skips.add("TestOther", TaskResult.Kind.SKIPPED);
    skips.add(mutant.detector().test(), PASSED);
    for (int i = 0; i < skipped; i++) {
      skips.add(mutant.detector().test(), TaskResult.Kind.SKIPPED);
    }
    MutantSearch search =
        new MutantSearch(mutant, Optional.empty(), Duration.ZERO, Optional.empty(), skips);

    assertThat(MutantTable.reportHidden(List.of(search))).isEqualTo(exitStatus);
  }

  @ParameterizedTest
  @CsvSource({"TestBasic4A, 6, 0", "TestBasic4A, 7, 1", "TestThatIsNotGraded, 1, 1"})
  void theDefaultPlanMustRunTheSeedThatCatchesAMutant(String test, int seed, int exitStatus)
      throws Exception {
    MutantSearch search =
        new MutantSearch(
            Catalog.mutant("local-get"),
            Optional.of(new MutantSearch.Detection(test, seed, "", Optional.empty())),
            Duration.ZERO,
            Optional.empty(),
            new SkipCounts());

    assertThat(MutantTable.reportUngraded(List.of(search), MutantTable.coursePlan()))
        .isEqualTo(exitStatus);
  }

  @ParameterizedTest
  @CsvSource({"20, ''", "7, needs 11 seeds"})
  void measurementsOnlyProposeMoreSeeds(int failingSeeds, String note) throws Exception {
    MutantSearch search =
        new MutantSearch(
            Catalog.mutant("local-get"),
            Optional.of(new MutantSearch.Detection("TestBasic4A", 1, "", Optional.empty())),
            Duration.ZERO,
            Optional.of(failingSeeds),
            new SkipCounts());

    Optional<String> proposal = MutantTable.proposeSeeds(search, 20, MutantTable.coursePlan());

    assertThat(proposal.isEmpty()).isEqualTo(note.isEmpty());
    assertThat(proposal.orElse("")).contains(note);
  }

  @Test
  void printsRowsInOrderAndStopsAtAnError() throws Exception {
    TableOptions options = new TableOptions();
    options.parallelism = 2;
    List<String> solutions = List.of("a", "b", "c");

    assertThat(options.printRows(solutions, (it, _) -> it + "!", _ -> ""))
        .containsExactly("a!", "b!", "c!");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> options.printRows(solutions, (it, _) -> Catalog.mutant(it), _ -> ""));
  }

  @Test
  void aReportMustHaveTheLabelThatIsExpected() {
    Detector detector =
        Detector.NONE
            .with(LabelRule.parse(Label.NAMES, "the cause"))
            .with(LabelRule.parse(Label.NEAR, "a symptom"));
    PatchedSolution mutant = Catalog.nonRaceMutants().getFirst().with(detector);
    Function<String, List<MutantSearch>> caught =
        line ->
            List.of(
                new MutantSearch(
                    mutant,
                    Optional.of(new MutantSearch.Detection("TestX", 1, line, Optional.empty())),
                    Duration.ZERO,
                    Optional.empty(),
                    new SkipCounts()));

    assertThat(MutantTable.reportMislabeled(caught.apply("a symptom"), Detector::labels)).isZero();
    assertThat(MutantTable.reportMislabeled(caught.apply("neither"), Detector::labels)).isOne();
    assertThat(MutantTable.reportMislabeled(caught.apply("a symptom"), _ -> List.of(Label.NAMES)))
        .isOne();
  }

  @ParameterizedTest
  @CsvSource({"5, 0", "6, 1"})
  void nineReportsInTenMustFitOnAScreen(int longReports, int exitStatus) {
    List<MutantSearch> searches =
        IntStream.range(0, 50)
            .mapToObj(i -> Collections.nCopies(i < longReports ? Screen.ROWS : 1, "a line"))
            .map(lines -> Optional.of(new StudentReport(lines)))
            .map(report ->
                new MutantSearch(
                    Catalog.nonRaceMutants().getFirst(),
                    Optional.of(new MutantSearch.Detection("TestX", 1, "", report)),
                    Duration.ZERO,
                    Optional.empty(),
                    new SkipCounts()))
            .toList();

    assertThat(MutantTable.reportLong(searches)).isEqualTo(exitStatus);
  }

  @Test
  @Tag("long")
  void refusesSettingsThatWouldCheckNothing() throws Exception {
    assertThat(exitStatus(MutantTable::print, "-seeds", "0")).isEqualTo(2);
    assertThat(exitStatus(MutantTable::print, "-shard", "2/2", "local-get")).isEqualTo(2);
  }

  @Test
  @MoreOf("MutantsTest.catchesTheMutantAndNamesTheCause")
  void mutantsPassForAMutantThatIsCaught() throws Exception {
    assertThat(exitStatus(MutantTable::print, "local-get")).isZero();
  }
}
