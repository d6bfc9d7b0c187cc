package labkit.checker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import labkit.GoldenFile;
import labkit.checker.Model.Step;
import labkit.checker.ModelVerdict.Illegal;
import labkit.checker.ModelVerdict.Legal;
import labkit.checker.ModelVerdict.Undecided;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("golden")
class ModelCheckerTest {

  /** An input may start with a partition, as in {@code a:+1}. The output {@code ?} is ambiguous. */
  private record TextModel<S>(Supplier<S> start, BiFunction<S, String, Step<S, Object>> function)
      implements Model<S, String, Object> {
    @Override
    public S initial() {
      return start.get();
    }

    @Override
    public Step<S, Object> step(S state, String input) {
      return function.apply(state, input.substring(input.indexOf(':') + 1));
    }

    @Override
    public Object partition(String input) {
      return input.substring(0, Math.max(0, input.indexOf(':')));
    }

    @Override
    public boolean isAmbiguous(Object output) {
      return output.equals("?");
    }
  }

  private static final TextModel<Integer> COUNTER =
      new TextModel<>(
          () -> 0,
          (total, amount) -> {
            int next = total + Integer.parseInt(amount);
            return new Step<>(next, String.valueOf(next));
          });

  private static final TextModel<List<String>> QUEUE =
      new TextModel<>(
          List::of,
          (items, input) -> {
            if (!input.equals("take")) {
              return new Step<>(Stream.concat(items.stream(), Stream.of(input)).toList(), "ok");
            }
            return new Step<>(
                items.stream().skip(1).toList(), items.isEmpty() ? "empty" : items.getFirst());
          });

  /** Transactions on two registers: each reads both, and may then set one. */
  private static final TextModel<String> TRANSACTIONS =
      new TextModel<>(
          () -> "00",
          (xy, input) ->
              switch (input) {
                case "setX" -> new Step<>("1" + xy.charAt(1), xy);
                case "setY" -> new Step<>(xy.charAt(0) + "1", xy);
                default -> new Step<>(xy, xy);
              });

  /** Its states are large, so that it exhausts the budget quickly. */
  private static final TextModel<String> LOG =
      new TextModel<>(() -> ".".repeat(10_000), (log, input) -> new Step<>(input + log, "ok"));

  /** Only trying all 20! orders of these appends could show that the last output is impossible. */
  private static final String HARD = repeat(20, i -> "0-1 a:" + i + " ok") + "; 2-3 a:x wrong";

  /** Parses operations such as {@code 0-5 input output; 3- pendingInput}. */
  private static ModelVerdict check(TextModel<?> model, String history) {
    List<Operation<String, Object>> operations = new ArrayList<>();
    for (String operation : history.split("; ", -1)) {
      String[] words = operation.split("[- ]", -1);
      long call = Long.parseLong(words[0]);
      Optional<Operation.Return<Object>> returned =
          Optional.of(words[1])
              .filter(end -> !end.isEmpty())
              .map(Long::parseLong)
              .map(end -> new Operation.Return<>(words[3], end, end / 1e3));
      int id = operations.size();
      operations.add(new Operation<>(id, id, words[2], call, call / 1e3, returned));
    }
    return ModelChecker.check(model, operations);
  }

  private static String repeat(int count, IntFunction<String> operation) {
    return IntStream.range(0, count).mapToObj(operation).collect(Collectors.joining("; "));
  }

  private static String increments(int count) {
    return repeat(count, i -> (2 * i) + "-" + (2 * i + 1) + " +1 " + (i + 1));
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          counter | overlapping calls swap     | legal | 0-3 +1 3; 1-4 +2 2
          counter | sequential calls do not    | 0     | 0-1 +1 3; 2-4 +2 2
          counter | lost update                | 1     | 0-3 +1 1; 1-4 +1 1
          counter | only pending calls         | legal | 0- +1
          counter | pending, executed late     | legal | 0- +1; 1-2 +0 0; 3-4 +0 1
          counter | pending, executed twice    | 1     | 0- +1; 1-2 +0 2
          counter | pending, executed early    | 1     | 0- +1; 1-2 +0 2; 3- +1
          counter | pending, saved for later   | legal | 0- +1; 0- +2; 0- +3; 1-2 +0 3; 3-4 +0 4
          counter | ambiguous, executed late   | legal | 0-1 +1 ?; 2-3 +0 0; 4-5 +0 1
          counter | ambiguous, then undone     | 2     | 0-1 +1 ?; 2-3 +0 1; 4-5 +0 0
          counter | the reader is innocent     | 0     | 0-9 +1 7; 1-2 +0 1
          counter | independent partitions     | legal | 0-1 a:+1 1; 2-3 b:+1 1
          counter | the earlier violation wins | 1     | 0-9 a:+1 5; 2-3 b:+1 5; 4-5 c:+1 5
          queue   | overlapping adds swap      | legal | 0-2 a ok; 1-3 b ok; 4-5 take b; 6-7 take a
          queue   | out of order               | 2     | 0-1 a ok; 2-3 b ok; 4-5 take b
          queue   | delivered twice            | 2     | 0-1 a ok; 2-4 take a; 3-5 take a
          queue   | lost item                  | 1     | 0-1 a ok; 3-4 take empty
          queue   | taken by a pending call    | legal | 0-1 a ok; 2- take; 3-4 take empty
          txn     | serial                     | legal | 0-5 setX 01; 1-6 setY 00; 2-3 read 01
          txn     | write skew                 | 1     | 0-5 setX 00; 1-6 setY 00
          txn     | long fork                  | 3     | 0- setX; 0- setY; 1-3 read 10; 2-4 read 01
          """)
  void findsTheFirstImpossibleResult(String model, String name, String culprit, String history) {
    ModelVerdict verdict =
        check(
            switch (model) {
              case "counter" -> COUNTER;
              case "queue" -> QUEUE;
              default -> TRANSACTIONS;
            },
            history);
    if (culprit.equals("legal")) {
      assertThat(verdict).as(name).isInstanceOf(Legal.class);
    } else {
      assertThat(((Illegal) verdict).operations().getLast()).as(name).hasToString(culprit);
    }
  }

  @Test
  void checksALongHistoryWithoutRecursion() {
    assertThat(check(COUNTER, increments(30_000))).isInstanceOf(Legal.class);
  }

  @Test
  void doesNotTryEverySubsetOfEqualPendingCalls() {
    String pending = repeat(200, _ -> "0- +1");
    assertThat(check(COUNTER, pending + "; 1-2 +0 200")).isInstanceOf(Legal.class);
    assertThat(check(COUNTER, pending + "; 1-2 +0 201")).isInstanceOf(Illegal.class);
  }

  @Test
  @Tag("long")
  void isUndecidedIfAnyPartitionExceedsTheBudget() {
    assertThat(check(LOG, "0-1 b:x ok; " + HARD))
        .isInstanceOfSatisfying(
            Undecided.class, it -> GoldenFile.assertMatches("model-undecided", it.message()));
  }

  @Test
  void isUndecidedIfTheStatesOutgrowTheMemoryBudget() {
    String appends = repeat(2500, i -> (2 * i) + "-" + (2 * i + 1) + " x ok");
    record Large(int number) {
      @Override
      public String toString() {
        return ".".repeat(30_000);
      }
    }
    var model =
        new TextModel<>(
            () -> new Large(0), (old, _) -> new Step<>(new Large(old.number + 1), "ok"));
    assertThat(check(model, appends)).isInstanceOf(Undecided.class);
  }

  @Test
  @Tag("long")
  void hashCollisionsNeitherMergeStatesNorEscapeTheBudget() {
    // "Aa" and "BB" have the same hash, and so do all their concatenations of one length.
    var model =
        new TextModel<>(
            () -> "",
            (log, it) -> it.equals("get") ? new Step<>(log, log) : new Step<>(log + it, "ok"));
    assertThat(check(model, "0-1 Aa ok; 0-1 BB ok; 2-3 get BBAa")).isInstanceOf(Legal.class);
    String pairs = repeat(30, i -> "%d-%<d Aa ok; %<d-%<d BB ok".formatted(i));
    assertThat(check(model, pairs + "; 40-41 get wrong")).isInstanceOf(Undecided.class);
  }

  @Test
  void anIllegalPartitionWinsOverUndecidedOnes() {
    String hard = repeat(30, i -> HARD.replace("a:", i + ":"));
    assertThat(check(LOG, hard + "; 8-9 b:x wrong")).isInstanceOf(Illegal.class);
  }

  @Test
  void explainsViolations() {
    String prefix = "x".repeat(200);
    GoldenFile.assertMatches(
        "model-violations",
        Stream.of(
                check(COUNTER, increments(9) + "; 20-25 +0 8; " + repeat(5, _ -> "21- +2")),
                check(QUEUE, "0-1 q:" + prefix + "a ok; 2-3 q:take " + prefix + "\nb"),
                check(new TextModel<>(() -> "", (state, _) -> new Step<>(state, 1L)), "0-1 get 1"))
            .map(verdict -> ((Illegal) verdict).message())
            .collect(Collectors.joining("\n\n")));
  }

  @Test
  @SuppressWarnings("NullAway") // authors need not use a nullness checker
  void blamesABrokenModel() {
    assertBug(COUNTER, "step(0, x) threw java.lang.NumberFormatException");
    assertBug(new TextModel<>(() -> null, COUNTER.function), "initial() returned null");
    assertBug(new TextModel<>(() -> 0, (_, _) -> null), "step(0, x) returned null");
    assertBug(new TextModel<>(() -> 0, (_, _) -> new Step<>(0, null)), "must not be null");
    assertBug(new TextModel<>(() -> 0, (_, _) -> new Step<>(0, new byte[1])), "need equals");
    assertBug(
        new TextModel<>(ArrayDeque<String>::new, (items, it) -> new Step<>(items, items.add(it))),
        "need equals");
    assertBug(
        new TextModel<>(ArrayList<String>::new, (items, it) -> new Step<>(items, items.add(it))),
        "modified the state");
  }

  private static void assertBug(TextModel<?> model, String problem) {
    assertThatIllegalStateException()
        .isThrownBy(() -> check(model, "0-1 x ok"))
        .withMessageContainingAll("bug in the test's model", problem);
  }
}
