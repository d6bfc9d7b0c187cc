package labkit.cluster.raft;

import static org.assertj.core.api.Assertions.assertThat;

import labkit.monitors.MonitorNames;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A monitor that is renamed must be renamed here, too. */
class SuspectedWeaknessTest {

  @ParameterizedTest
  @EnumSource
  void isKnownByMonitorsThatThereAre(SuspectedWeakness weakness) {
    assertThat(MonitorNames.all()).containsAll(weakness.monitors());
  }
}
