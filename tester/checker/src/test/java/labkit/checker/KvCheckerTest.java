package labkit.checker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import labkit.GoldenFile;
import labkit.checker.KvInput.Get;
import labkit.checker.KvInput.Put;
import labkit.checker.KvOutput.NoKey;
import labkit.checker.KvOutput.Stored;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks verdicts on handwritten histories. {@link DifferentialTest} covers random ones, and the
 * frozen histories of each release cover the full explanations.
 */
@Tag("golden")
class KvCheckerTest {

  private final KvChecker checker = new KvChecker();

  private CheckResult.Illegal illegal(String history) {
    return (CheckResult.Illegal) checker.check(KvHistory.of(history));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 2-2 put a 1 ErrMaybe; 2 0-2 put b 0 ErrMaybe; 3 3-5 get a 2
          1 0-1 put a max ErrNoKey; 1 2-3 put a 0 OK; 2 4-5 put b max ErrMaybe; 3 6- put b max
          1 0-1 put a -1 ErrNoKey; 1 2-3 put a 0 OK; 2 4-5 put b -1 ErrVersion
          9 0- get; 1 0- put a 0; 2 1- put b 0; 3 2-3 get b 1; 3 4-5 put c 1 OK
          """)
  void acceptsLinearizableHistories(String history) {
    assertThat(checker.check(KvHistory.of(history))).isEqualTo(new CheckResult.Legal(1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          NO_KEY_AFTER_CREATION   | 3 0- put b 0; 2 2-3 put c 2 ErrVersion; 1 4-5 put a 3 ErrNoKey
          ERR_VERSION_WITHOUT_KEY | 1 0-2 put a 0 ErrVersion; 2 5-9 put b 0 OK
          CONTRADICTION           | 1 0-1 put a 0 OK; 2 2-3 put b 1 ErrMaybe; 1 5-6 put c 1 OK
          CONTRADICTION           | 1 0-3 put a 0 OK; 4 0- put x 1; 2 6-9 put b 1 ErrMaybe; 3 10-11 put c 2 ErrVersion
          EXECUTED_TWICE          | 1 0-2 put a 0 OK; 1 3-9 put b 1 ErrMaybe; 2 10-12 get b 3
          FAILED_PUT_TOOK_EFFECT  | 1 0-2 put a 0 OK; 2 3-9 put b 1 ErrVersion; 1 10-12 get b 2
          FAILED_PUT_TOOK_EFFECT  | 1 0-2 put a 0 OK; 2 3-9 put b 1 ErrVersion; 1 5-7 get b 2
          FAILED_PUT_TOOK_EFFECT  | 1 0-2 put a 0 OK; 2 3-8 put b 1 ErrVersion; 3 4-9 put c 1 ErrVersion; 1 10-12 get b 2
          FAILED_PUT_TOOK_EFFECT  | 1 0-1 put a 0 OK; 1 2-3 put b 1 OK; 2 5-6 put c 2 ErrVersion; 1 10-12 get c 3
          IMPOSSIBLE_ANSWER       | 1 0-1 get OK
          IMPOSSIBLE_ANSWER       | 1 0-1 get ErrMaybe
          IMPOSSIBLE_ANSWER       | 1 0-1 get a 0
          IMPOSSIBLE_ANSWER       | 1 0-1 put a 0 ErrNoKey
          IMPOSSIBLE_ANSWER       | 1 0-1 put a -1 OK
          IMPOSSIBLE_ANSWER       | 1 0-1 put a 0 a 1
          LOST_UPDATE             | 1 0-2 put a 0 OK; 1 3-6 put b 1 OK; 2 4-8 put c 1 OK
          READ_FROM_THE_FUTURE    | 1 0-2 put a 0 OK; 2 3-4 get b 2; 1 6-8 put b 1 OK
          READ_FROM_THE_FUTURE    | 1 0-2 put a 0 OK; 3 0- put b 1; 4 8-11 put b 1 ErrVersion; 2 5-7 get b 2; 1 10-12 put b 1 OK
          SPURIOUS_ERR_MAYBE      | 1 0-1 put a 0 ErrMaybe; 2 5-6 put b 0 OK
          SPURIOUS_ERR_VERSION    | 1 0-2 put a 0 OK; 2 3-9 put b 1 ErrVersion
          SPURIOUS_ERR_VERSION    | 1 0-1 put a 0 OK; 1 2-3 put b 1 OK; 2 5-6 put c 2 ErrVersion
          STALE_READ              | 1 0-1 put a 0 OK; 1 2-3 put b 1 OK; 2 4-6 get a 1
          STALE_READ_OR_SPURIOUS_ERR_MAYBE | 1 0-2 put a 0 OK; 2 5-6 put b 1 ErrMaybe; 1 10-11 get a 1
          STALE_READ_OR_SPURIOUS_ERR_VERSION | 1 0-1 put a 0 OK; 1 2-3 put b 1 OK; 3 2- put x 2; 2 4-5 put c 2 ErrVersion; 2 6-7 get b 2
          TWO_VALUES              | 1 0- put a 0; 2 1-2 get a 1; 2 3-4 get b 1
          VALUE_FROM_NOWHERE      | 1 0-2 put a 0 OK; 2 3-4 get z 2
          VALUE_FROM_NOWHERE      | 1 0-2 put a 0 OK; 3 0- put y 1; 2 3-6 put z 1 ErrVersion; 1 5-7 get b 2
          VALUE_FROM_NOWHERE      | 1 0-2 put a 0 OK; 2 3-4 put b 0 ErrVersion; 1 5-7 get b 2
          VALUE_FROM_NOWHERE      | 3 0-1 get a 1; 9 0- get
          VERSION_FROM_NOWHERE    | 1 0-1 get a max
          VERSION_WENT_BACKWARDS  | 1 0-2 put a 0 OK; 1 3-20 put b 1 OK; 2 4-6 get b 2; 3 7-9 get a 1
          WRITES_OUT_OF_ORDER     | 1 0-1 put a max OK
          WRITES_OUT_OF_ORDER     | 3 0- put x 0; 2 2-3 put b 1 OK; 1 5-8 put a 0 OK; 4 1-7 get a 1
          WRONG_VALUE             | 1 0-2 put a 0 OK; 2 3-4 get b 1
          """)
  void classifiesTheViolation(KeyViolationKind kind, String history) {
    assertThat(illegal(history).form()).isEqualTo(kind.label());
  }

  @Test
  void matchesTheExampleInTheDocs() {
    List<String> explanation =
        illegal(
                "1 1000-1100 put a 0 OK; 1 1290-1305 put b 1 OK; 2 1311-1320 get a 1;"
                    + " 3 1330-1333 get b 2")
            .explanation();

    assertThat(Path.of("docs/students/debugging.md"))
        .content()
        .contains("```\n" + String.join("\n", explanation.subList(0, 2)) + "\n```\n");
  }

  @Test
  void suggestsACauseThatFitsTheRun() {
    GoldenFile.assertMatches(
        "causes-of-a-lost-update",
        String.join(
            "\n",
            "no faults: " + causeOfALostUpdate(Set.of()),
            "lost messages: " + causeOfALostUpdate(Set.of(RunCondition.LOST_MESSAGES)),
            "crashes and snapshots: "
                + causeOfALostUpdate(
                    Set.of(RunCondition.CRASHES, RunCondition.SNAPSHOTS_RESTORED))));
  }

  @Test
  void suggestsAMovedShardForAStaleReadAmongSeveralGroups() {
    var history = KvHistory.of("1 0-2 put a 0 OK; 1 3-6 put b 1 OK; 2 7-8 get a 1");
    CheckResult result = new KvChecker(Set.of(RunCondition.SEVERAL_GROUPS)).check(history);
    assertThat(((CheckResult.Illegal) result).explanation().getLast()).contains("frozen");
  }

  private static String causeOfALostUpdate(Set<RunCondition> conditions) {
    var history = KvHistory.of("1 0-2 put a 0 OK; 1 3-6 put b 1 OK; 2 4-8 put c 1 OK");
    return ((CheckResult.Illegal) new KvChecker(conditions).check(history)).explanation().getLast();
  }

  @Test
  void truncatesALongChain() {
    String rejectedPuts =
        IntStream.rangeClosed(1, 20)
            .mapToObj(i -> "9 0- put x %d; %d %d0-%d1 put b %d ErrMaybe; ".formatted(i, i, i, i, i))
            .collect(Collectors.joining());

    CheckResult.Illegal verdict =
        illegal("1 0-1 put a 0 OK; " + rejectedPuts + "8 1000-1001 get x 20");

    assertThat(verdict.explanation()).hasSize(10);
    assertThat(verdict.argument()).hasSize(8).noneMatch(it -> it.contains("client"));
    GoldenFile.assertMatches("long-chain", String.join("\n", verdict.explanation()));
    assertThat(verdict.operations()).hasSize(22);
  }

  @Test
  void addsDecimalsToDistinguishCloseTimes() {
    AtomicLong nanos = new AtomicLong();
    History<KvInput, KvOutput> fast = new History<>(() -> nanos.getAndAdd(1000), 0);
    fast.call(1, new Put("k", "a", 0)).returned(new Stored());
    fast.call(1, new Put("k", "b", 1)).returned(new Stored());
    fast.call(2, new Get("k")).returned(new KvOutput.Found("a", 1));

    assertThat(((CheckResult.Illegal) checker.check(fast.operations())).explanation())
        .contains("  client 1  0.000002 .. 0.000003 s  Put(\"b\", version 1) -> OK");
  }

  @Test
  void explainsTheFirstViolatedKeyAndListsTheOthers() {
    History<KvInput, KvOutput> history = new History<>();
    List<String> keys = List.of("u", "v", "w", "x", "y", "z");
    keys.forEach(key -> history.call(1, new Put(key, "a", 0)).returned(new Stored()));
    keys.reversed().forEach(key -> history.call(2, new Get(key)).returned(new NoKey()));

    List<String> explanation = ((CheckResult.Illegal) checker.check(history.operations())).proof();

    assertThat(explanation)
        .startsWith("key \"z\": ErrNoKey after creation")
        .endsWith("also not linearizable: key \"y\", key \"x\", key \"w\" and 2 more");
  }

  @Test
  void acceptsOperationsInAnyOrder() {
    List<Operation<KvInput, KvOutput>> history =
        new ArrayList<>(RandomHistories.correct(new SplittableRandom(2), 20_000, 50, 0.1));
    Collections.shuffle(history, new Random(3));

    assertThat(checker.check(history)).isEqualTo(new CheckResult.Legal(1));
  }

  @Test
  void rejectsDuplicateOperationIds() {
    var operation = KvHistory.of("1 0-1 put a 0 OK").getFirst();

    assertThatThrownBy(() -> checker.check(List.of(operation, operation)))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
