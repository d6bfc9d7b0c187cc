package mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.MoreOf;
import labkit.ProjectLayout;
import labkit.Sampled;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The tests catch a sample of the mutants. {@code make mutants} runs them all. */
@Tag("long")
class MutantsTest {

  /** At least one for each lab, and a data race. */
  static Stream<PatchedSolution> sampleMutants() {
    return Stream.of(
            "map-files-in-place",
            "resend-is-sure",
            "vote-for-shorter-log",
            "reply-by-index",
            "local-get",
            "silent-group-is-done",
            "read-confirmed-by-old-reply",
            "role-without-lock")
        .map(Catalog::mutant);
  }

  @ParameterizedTest
  @MethodSource("sampleMutants")
  @Sampled("reply-by-index|role-without-lock")
  void catchesTheMutantAndNamesTheCause(PatchedSolution mutant) {
    MutantSearch search = MutantSearch.runFromKnownSeed(mutant);
    assertThat(search.detection()).isPresent();
    assertThat(search.label())
        .as(search.detection().get().firstLine())
        .contains(Detector.Label.NAMES);
  }

  /** The catalog names a graded test for this mutant, which checks the size by other means. */
  @Test
  @MoreOf("catchesTheMutantAndNamesTheCause")
  void theGeneralSizeRuleFailsAServiceThatStopsCompacting() throws IOException {
    PatchedSolution mutant = Catalog.mutant("no-snapshots-after-restart");
    Lab torture =
        Lab.all(ProjectLayout.CURRENT).stream()
            .filter(lab -> lab.name().equals("torture4"))
            .findFirst()
            .orElseThrow();
    Detector detector =
        new Detector(Detector.Symptom.FAILURE, torture, "TestTorturePuts4C", 1, List.of());

    MutantSearch search =
        MutantSearch.runFromKnownSeed(
            new PatchedSolution(mutant.title(), "", mutant.base(), mutant.patches(), detector));

    assertThat(search.report().orElseThrow().lines())
        .anyMatch(line -> line.contains("without compacting its log"));
  }
}
