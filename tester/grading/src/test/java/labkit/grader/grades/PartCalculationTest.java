package labkit.grader.grades;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PartCalculationTest {

  @Test
  void doesNotAskForMorePointsThanThereAre() {
    assertThat(String.join(" ", new PartCalculation(2, 2, 2, 2, 1).explain("4A")))
        .doesNotContain("you need more")
        .contains("course staff");
  }
}
