package labkit.explain;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DiagnosticRerunsTest {

  @Test
  void chargesCpuHeavyRunAsMoreSwitches() {
    assertThat(DiagnosticReruns.effectiveSwitches(10_000, 100_000_000)).isEqualTo(10_000);
    assertThat(DiagnosticReruns.effectiveSwitches(10_000, 40_000_000_000L)).isEqualTo(1_000_000);
  }
}
