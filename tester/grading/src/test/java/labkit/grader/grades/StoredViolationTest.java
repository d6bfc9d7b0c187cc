package labkit.grader.grades;

import static org.assertj.core.api.Assertions.assertThat;

import labkit.events.Violation.Certainty;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredViolationTest {

  @ParameterizedTest
  @CsvSource({"first wrong: x, SURE", "suspicious: x, SUSPECTED", "observed: x, OBSERVED"})
  void keepsTheReleasedTags(String stored, Certainty certainty) {
    StoredViolation violation = new StoredViolation(certainty, "x");

    assertThat(violation.encode()).isEqualTo(stored);
    assertThat(StoredViolation.decode(stored)).isEqualTo(violation);
  }

  @Test
  void aHeadlineWithoutATagIsCertain() {
    assertThat(StoredViolation.decode("x")).isEqualTo(new StoredViolation(Certainty.SURE, "x"));
  }

  @Test
  void storesNothingIfNoViolationIsKnown() {
    assertThat(StoredViolation.decode("").encode()).isEmpty();
  }
}
