package labkit.checker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import labkit.MoreOf;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the two checkers on many seeded random histories. */
class DifferentialTest {

  @ParameterizedTest
  @CsvSource({"1, 9, 12, 1000", "3, 100, 3, 10"})
  void kvCheckerAgreesWithTheGeneralSearch(
      long seed, int maxOperations, int maxDelay, int histories) {
    compare(seed, maxOperations, maxDelay, histories);
  }

  @Test
  @MoreOf("kvCheckerAgreesWithTheGeneralSearch")
  void theyAgreeOnEveryKindOfViolation() {
    assertThat(compare(1, 9, 12, 10_000).labels)
        .containsAll(
            Arrays.stream(KeyViolationKind.values()).map(KeyViolationKind::label).toList());
  }

  @Test
  @MoreOf("kvCheckerAgreesWithTheGeneralSearch")
  void theyAgreeOnManyLongHistories() {
    compare(3, 100, 3, 300);
  }

  private static CheckerSoak compare(long seed, int maxOperations, int maxDelay, int histories) {
    CheckerSoak soak = new CheckerSoak(seed, maxOperations, maxDelay);
    soak.run(histories);
    assertThat(soak.illegal).isGreaterThan(histories / 4);
    return soak;
  }
}
