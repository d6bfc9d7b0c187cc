package labkit.checker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the two checkers on many seeded random histories. */
class DifferentialTest {

  @ParameterizedTest
  @CsvSource({"1, 9, 12, 10000", "3, 100, 3, 300"})
  void kvCheckerAgreesWithTheGeneralSearch(
      long seed, int maxOperations, int maxDelay, int histories) {
    CheckerSoak soak = new CheckerSoak(seed, maxOperations, maxDelay);

    soak.run(histories);

    assertThat(soak.illegal).isGreaterThan(histories / 4);
    if (histories > 1000) {
      assertThat(soak.labels)
          .containsAll(
              Arrays.stream(KeyViolationKind.values()).map(KeyViolationKind::label).toList());
    }
  }
}
