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

/** Some mistakes are found. {@code make mistakes} hunts all of them. */
@Tag("long")
@Tag("soak")
class MistakesTest {

  /** One or two of each kind, and of each way with threads. */
  static Stream<EditedSolution> someOfEachKind() {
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
        .map(Catalogue::mistake);
  }

  @ParameterizedTest
  @MethodSource("someOfEachKind")
  void isFoundAndItIsSaidWhatIsWrong(EditedSolution mistake) {
    Hunt hunt = Hunt.fromTheKnownSeed(mistake);
    assertThat(hunt.found()).isPresent();
    assertThat(hunt.verdict()).as(hunt.found().get().firstLine()).isEqualTo("names");
  }

  static Stream<String> labs() {
    return someOfEachKind().map(mistake -> mistake.finder().lab().name()).distinct();
  }

  // Each test with the very seed that finds a mistake; those with the same seed run together.
  @ParameterizedTest
  @MethodSource("labs")
  void theReferencePassesWithTheSeedsThatFindMistakes(String lab) {
    Map<Integer, String> tests =
        someOfEachKind()
            .map(EditedSolution::finder)
            .filter(finder -> finder.lab().name().equals(lab))
            .collect(
                Collectors.groupingBy(
                    Finder::seed,
                    TreeMap::new,
                    Collectors.mapping(
                        finder -> "^" + finder.test() + "$", Collectors.joining("|"))));
    tests.forEach((seed, names) -> {
      List<String> printed =
          LabRun.of(
              Optional.empty(), LabRun.lab(lab), names, "-seeds", seed + "-" + seed, "-j", "1");
      assertThat(printed).as("seed " + seed).contains("PASS");
    });
  }
}
