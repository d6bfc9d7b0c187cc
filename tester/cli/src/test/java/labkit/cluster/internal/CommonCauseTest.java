package labkit.cluster.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import labkit.cluster.CheckFailedError;
import labkit.events.Violation;
import labkit.events.Violation.Certainty;
import labkit.execution.FailureText;
import org.junit.jupiter.api.Test;

class CommonCauseTest {

  private static final String GUESS = "common cause: a retry";

  private static String report(Throwable failure, Certainty certainty) {
    Violation violation = new Violation(0, 0, certainty, "rule", "headline", "", List.of());
    return String.join("\n", FailureText.of(failure, List.of(violation)).lines());
  }

  @Test
  void onlyADefiniteViolationReplacesTheGuess() {
    Throwable failure = new CheckFailedError("history is not linearizable");
    failure.addSuppressed(new CommonCause(GUESS));

    assertThat(report(failure, Certainty.SUSPECTED)).contains(GUESS);
    assertThat(report(failure, Certainty.SURE)).doesNotContain(GUESS);
  }

  @Test
  void keepsALineOfTheMessageThatLooksLikeAGuess() {
    assertThat(report(new CheckFailedError("wrong\n" + GUESS), Certainty.SURE)).contains(GUESS);
  }
}
