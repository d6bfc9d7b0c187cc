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

/** What cannot be simulated is refused at once, by its name, file and line; never silently real. */
@Tag("simulated")
class RefusalsTest {

  private static final Pattern MESSAGE =
      Pattern.compile("not supported in simulation: (.*) at Refusals.java:(\\d+);.*");

  static {
    Simulation.prepare("simulated.Refusals");
  }

  @ParameterizedTest
  @MethodSource("simulated.Refusals#all")
  void isRefusedByNameAndLine(Refusal refusal) {
    Outcome outcome = Samples.outcome(1, () -> refusal.body().call());
    Throwable failure = Objects.requireNonNull(outcome.failure(), "it was not refused");
    assertThat(failure).isInstanceOf(NotSimulatedException.class);
    Matcher message = MESSAGE.matcher(failure.getMessage());
    assertThat(message.matches()).as(failure.getMessage()).isTrue();
    assertThat(message.group(1)).isEqualTo(refusal.what());
    // Its own line; or that in the method below to which it refers.
    int found = Integer.parseInt(message.group(2));
    assertThat(found == refusal.line() || found > Refusals.all().getLast().line())
        .as(failure.getMessage())
        .isTrue();
  }

  @Test
  void aStaticInitializerThatWaitsIsRefusedWhereTheClassIsUsed() {
    Outcome outcome = Samples.outcome(1, Refusals::waitingInitializer);
    assertThat(outcome.failure())
        .isInstanceOf(NoClassDefFoundError.class)
        .cause()
        .hasMessageContainingAll("static initializer", "Threads.java:");
  }

  @Test
  void anExceptionIsNotRefused() {
    Samples.runTwice(1, Refusals::exceptions);
  }

  @Test
  void aRefusalThatTheCodeHidesIsRemembered() {
    Samples.runTwice(
        1,
        () -> {
          Refusals.hiddenPool();
          assertThat(Simulation.refusals())
              .singleElement()
              .asString()
              .matches("not supported in simulation: ForkJoinPool at Refusals.java:.*");
        });
  }
}
