package labkit.report;

import static org.assertj.core.api.Assertions.assertThat;

import labkit.events.Report;
import labkit.events.Report.Role;
import org.junit.jupiter.api.Test;

class ScreenTest {
  @Test
  void wrapsBetweenWordsAndKeepsTheIndentation() {
    assertThat(Screen.wrap("  it was cut off at 0.063 s by the test", 2, 22))
        .containsExactly("  it was cut off at", "    0.063 s by the", "    test");
  }

  @Test
  void leavesAWordThatIsTooLongWhole() {
    assertThat(Screen.wrap("see 0123456789abcdef now", 2, 10))
        .containsExactly("see", "  0123456789abcdef", "  now");
  }

  @Test
  void neverBreaksACommand() {
    assertThat(Screen.wrapBefore("Next: run", "make lab3a", 19))
        .containsExactly("Next: run", "    make lab3a");
    assertThat(Screen.wrapBefore("Next: run", "make lab3a", 20))
        .containsExactly("Next: run make lab3a");
  }

  @Test
  void wrapsEverythingButACommand() {
    Report report =
        Report.of(Role.MESSAGE, 0, "replay: is only a word")
            .plus(Report.replay(2, "make SEED=1 raft1"));

    assertThat(Screen.wrap(report, 12))
        .containsExactly("replay: is", "  only a", "  word", "  replay: make SEED=1 raft1");
  }
}
