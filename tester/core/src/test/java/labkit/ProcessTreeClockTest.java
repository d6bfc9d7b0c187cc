package labkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import labkit.ProcessTreeClock.Ticks;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ProcessTreeClockTest {

  private static final long JVM = 1;
  private static final long CHILD = 2;

  private final ProcessTreeClock clock = new ProcessTreeClock();

  @BeforeEach
  void startChild() {
    clock.advanceTo(Map.of(JVM, new Ticks(100, 0), CHILD, new Ticks(40, 0)));
  }

  @Test
  void countsLivingProcesses() {
    assertThat(clock.advanceTo(Map.of(JVM, new Ticks(101, 0), CHILD, new Ticks(60, 0))))
        .isEqualTo(21);
  }

  @Test
  void countsAChildOnlyOnceWhenItsParentIsCredited() {
    assertThat(clock.advanceTo(Map.of(JVM, new Ticks(100, 45)))).isEqualTo(5);
  }

  @Test
  void countsAProcessThatNoSampleSaw() {
    assertThat(clock.advanceTo(Map.of(JVM, new Ticks(100, 0), CHILD, new Ticks(40, 7))))
        .isEqualTo(7);
  }

  @Test
  void keepsTheTimeOfAnOrphan() {
    assertThat(clock.advanceTo(Map.of(JVM, new Ticks(103, 0)))).isEqualTo(3);
  }
}
