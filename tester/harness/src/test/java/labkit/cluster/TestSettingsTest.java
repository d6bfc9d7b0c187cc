package labkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import labkit.checker.KvInput;
import labkit.checker.KvOutput;
import labkit.cluster.ServerFactory.Replica;
import labkit.events.RecordedRun;
import labkit.events.TraceLevel;
import labkit.events.WorkDone;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a custom lab's test sets up takes effect, in whichever order it does so. */
class TestSettingsTest {

  @LabTest(limitSeconds = 5)
  static class Brief {}

  static final class InheritsBrief extends Brief {}

  @LabTest(limitSeconds = 600)
  static final class Lengthy {}

  @LabTest(limitSeconds = 0)
  static final class NoTime {}

  public record Word(String text) {}

  public static final class Echo {
    public Word say(Word word) {
      return word;
    }
  }

  @BeforeAll
  static void prepare() {
    Outcome.prepare(TestSettingsTest.class);
  }

  private static Cluster open(int size) {
    Cluster cluster = new Cluster(size, Cluster.Net.RELIABLE, (_, _, _) -> Replica.of(new Echo()));
    cluster.servers().startAll();
    return cluster;
  }

  private static long limitSeconds(Class<?> testClass, Duration requested) {
    return new RunSettings(1, Set.of(), TraceLevel.NONE, ProcessMode.NONE, requested)
        .withTimeLimitOf(testClass)
        .limit()
        .toSeconds();
  }

  @Test
  void settingsSurviveBeingPassedThroughJUnit() {
    for (TraceLevel traces : TraceLevel.values()) {
      RunSettings settings = new RunSettings(7, Set.of("vote"), traces);
      Map<String, String> parameters = settings.asParameters();

      assertThat(RunSettings.ofParameters(name -> Optional.ofNullable(parameters.get(name))))
          .isEqualTo(settings);
    }
    assertThat(RunSettings.ofParameters(_ -> Optional.empty()).traces()).isEqualTo(TraceLevel.FULL);
  }

  @Test
  void aClassMayShortenOrExtendTheTimeLimit() {
    assertThat(limitSeconds(Brief.class, RunSettings.LIMIT)).isEqualTo(5);
    assertThat(limitSeconds(InheritsBrief.class, RunSettings.LIMIT)).isEqualTo(5);
    assertThat(limitSeconds(Lengthy.class, RunSettings.LIMIT)).isEqualTo(600);
    assertThat(limitSeconds(Brief.class, RunSettings.LIMIT.plusSeconds(60))).isEqualTo(65);
    assertThat(limitSeconds(Brief.class, Duration.ofSeconds(2))).isEqualTo(2);
    assertThat(limitSeconds(Brief.class, Duration.ofSeconds(30))).isEqualTo(5);
    assertThatThrownBy(() -> limitSeconds(NoTime.class, RunSettings.LIMIT))
        .hasMessageContaining("limitSeconds");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void explanationsAndHistoriesAllContribute(boolean isHintFirst) {
    Outcome outcome =
        Outcome.of(() -> {
          Cluster cluster = open(1);
          Runnable addHint = () -> cluster.run().explainFailures(text -> text + " (hint 1)");
          if (isHintFirst) {
            addHint.run();
          }
          ClientHistory history = new ClientHistory(cluster);
          if (!isHintFirst) {
            addHint.run();
          }
          ClientHistory _ = new ClientHistory(cluster);
          cluster.run().explainFailures(text -> text + " (hint 2)");
          history.call(
              0, new KvInput.Put("k", "v", 0), () -> Optional.of(1), _ -> new KvOutput.Stored());
          Thread.sleep(1);
          history.call(0, new KvInput.Get("k"), () -> Optional.of(1), _ -> new KvOutput.NoKey());
          history.checkLinearizable();
        });

    assertThat(outcome.message())
        .startsWith("history is not linearizable: ")
        .contains("make check HISTORY=")
        .endsWith(" (hint 1) (hint 2)");
  }

  private static String messageExplainedBy(Duration limit, UnaryOperator<String> explanation) {
    return Outcome.of(
            limit,
            () -> {
              TestRun.current().explainFailures(explanation);
              Expect.expect(false, "the real reason");
            })
        .message();
  }

  @Test
  void aBrokenExplanationKeepsTheOriginalMessage() {
    assertThat(messageExplainedBy(RunSettings.LIMIT, text -> text.substring(1000)))
        .startsWith("the real reason\n")
        .contains("StringIndexOutOfBoundsException");
    assertThat(messageExplainedBy(RunSettings.LIMIT, _ -> "")).startsWith("the real reason\n");
  }

  @Test
  void anExplanationThatHangsKeepsTheOriginalMessage() {
    UnaryOperator<String> hanging =
        text -> {
          while (!Thread.currentThread().isInterrupted()) {
            LockSupport.park();
          }
          return text;
        };

    assertThat(messageExplainedBy(Duration.ofSeconds(1), hanging)).isEqualTo("the real reason");
  }

  @Test
  void countsTheWorkOfEveryClusterWithoutBeginAndEnd() {
    Outcome.passes(() -> {
      for (int size = 1; size <= 2; size++) {
        Cluster cluster = open(size);
        cluster.makeClerkEnds().ends().getFirst().call("Echo.say", new Word("hi"), Word.class);
        cluster.countOperation();
      }
    });

    assertThat(RecordedRun.latest().orElseThrow().log().details().work())
        .isEqualTo(new WorkDone(2, 2, true, true));
  }
}
