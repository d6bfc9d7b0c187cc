package labkit.grader;

import static org.assertj.core.api.Assertions.assertThat;

import labkit.grader.marks.Plan.RunLimits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryShareTest {

  @ParameterizedTest
  @CsvSource({
    "768,   1024, 1,  true,  320", // Gradescope's smallest container
    "768,   256,  1,  true,  256",
    "2048,  1024, 1,  true,  1024", // PrairieLearn's
    "16384, 1024, 9,  false, 1024",
    "16384, 256,  24, false, 256",
    "256,   1024, 1,  true,  128"
  })
  void runsAreAsManyAsFit(long totalMb, int heapMb, int runs, boolean isSmall, int fittingHeapMb) {
    MemoryShare memory = new MemoryShare(totalMb, new RunLimits(20, heapMb, 50));

    assertThat(memory.fitting()).isEqualTo(new RunLimits(20, fittingHeapMb, 50));

    assertThat(memory.mostRuns()).isEqualTo(runs);
    assertThat(memory.isSmall()).isEqualTo(isSmall);
  }

  @Test
  void theMachineHasSome() {
    assertThat(MemoryShare.of(RunLimits.DEFAULT).totalMb()).isPositive();
  }
}
