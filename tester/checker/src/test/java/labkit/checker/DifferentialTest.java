package labkit.checker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checker agrees with the definition on many random histories with fixed seeds. */
class DifferentialTest {

  @ParameterizedTest
  @CsvSource({"1, 9, 12, 10000", "3, 100, 3, 300"})
  void agreesWithTheDefinition(long seed, int maxOperations, int longest, int histories) {
    CheckerSoak soak = new CheckerSoak(seed, maxOperations, longest);

    soak.run(histories);

    assertThat(soak.illegal).isGreaterThan(histories / 4);
    if (histories > 1000) {
      assertThat(soak.forms)
          .containsAll(
              Arrays.stream(KeyViolationKind.values()).map(KeyViolationKind::label).toList());
    }
  }
}
