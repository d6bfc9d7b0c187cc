package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import labkit.course.PublicSeedSearch.SearchLimits;
import labkit.grader.grades.SubmissionResult.Cost;
import org.junit.jupiter.api.Test;

class SearchBudgetTest {

  /** Searches one test, and returns how many runs it was allowed. */
  private static int search(SearchBudget budget, int runsNeeded, long msPerRun) {
    SearchBudget.Share share = budget.takeShare();
    int runs = 0;
    while (runs < runsNeeded && share.allowsAnotherRun()) {
      share.charge(msPerRun);
      runs++;
    }
    share.returnRemainder();
    return runs;
  }

  @Test
  void rareFailuresShareWhatFrequentOnesLeave() {
    SearchBudget budget = new SearchBudget(9_100);
    budget.divideAmong(3);

    assertThat(search(budget, 1, 100)).isEqualTo(1);
    assertThat(search(budget, 200, 100)).isEqualTo(45);
    assertThat(search(budget, 200, 100)).isEqualTo(45);
  }

  @Test
  void everyTestGetsOneRunEvenAfterAnOverdraft() {
    SearchBudget budget = new SearchBudget(1_000);
    budget.divideAmong(2);

    assertThat(search(budget, 200, 60_000)).isEqualTo(1);
    assertThat(search(budget, 200, 100)).isEqualTo(1);
  }

  @Test
  void theDefaultIsAQuarterOfTheCostOfGrading() {
    assertThat(new SearchLimits(200, null, Optional.empty()).budgetMs(new Cost(714, 120)))
        .isEqualTo(30_000);
    assertThat(new SearchLimits(200, null, Optional.empty()).budgetMs(new Cost(3, 2)))
        .isEqualTo(10_000);
    assertThat(new SearchLimits(200, 3, Optional.empty()).budgetMs(new Cost(714, 120)))
        .isEqualTo(3_000);
  }
}
