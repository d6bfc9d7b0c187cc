package mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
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
  void catchesTheMutantAndNamesTheCause(PatchedSolution mutant) {
    MutantSearch search = MutantSearch.runFromKnownSeed(mutant);
    assertThat(search.detection()).isPresent();
    assertThat(search.label()).as(search.detection().get().firstLine()).isEqualTo("names");
  }
}
