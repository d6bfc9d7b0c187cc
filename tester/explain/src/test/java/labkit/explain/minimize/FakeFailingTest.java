package labkit.explain.minimize;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import labkit.explain.minimize.FailureMinimizer.Result;
import labkit.explain.minimize.FailureMinimizer.TestRerun;
import labkit.simulator.UntimedWork;
import labkit.simulator.choices.AllowedInjections;
import labkit.simulator.choices.ChoiceKind;
import labkit.simulator.choices.Injection;
import labkit.simulator.choices.InjectionRecordingLevel;

/** A stand-in for a failing test, with numbered choices and a known condition for failing. */
final class FakeFailingTest implements TestRerun {

  private final int choices;
  private final Predicate<Set<Integer>> fails;
  private final Map<Long, Predicate<Set<Integer>>> withOtherSeeds = new HashMap<>();
  private final Set<Integer> dependentChoices = new HashSet<>();
  private long switches = 100;
  private Function<Set<Integer>, UntimedWork.Cost> modelChecks =
      _ -> new UntimedWork.Cost(0, false);
  int runs;

  /**
   * Creates a test that behaves alike for all seeds.
   *
   * @param choices how many choices an unrestricted run injects
   * @param fails decides from the injected choices whether a run fails
   */
  FakeFailingTest(int choices, Predicate<Set<Integer>> fails) {
    this.choices = choices;
    this.fails = fails;
  }

  /** Uses a different failure condition for one seed. */
  FakeFailingTest withSeed(long seed, Predicate<Set<Integer>> failsThen) {
    withOtherSeeds.put(seed, failsThen);
    return this;
  }

  /** Makes a choice arise only if the previous one was injected. */
  FakeFailingTest withDependentChoice(int choice) {
    dependentChoices.add(choice);
    return this;
  }

  FakeFailingTest withSwitches(long count) {
    switches = count;
    return this;
  }

  FakeFailingTest withUndecidedHistory(Predicate<Set<Integer>> isUndecided) {
    modelChecks = injected -> new UntimedWork.Cost(1, isUndecided.test(injected));
    return this;
  }

  static long id(int choice) {
    return Long.MIN_VALUE + 1_000_003L * choice;
  }

  static ChoiceKind kind(int choice) {
    return ChoiceKind.values()[choice % 3];
  }

  @Override
  public Result run(
      long seed, AllowedInjections allowed, InjectionRecordingLevel recorder, Duration limit) {
    runs++;
    Set<Integer> injected = new HashSet<>();
    List<Injection> taken = new ArrayList<>();
    for (int choice = 0; choice < choices; choice++) {
      boolean comesUp = !dependentChoices.contains(choice) || injected.contains(choice - 1);
      if (comesUp && allowed.allows(id(choice), kind(choice))) {
        injected.add(choice);
        taken.add(new Injection(id(choice), kind(choice), 1, choice, "T" + choice, "", ""));
      }
    }
    boolean failed = withOtherSeeds.getOrDefault(seed, fails).test(injected);
    return new Result(
        failed ? Optional.of("it failed") : Optional.empty(),
        Duration.ofSeconds(1),
        switches,
        taken,
        modelChecks.apply(injected));
  }
}
