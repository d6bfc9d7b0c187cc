package labkit.cluster;

import static labkit.cluster.Clusters.events;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import labkit.checker.Model;
import labkit.events.Event;
import labkit.events.RecordedRun;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ModelHistoryTest {

  /** Appends its input to a string, and returns the result. */
  private static final class Log implements Model<String, String, String> {
    @Override
    public String initial() {
      return "";
    }

    @Override
    public Step<String, String> step(String log, String suffix) {
      String next = log + suffix;
      return new Step<>(next, next);
    }

    @Override
    public boolean isAmbiguous(String output) {
      return output.equals("maybe");
    }
  }

  private static ModelHistory<String, String> open() {
    return new ModelHistory<>(Clusters.startOne(() -> {}), new Log());
  }

  private static void append(ModelHistory<String, String> history, String suffix, String reply) {
    assertThat(history.call(0, suffix, () -> Optional.of(reply), it -> it)).contains(reply);
  }

  private static void loseReply(ModelHistory<String, String> history, String suffix) {
    assertThat(history.call(0, suffix, Optional::<String>empty, it -> it)).isEmpty();
  }

  @Test
  void unansweredAndAmbiguousCallsMayTakeEffectLater() {
    Outcome.passes(() -> {
      var history = open();
      loseReply(history, "a");
      append(history, "b", "maybe");
      append(history, "c", "c");
      append(history, "d", "cbad");
      history.checkLinearizable();
    });
    assertThat(events(Event.Returned.class))
        .extracting(Event.Returned::answer)
        .containsExactly(
            Event.Answer.MAYBE, Event.Answer.MAYBE, Event.Answer.DONE, Event.Answer.DONE);
  }

  @Test
  void marksTheViolationAmongOtherBars() {
    Outcome outcome =
        Outcome.of(() -> {
          Cluster cluster = Clusters.startOne(() -> {});
          append(new ModelHistory<>(cluster, new Log()), "other", "other");
          var history = new ModelHistory<>(cluster, new Log());
          append(history, "a", "a");
          append(history, "%d", "%d");
          history.checkLinearizable();
        });
    assertThat(outcome.message()).containsOnlyOnce("expected a%d, but found %d");
    assertThat(((CheckFailedError) outcome.failure().orElseThrow()).isSafetyViolation()).isTrue();
    assertThat(events(Event.NotLinearizable.class))
        .flatExtracting(Event.NotLinearizable::operations)
        .isEqualTo(
            events(Event.Called.class).stream().skip(1).map(Event.Called::operation).toList());
  }

  @Test
  void explainsAnotherCheckThatFails() {
    Outcome outcome =
        Outcome.of(() -> {
          append(open(), "a", "aa");
          Expect.expect(false, "too long");
        });
    assertThat(outcome.message()).startsWith("history is not linearizable").endsWith("too long");
  }

  @Test
  @Tag("long")
  void anUndecidedHistoryLetsTheTestGoOn() {
    Outcome.passes(() -> {
      var history = open();
      for (int i = 0; i < 20; i++) {
        loseReply(history, i + ".".repeat(1000));
      }
      append(history, "a", "wrong");
      history.checkLinearizable();
    });
    assertThat(RecordedRun.latest().orElseThrow().log().details().undecidedCheck().orElseThrow())
        .startsWith("linearizability is undecided");
    assertThat(events(Event.NotLinearizable.class)).isEmpty();
  }

  @Test
  void failsIfNothingWasAnswered() {
    Outcome outcome =
        Outcome.of(() -> {
          var history = open();
          loseReply(history, "a");
          history.checkLinearizable();
        });
    assertThat(outcome.message()).contains("proves nothing");
  }
}
