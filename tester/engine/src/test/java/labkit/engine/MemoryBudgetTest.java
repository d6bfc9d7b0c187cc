package labkit.engine;

import static org.assertj.core.api.Assertions.assertThat;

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
    MemoryBudget memory = MemoryBudget.reservingHeaps(totalMb, heapMb);

    assertThat(memory.heapMb()).isEqualTo(fittingHeapMb);

    assertThat(memory.maxThreads()).isEqualTo(runs);
    assertThat(memory.fitsOnlyOneWorker()).isEqualTo(fitsOnlyOne);
  }

  @Test
  void detectsTheMachinesMemory() {
    assertThat(Machine.LOCAL.memoryMb()).isPositive();
  }

  @ParameterizedTest
  @CsvSource({"8192, 12", "4096, 6", "2048, 3", "768, 1"})
  void theUsersOwnCodeGetsAsManyThreadsAsUsualWorkersAllow(long totalMb, int threads) {
    assertThat(MemoryBudget.forOwnCode(totalMb, 1024).maxThreads()).isEqualTo(threads);
  }

  @Test
  void onlyTheUsersOwnWorkersAreBelieved() {
    MemoryBudget own = MemoryBudget.forOwnCode(8192, 1024);
    MemoryBudget others = MemoryBudget.reservingHeaps(8192, 1024);

    own.onHeapSize(1000);
    others.onHeapSize(1_000_000);
    others.onKilled();

    assertThat(own.maxThreads()).isEqualTo(3);
    assertThat(others.maxThreads()).isEqualTo(2);
  }
}
