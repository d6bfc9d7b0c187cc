package mistakes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The tests catch a sample of the mutants. {@code make mistakes} runs them all. */
@Tag("long")
@Tag("soak")
class MutantsTest {

  /** One or two for each kind of bug and each style of concurrency. */
  static Stream<PatchedSolution> sampleMutants() {
    return Stream.of(
            "rpc-under-lock",
            "if-for-while",
            "delivery-by-pool",
            "vote-not-persisted",
            "entries-not-persisted",
            "vote-for-shorter-log",
            "snapshot-goes-back",
            "snapshot-forgotten",
            "reply-by-index",
            "type-registered-too-late",
            "local-get",
            "map-files-in-place",
            "output-in-place",
            "role-without-lock",
            "result-polled",
            "state-past-the-loop")
        .map(Catalog::mutant);
  }

  @ParameterizedTest
  @MethodSource("sampleMutants")
  void catchesTheMutantAndNamesTheCause(PatchedSolution mutant) {
    MutantSearch search = MutantSearch.runFromKnownSeed(mutant);
    assertThat(search.detection()).isPresent();
    assertThat(search.label()).as(search.detection().get().firstLine()).isEqualTo("names");
  }

  static Stream<String> labs() {
    return sampleMutants().map(mutant -> mutant.detector().lab().name()).distinct();
  }

  // Tests that share a seed run in one process.
  @ParameterizedTest
  @MethodSource("labs")
  void referencePassesTheSeedsThatCatchMutants(String lab) {
    Map<Integer, String> tests =
        sampleMutants()
            .map(PatchedSolution::detector)
            .filter(detector -> detector.lab().name().equals(lab))
            .collect(
                Collectors.groupingBy(
                    Detector::seed,
                    TreeMap::new,
                    Collectors.mapping(
                        detector -> "^" + detector.test() + "$", Collectors.joining("|"))));
    tests.forEach((seed, names) -> {
      List<String> printed =
          RunnerProcess.run(
              Optional.empty(),
              RunnerProcess.lab(lab),
              names,
              "-seeds",
              seed + "-" + seed,
              "-j",
              "1");
      assertThat(printed).as("seed " + seed).contains("PASS");
    });
  }
}
