package labkit.serve;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SendWindowTest {

  private static final int HUGE = 3 * SendWindow.MAX_BYTES;

  private final SendWindow window = new SendWindow();

  @Test
  void sendsOneHugeRequestAtATime() throws InterruptedException {
    assertThat(window.tryAcquire(HUGE)).isTrue();
    assertThat(window.tryAcquire(HUGE)).isFalse();

    window.release(HUGE);
    assertThat(window.tryAcquire(HUGE)).isTrue();
  }

  @Test
  void sendsOnlySmallRequestsWhenFull() throws InterruptedException {
    for (int i = 0; i < 4; i++) {
      assertThat(window.tryAcquire(SendWindow.MAX_BYTES / 4)).isTrue();
    }

    assertThat(window.tryAcquire(SendWindow.MIN_LARGE_BYTES)).isFalse();
    assertThat(window.tryAcquire(SendWindow.MIN_LARGE_BYTES - 1)).isTrue();
  }
}
