package labkit.explain.minimize;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import labkit.GoldenFile;
import labkit.explain.minimize.FailureMinimizer.Budget;
import labkit.explain.minimize.FailureMinimizer.Result;
import labkit.explain.minimize.FailureMinimizer.TestRerun;
import labkit.simulator.UntimedWork;
import labkit.simulator.choices.ChoiceKind;
import labkit.simulator.choices.Injection;
import labkit.simulator.choices.InjectionList;
import labkit.simulator.choices.InjectionRecordingLevel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Minimization of fake failures whose causes are known. */
class FailureMinimizerTest {

  private static final long SEED = 7;

  @Test
  void doesNotMinimizeARunWithAnUndecidedHistory() {
    FakeFailingTest test = new FakeFailingTest(50, _ -> true).withUndecidedHistory(_ -> true);
    assertThat(explain(test).verdict()).startsWith("not minimized");
    assertThat(test.runs).isEqualTo(1);
  }

  @Test
  void undecidedRerunsSoonSpendTheBudget() {
    FakeFailingTest test =
        new FakeFailingTest(50, it -> it.size() == 50).withUndecidedHistory(it -> it.size() < 50);
    assertThat(FailureMinimizer.minimize(test, SEED, Budget.QUICK).verdict())
        .contains("inconclusive");
    assertThat(test.runs).isEqualTo(3);
  }

  @Test
  void needsOneRerunIfNoFaultIsRequired() {
    FakeFailingTest test = new FakeFailingTest(5000, _ -> true);

    MinimalInjections why = FailureMinimizer.minimize(test, SEED, Budget.QUICK);

    assertThat(why.verdict()).contains("needs no faults");
    assertThat(why.only()).isEqualTo("none");
    assertThat(test.runs).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2500, 4999})
  void aSingleChoiceIsFound(int choice) {
    MinimalInjections why =
        explain(new FakeFailingTest(5000, injected -> injected.contains(choice)));

    assertThat(ids(why)).containsExactly(FakeFailingTest.id(choice));
    assertThat(why.verdict()).contains("needs only");
  }

  @Test
  void severalChoicesOfDifferentKindsAreFound() {
    Set<Integer> needed = Set.of(17, 1503, 3000, 4444);

    MinimalInjections why =
        explain(new FakeFailingTest(5000, injected -> injected.containsAll(needed)));

    assertThat(ids(why))
        .containsExactly(
            FakeFailingTest.id(17),
            FakeFailingTest.id(1503),
            FakeFailingTest.id(3000),
            FakeFailingTest.id(4444));
  }

  /** The failure has two independent causes, and the result must not contain both. */
  @Test
  void keepsOnlyOneOfTwoCauses() {
    FakeFailingTest test =
        new FakeFailingTest(
            900, injected -> injected.containsAll(Set.of(5, 8)) || injected.contains(700));

    assertThat(ids(explain(test))).hasSizeBetween(1, 2);
  }

  @Test
  void keepsPrerequisiteOfNeededChoice() {
    FakeFailingTest test =
        new FakeFailingTest(300, injected -> injected.contains(101)).withDependentChoice(101);

    assertThat(ids(explain(test)))
        .containsExactly(FakeFailingTest.id(100), FakeFailingTest.id(101));
  }

  @Test
  void reportedChoicesReproduceTheFailure() {
    Set<Integer> needed = Set.of(40, 41, 42);
    FakeFailingTest test = new FakeFailingTest(100, injected -> injected.containsAll(needed));
    MinimalInjections why = explain(test);

    Result replayed =
        test.run(
            why.seed(),
            InjectionList.parse(why.only()),
            InjectionRecordingLevel.IDS,
            Duration.ofSeconds(2));

    assertThat(replayed.failureKey()).contains("it failed");
    assertThat(replayed.injected()).hasSize(3);
  }

  @Test
  void reportsPreciseTimingIfManyChoicesAreNeeded() {
    Set<Integer> needed = Set.copyOf(IntStream.range(100, 140).boxed().toList());

    MinimalInjections why =
        explain(new FakeFailingTest(2000, injected -> injected.containsAll(needed)));

    assertThat(why.verdict()).contains("precise timing");
    assertThat(why.verdict()).contains("40 of 2,000");
    assertThat(why.injections()).isEmpty();
    assertThat(why.only()).isEmpty();
  }

  @Test
  void prefersNearbySeedWithSimplerFailure() {
    Set<Integer> needed = Set.copyOf(IntStream.range(100, 140).boxed().toList());
    FakeFailingTest test =
        new FakeFailingTest(2000, injected -> injected.containsAll(needed))
            .withSeed(SEED + 4, injected -> injected.contains(30));

    MinimalInjections why = explain(test);

    assertThat(why.seed()).isEqualTo(SEED + 4);
    assertThat(ids(why)).containsExactly(FakeFailingTest.id(30));
    assertThat(why.verdict()).contains("seed 11");
  }

  @Test
  void reportsFailureThatDoesNotReproduce() {
    assertThat(explain(new FakeFailingTest(10, _ -> false)).verdict()).contains("did not recur");
  }

  /** A rerun that fails in a different way counts as passing. */
  @Test
  void ignoresDifferentFailure() {
    FakeFailingTest inner = new FakeFailingTest(200, injected -> injected.contains(66));
    TestRerun test =
        (seed, allowed, notes, limit) -> {
          Result result = inner.run(seed, allowed, notes, limit);
          boolean isOther = result.failureKey().isEmpty();
          return new Result(
              Optional.of(isOther ? "another failure" : "it failed"),
              result.time(),
              result.switches(),
              result.injected(),
              new UntimedWork.Cost(0, false));
        };

    assertThat(ids(FailureMinimizer.minimize(test, SEED, Budget.THOROUGH)))
        .containsExactly(FakeFailingTest.id(66));
  }

  @Tag("long")
  @Test
  void aSearchEndsWithItsBudget() {
    FakeFailingTest test = new FakeFailingTest(100_000, injected -> injected.size() > 60_000);

    MinimalInjections why = FailureMinimizer.minimize(test, SEED, Budget.QUICK);

    assertThat(test.runs).isLessThanOrEqualTo(Budget.QUICK.runs() + 2);
    assertThat(why.verdict()).contains("inconclusive");
  }

  @Test
  void givesUpEarlyOnLongRuns() {
    FakeFailingTest test =
        new FakeFailingTest(500, injected -> injected.size() > 300).withSwitches(1_000_000);

    MinimalInjections why = FailureMinimizer.minimize(test, SEED, Budget.QUICK);

    assertThat(test.runs).isEqualTo(2);
    assertThat(why.verdict()).contains("inconclusive");
    assertThat(why.only()).isEmpty();
  }

  /** Such a search would take many times as long as the run and still be inconclusive. */
  @Test
  void skipsSearchThatCannotFinishWithinBudget() {
    FakeFailingTest test =
        new FakeFailingTest(5000, injected -> injected.contains(2500) && injected.contains(2501))
            .withSwitches(43_000);

    MinimalInjections why = FailureMinimizer.minimize(test, SEED, Budget.QUICK);

    assertThat(test.runs).isLessThan(10);
    assertThat(why.verdict()).contains("inconclusive");
  }

  @Tag("golden")
  @Test
  void explanationsMatchGoldenFile() {
    FakeFailingTest timing = new FakeFailingTest(90, injected -> injected.size() > 80);
    FakeFailingTest slow =
        new FakeFailingTest(90, injected -> injected.size() > 80).withSwitches(1_000_000);
    FakeFailingTest simplerNearby =
        new FakeFailingTest(90, injected -> injected.size() > 80)
            .withSeed(SEED + 4, injected -> injected.contains(30));
    String text =
        Stream.of(
                explain(failingInAllSeeds()),
                explain(new FakeFailingTest(90, injected -> injected.contains(31))),
                explain(simplerNearby),
                explain(timing),
                FailureMinimizer.minimize(slow, SEED, Budget.QUICK),
                explain(new FakeFailingTest(10, _ -> false)))
            .flatMap(why -> why.lines(name -> name).stream())
            .collect(Collectors.joining("\n"));

    GoldenFile.assertMatches("minimization", text);
  }

  @Tag("golden")
  @Test
  void faultDescriptionsMatchGoldenFile() {
    StringBuilder text = new StringBuilder();
    for (ChoiceKind kind : ChoiceKind.values()) {
      Injection choice = new Injection(1, kind, 110, 1_500_000_000, "S1", "", "");
      text.append("%s: %s\n".formatted(kind, MinimalInjections.describe(choice, name -> name)));
    }

    GoldenFile.assertMatches("faults-and-delays", text.toString());
  }

  private static FakeFailingTest failingInAllSeeds() {
    return new FakeFailingTest(10, _ -> true);
  }

  private static MinimalInjections explain(FakeFailingTest test) {
    return FailureMinimizer.minimize(test, SEED, Budget.THOROUGH);
  }

  private static List<Long> ids(MinimalInjections why) {
    return why.injections().stream().map(Injection::id).toList();
  }
}
