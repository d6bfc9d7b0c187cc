package labkit.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import labkit.cluster.LabTest;
import org.junit.jupiter.api.Test;

/** A client with timeouts must not be able to disturb what a test does between its requests. */
@LabTest
class RelayStepsTest {

  @Test
  void aStepOutlivesAnInterruptOfTheClient() throws InterruptedException {
    CompletableFuture<String> input = new CompletableFuture<>();
    CompletableFuture<String> step = new RelaySteps().add(input::get);

    Thread.currentThread().interrupt();
    assertThatThrownBy(() -> RelaySteps.await(step)).isInstanceOf(InterruptedException.class);

    input.complete("done");
    assertThat(RelaySteps.await(step)).isEqualTo("done");
  }

  @Test
  void aStepBeginsOnlyWhenTheOneBeforeHasEnded() throws InterruptedException {
    RelaySteps steps = new RelaySteps();
    CompletableFuture<Boolean> first =
        steps.add(() -> {
          Thread.sleep(50);
          return true;
        });

    assertThat(RelaySteps.await(steps.add(first::isDone))).isTrue();
  }
}
