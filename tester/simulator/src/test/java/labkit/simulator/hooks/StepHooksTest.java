package labkit.simulator.hooks;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulated")
class StepHooksTest {

  private static final int MANY_OBJECTS = 20_000;

  @AfterEach
  void endRun() {
    StepHooks.setStepListener(null);
  }

  @Test
  void tagsObjectsAgainAfterARunWithManyOfThem() {
    for (int i = 0; i < MANY_OBJECTS; i++) {
      StepHooks.setTag(new Object(), "earlier");
    }
    endRun();

    Object object = new Object();
    StepHooks.setTag(object, "later");

    assertThat(StepHooks.tagOf(object)).isEqualTo("later");
  }
}
