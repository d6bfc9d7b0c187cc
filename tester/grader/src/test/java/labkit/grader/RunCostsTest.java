package labkit.grader;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RunCostsTest {
  @Test
  void oneOfTwoThreadsExploresUnlessItWouldFinishLast() {
    assertThat(RunCosts.hasEnoughExplorers(1, 2, 200, 300)).isTrue();
    assertThat(RunCosts.hasEnoughExplorers(1, 2, 300, 200)).isFalse();
  }

  @Test
  void moreThreadsNeedMoreExplorers() {
    assertThat(RunCosts.hasEnoughExplorers(3, 8, 200, 300)).isFalse();
    assertThat(RunCosts.hasEnoughExplorers(4, 8, 200, 300)).isTrue();
  }

  @Test
  void aThreadExploresIfNoneDoesOrNoSeedsAreLeft() {
    assertThat(RunCosts.hasEnoughExplorers(0, 2, 30, 3000)).isFalse();
    assertThat(RunCosts.hasEnoughExplorers(2, 2, 30, 0)).isFalse();
  }

  @Test
  void everyThreadOptimizesIfItHasWorkEnoughOrIsAlone() {
    assertThat(RunCosts.isWorthDividing(80, 2)).isTrue();
    assertThat(RunCosts.isWorthDividing(140, 2)).isFalse();
    assertThat(RunCosts.isWorthDividing(10, 1)).isFalse();
  }
}
