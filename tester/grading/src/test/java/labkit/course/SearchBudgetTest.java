package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import labkit.course.PublicSeedSearch.SearchLimits;
import labkit.grader.grades.SubmissionResult.Cost;
import org.junit.jupiter.api.Test;

class SearchBudgetTest {

  @Test
  void rareFailuresShareWhatFrequentOnesLeave() {
    SearchBudget budget = new SearchBudget(9_100);
    budget.divideAmong(3);

    budget.returnRemainder(budget.takeShareMs() - 100);

    assertThat(budget.takeShareMs()).isEqualTo(4_500);
    assertThat(budget.takeShareMs()).isEqualTo(4_500);
  }

  @Test
  void anOverdraftComesOutOfTheLaterShares() {
    SearchBudget budget = new SearchBudget(1_000);
    budget.divideAmong(2);

    budget.returnRemainder(budget.takeShareMs() - 60_000);

    assertThat(budget.takeShareMs()).isZero();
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
