package labkit.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MultiTargetRunTest {

  private static final int WINDOWS_ACCESS_VIOLATION = 0xC0000005;

  @Test
  void aNegativeStatusIsAFailure() {
    assertThat(MultiTargetRun.worseStatus(0, WINDOWS_ACCESS_VIOLATION)).isNegative();
    assertThat(MultiTargetRun.worseStatus(WINDOWS_ACCESS_VIOLATION, 0)).isNegative();
  }

  @Test
  void theHigherStatusIsWorse() {
    assertThat(MultiTargetRun.worseStatus(1, 2)).isEqualTo(2);
    assertThat(MultiTargetRun.worseStatus(1, 0)).isEqualTo(1);
  }

  @Test
  void anUndecidedLabHidesNoFailure() {
    assertThat(MultiTargetRun.worseStatus(3, 1)).isEqualTo(1);
    assertThat(MultiTargetRun.worseStatus(2, 3)).isEqualTo(2);
    assertThat(MultiTargetRun.worseStatus(3, 0)).isEqualTo(3);
    assertThat(MultiTargetRun.worseStatus(0, 3)).isEqualTo(3);
  }
}
