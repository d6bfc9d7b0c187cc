package labkit.runner.workers;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import labkit.GoldenFile;
import labkit.runner.workers.FailureExplanation.Kind;
import labkit.runner.workers.FailureMinimizer.Budget;
import labkit.runner.workers.FailureMinimizer.Result;
import labkit.runner.workers.FailureMinimizer.TestRerun;
import labkit.simulator.AdverseChoice;
import labkit.simulator.ChoiceKind;
import labkit.simulator.ChoiceRecorder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** From thousands of choices to those that a failure takes, and what is said of them. */
class FailureMinimizerTest {

  private static final long SEED = 7;

  @Test
  void aFailureThatTakesNothingIsFoundByOneRun() {
    InventedTest test = new InventedTest(5000, _ -> true);

    FailureExplanation why = FailureMinimizer.of(test, SEED, Budget.SHORT);

    assertThat(why.kind()).isEqualTo(Kind.NOTHING_INJECTED);
    assertThat(why.only()).isEqualTo("none");
    assertThat(test.runs).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2500, 4999})
  void aSingleChoiceIsFound(int choice) {
    FailureExplanation why = explain(new InventedTest(5000, adverse -> adverse.contains(choice)));

    assertThat(ids(why)).containsExactly(InventedTest.id(choice));
    assertThat(why.kind()).isEqualTo(Kind.FEW_CHOICES);
  }

  @Test
  void severalChoicesOfDifferentKindsAreFound() {
    Set<Integer> needed = Set.of(17, 1503, 3000, 4444);

    FailureExplanation why =
        explain(new InventedTest(5000, adverse -> adverse.containsAll(needed)));

    assertThat(ids(why))
        .containsExactly(
            InventedTest.id(17),
            InventedTest.id(1503),
            InventedTest.id(3000),
            InventedTest.id(4444));
  }

  /** One choice makes up for another: what is left is one of the two ways, not both. */
  @Test
  void ofTwoWaysToFailOneIsLeft() {
    InventedTest test =
        new InventedTest(
            900, adverse -> adverse.containsAll(Set.of(5, 8)) || adverse.contains(700));

    assertThat(ids(explain(test))).hasSizeBetween(1, 2);
  }

  @Test
  void aChoiceThatOnlyComesUpAfterAnotherIsKeptWithIt() {
    InventedTest test = new InventedTest(300, adverse -> adverse.contains(101)).follows(101);

    assertThat(ids(explain(test))).containsExactly(InventedTest.id(100), InventedTest.id(101));
  }

  @Test
  void whatItSaysIsWhatFails() {
    Set<Integer> needed = Set.of(40, 41, 42);
    InventedTest test = new InventedTest(100, adverse -> adverse.containsAll(needed));
    FailureExplanation why = explain(test);

    Result replayed =
        test.run(
            why.seed(),
            ChoiceList.parse(why.only()),
            ChoiceRecorder.IDENTITIES,
            Duration.ofSeconds(2));

    assertThat(replayed.failure()).contains("it failed");
    assertThat(replayed.adverse()).hasSize(3);
  }

  @Test
  void manyChoicesAreAnAlignmentAndNoneIsListed() {
    Set<Integer> needed = Set.copyOf(IntStream.range(100, 140).boxed().toList());

    FailureExplanation why =
        explain(new InventedTest(2000, adverse -> adverse.containsAll(needed)));

    assertThat(why.kind()).isEqualTo(Kind.PRECISE_TIMING);
    assertThat(why.verdict()).contains("40 of 2,000");
    assertThat(why.choices()).isEmpty();
    assertThat(why.only()).isEmpty();
  }

  @Test
  void aSeedNearbyThatShowsItMoreSimplyIsTaken() {
    Set<Integer> needed = Set.copyOf(IntStream.range(100, 140).boxed().toList());
    InventedTest test =
        new InventedTest(2000, adverse -> adverse.containsAll(needed))
            .withSeed(SEED + 4, adverse -> adverse.contains(30));

    FailureExplanation why = explain(test);

    assertThat(why.seed()).isEqualTo(SEED + 4);
    assertThat(ids(why)).containsExactly(InventedTest.id(30));
    assertThat(why.verdict()).contains("seed 11");
  }

  @Test
  void aFailureThatDoesNotComeAgainIsNotExplained() {
    assertThat(explain(new InventedTest(10, _ -> false)).kind()).isEqualTo(Kind.NOT_REPRODUCED);
  }

  /** What has failed in another way has passed. */
  @Test
  void anotherFailureIsNoFailure() {
    InventedTest inner = new InventedTest(200, adverse -> adverse.contains(66));
    TestRerun test =
        (seed, allowed, notes, limit) -> {
          Result result = inner.run(seed, allowed, notes, limit);
          boolean isOther = result.failure().isEmpty();
          return new Result(
              Optional.of(isOther ? "another failure" : "it failed"),
              result.time(),
              result.switches(),
              result.adverse());
        };

    assertThat(ids(FailureMinimizer.of(test, SEED, Budget.PATIENT)))
        .containsExactly(InventedTest.id(66));
  }

  @Test
  void overSeedsItSaysWhatTheFailureNeeds() {
    FailureExplanation why = explain(new InventedTest(90, adverse -> adverse.contains(31)));

    // Of 20 seeds, all fail; all fail with only that kind of choice, and none without it.
    assertThat(numbersIn(why.needs())).containsExactly("20", "20", "20", "0");
  }

  @Tag("long")
  @Test
  void aSearchEndsWithItsBudget() {
    InventedTest test = new InventedTest(100_000, adverse -> adverse.size() > 60_000);

    FailureExplanation why = FailureMinimizer.of(test, SEED, Budget.SHORT);

    assertThat(test.runs).isLessThanOrEqualTo(Budget.SHORT.runs() + 2);
    assertThat(why.kind()).isEqualTo(Kind.INCONCLUSIVE);
  }

  /** Two runs of a minute each are enough to say that a short search cannot tell more. */
  @Test
  void ofLongRunsThereAreFew() {
    InventedTest test =
        new InventedTest(500, adverse -> adverse.size() > 300).ofSwitches(1_000_000);

    FailureExplanation why = FailureMinimizer.of(test, SEED, Budget.SHORT);

    assertThat(test.runs).isEqualTo(2);
    assertThat(why.kind()).isEqualTo(Kind.INCONCLUSIVE);
    assertThat(why.only()).isEmpty();
  }

  /** It could not end, so it would take many times as long as the run and say nothing. */
  @Test
  void aSearchThatCannotEndDoesNotBegin() {
    InventedTest test =
        new InventedTest(5000, adverse -> adverse.contains(2500) && adverse.contains(2501))
            .ofSwitches(43_000);

    FailureExplanation why = FailureMinimizer.of(test, SEED, Budget.SHORT);

    assertThat(test.runs).isLessThan(10);
    assertThat(why.kind()).isEqualTo(Kind.INCONCLUSIVE);
  }

  @Test
  void countsTheSeedsThatFailWithNothingInjected() {
    assertThat(numbersIn(explain(failingInAllSeeds()).needs())).containsExactly("20", "20");
    assertThat(numbersIn(explain(failingInTwoSeeds()).needs())).containsExactly("2", "20");
  }

  @Tag("golden")
  @Test
  void explanationsMatchGoldenFile() {
    InventedTest timing = new InventedTest(90, adverse -> adverse.size() > 80);
    InventedTest slow = new InventedTest(90, adverse -> adverse.size() > 80).ofSwitches(1_000_000);
    InventedTest simplerNearby =
        new InventedTest(90, adverse -> adverse.size() > 80)
            .withSeed(SEED + 4, adverse -> adverse.contains(30));
    String text =
        Stream.of(
                explain(failingInAllSeeds()),
                explain(failingInTwoSeeds()),
                explain(new InventedTest(90, adverse -> adverse.contains(31))),
                explain(simplerNearby),
                explain(timing),
                FailureMinimizer.of(slow, SEED, Budget.SHORT),
                explain(new InventedTest(10, _ -> false)))
            .flatMap(why -> why.lines(name -> name).stream())
            .collect(Collectors.joining("\n"));

    GoldenFile.assertMatches("minimization", text);
  }

  @Tag("golden")
  @Test
  void faultDescriptionsMatchGoldenFile() {
    StringBuilder text = new StringBuilder();
    for (ChoiceKind kind : ChoiceKind.values()) {
      AdverseChoice choice = new AdverseChoice(1, 1, kind, 110, 1_500_000_000, "S1", "", "");
      text.append(
          "%s: %s\n  %s\n"
              .formatted(
                  kind, ChoiceText.of(kind).plural(), ChoiceText.line(choice, name -> name)));
    }

    GoldenFile.assertMatches("faults-and-delays", text.toString());
  }

  private static InventedTest failingInAllSeeds() {
    return new InventedTest(10, _ -> true);
  }

  private static InventedTest failingInTwoSeeds() {
    return new InventedTest(10, _ -> false).withSeed(SEED, _ -> true).withSeed(SEED + 5, _ -> true);
  }

  private static List<String> numbersIn(List<String> lines) {
    return Pattern.compile("\\d+")
        .matcher(String.join("\n", lines))
        .results()
        .map(MatchResult::group)
        .toList();
  }

  private static FailureExplanation explain(InventedTest test) {
    return FailureMinimizer.of(test, SEED, Budget.PATIENT);
  }

  private static List<Long> ids(FailureExplanation why) {
    return why.choices().stream().map(AdverseChoice::id).toList();
  }
}
