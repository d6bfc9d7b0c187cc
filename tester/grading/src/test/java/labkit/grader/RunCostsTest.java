package labkit.grader;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.TestList;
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

  /** Otherwise an export would not warn that Lab 5 exceeds a host's time limit. */
  @Test
  void aRunOfLab5TakesMuchLongerThanOneOfLab4() throws IOException {
    assertThat(secondsFor("TestJoinLeave5B")).isGreaterThan(2 * secondsFor("TestBasic4B"));
  }

  private static double secondsFor(String test) throws IOException {
    Lab lab = TestList.read(ProjectLayout.CURRENT).lab(test);
    return RunCosts.seconds(new PlannedTest(test, 1, 10, 0), lab);
  }
}
