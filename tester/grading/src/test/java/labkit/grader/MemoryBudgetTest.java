package labkit.grader;

import static org.assertj.core.api.Assertions.assertThat;

import labkit.grader.grades.Plan.RunLimits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryBudgetTest {

  @ParameterizedTest
  @CsvSource({
    "768,   1024, 1,  true,  320", // Gradescope's smallest container
    "768,   256,  1,  true,  256",
    "2048,  1024, 1,  true,  1024", // PrairieLearn's
    "4096,  1024, 1,  false, 1024", // two workers, for one thread
    "16384, 1024, 4,  false, 1024",
    "16384, 256,  12, false, 256",
    "256,   1024, 1,  true,  128"
  })
  void limitsRunsAndHeapToTheAvailableMemory(
      long totalMb, int heapMb, int runs, boolean fitsOnlyOne, int fittingHeapMb) {
    MemoryBudget memory = new MemoryBudget(totalMb, new RunLimits(20, heapMb, 50));

    assertThat(memory.effectiveLimits()).isEqualTo(new RunLimits(20, fittingHeapMb, 50));

    assertThat(memory.maxParallelRuns()).isEqualTo(runs);
    assertThat(memory.fitsOnlyOneWorker()).isEqualTo(fitsOnlyOne);
  }

  @Test
  void detectsTheMachinesMemory() {
    assertThat(MemoryBudget.of(RunLimits.DEFAULT).totalMb()).isPositive();
  }
}
