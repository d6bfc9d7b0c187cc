package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GradingProgressTest {

  @Test
  void theEstimateIncludesTheAuditsThatFollowTheRuns() {
    try (GradingProgress progress = new GradingProgress("submissions", 1, 0)) {
      progress.expectAudits(100, 2);
      progress.countFinished();

      assertThat(progress.line()).isEqualTo("1 of 1 submissions, about 6 min left");
    }
  }
}
