package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;

import fixtures.Overdue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One of the kit's own tests cannot stall the build by ignoring its time limit. */
@Tag("long")
class HungTestGuardTest {

  @Test
  void haltsOnlyForATestThatIgnoresTheInterrupt() {
    Child child = Child.startMain(Overdue.class.getName());

    assertThat(child.status()).isEqualTo(1);
    assertThat(child.err())
        .contains("FAIL\tfixtures.Overdue: spins() did not stop", "fixtures.Overdue.spins(")
        .doesNotContain("sleeps");
  }
}
