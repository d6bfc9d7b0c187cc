package labkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.simulator.Simulation.Outcome;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import simulated.Refusals;
import simulated.Refusals.Refusal;

/** An unsupported call must be refused at once, with its name and location, and never executed. */
@Tag("simulated")
class RefusalsTest {

  private static final Pattern MESSAGE =
      Pattern.compile("not supported in simulation: (.*) at Refusals.java:(\\d+);.*");

  static {
    Simulation.prepare("simulated.Refusals");
  }

  @ParameterizedTest
  @MethodSource("simulated.Refusals#all")
  void refusesEachCallByNameAndLine(Refusal refusal) {
    Outcome outcome = Samples.outcome(1, () -> refusal.body().call());
    Throwable failure = Objects.requireNonNull(outcome.failure(), "it was not refused");
    assertThat(failure).isInstanceOf(NotSimulatedException.class);
    Matcher message = MESSAGE.matcher(failure.getMessage());
    assertThat(message.matches()).as(failure.getMessage()).isTrue();
    assertThat(message.group(1)).isEqualTo(refusal.what());
    // Either the sample's own line, or a line in the helper method that it calls.
    int found = Integer.parseInt(message.group(2));
    assertThat(found == refusal.line() || found > Refusals.all().getLast().line())
        .as(failure.getMessage())
        .isTrue();
  }

  @Test
  void refusesABlockingInitializerWhenTheClassIsUsed() {
    Outcome outcome = Samples.outcome(1, Refusals::waitingInitializer);
    assertThat(outcome.failure())
        .isInstanceOf(NoClassDefFoundError.class)
        .cause()
        .hasMessageContainingAll("static initializer", "Threads.java:");
  }

  @Test
  void allowsExceptionsFromRefusedPackages() {
    Samples.runTwice(1, Refusals::exceptions);
  }

  @Test
  void recordsASwallowedRefusal() {
    Samples.runTwice(
        1,
        () -> {
          Refusals.swallowRefusal();
          assertThat(Simulation.unsupportedCalls())
              .singleElement()
              .asString()
              .matches("not supported in simulation: ForkJoinPool at Refusals.java:.*");
        });
  }
}
