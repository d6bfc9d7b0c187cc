package labkit.explain.minimize;

import java.time.Duration;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import labkit.simulator.UntimedWork;
import labkit.simulator.choices.AllowedInjections;
import labkit.simulator.choices.ChoiceKind;
import labkit.simulator.choices.Injection;
import labkit.simulator.choices.InjectionList;
import labkit.simulator.choices.InjectionRecordingLevel;

/**
 * Finds the few injected faults and delays that a simulated failure needs. It first injects
 * nothing, which is enough for more than half of the kit's mutants (solutions with planted bugs).
 * Then it tries each {@link ChoiceKind} (kind of injection) alone, with this seed or nearby ones,
 * and finally ever smaller subsets. This order proved cheapest on the mutants.
 */
public final class FailureMinimizer {

  /**
   * Limits the total cost of a search. It counts runs and thread switches rather than seconds, so
   * that a failure's explanation rarely depends on the machine's speed.
   */
  public record Budget(int runs, long switches) {

    /** When the user asks with {@code make why}: about 20 s of CPU time. */
    public static final Budget THOROUGH = new Budget(400, 12_000_000);

    /** After any simulated failure: about 5 s of CPU time. */
    public static final Budget QUICK = new Budget(60, 750_000);

    /** For a {@code @SimulatedTest}, whose runs are usually much shorter than a lab test's. */
    static final Budget STANDALONE = new Budget(300, 750_000);
  }

  /** Reruns the failed test with a subset of its faults and delays. */
  public interface TestRerun {

    /** The run is cut off when its virtual time reaches the limit. */
    Result run(
        long seed, AllowedInjections allowed, InjectionRecordingLevel recording, Duration limit);
  }

  /**
   * The result of a rerun, with the faults and delays that were injected.
   *
   * @param failureKey equal for the same kind of failure; empty if the run passed
   * @param time the run's virtual time
   * @param switches the run's cost in thread switches, scaled up if the run used a lot of CPU time
   * @param modelChecks the cost of checking histories against a model, which causes no switches
   */
  public record Result(
      Optional<String> failureKey,
      Duration time,
      long switches,
      List<Injection> injected,
      UntimedWork.Cost modelChecks) {

    /** The run's whole cost, in thread switches. */
    long cost() {
      long checks =
          modelChecks.isOverBudget()
              ? UNDECIDED_CHECK_SWITCHES
              : modelChecks.steps() / MODEL_STEPS_PER_SWITCH;
      return switches + checks;
    }

    Set<ChoiceKind> kinds() {
      Set<ChoiceKind> kinds = EnumSet.noneOf(ChoiceKind.class);
      injected.forEach(injection -> kinds.add(injection.kind()));
      return kinds;
    }
  }

  // Rough equivalents in CPU time.
  private static final int MODEL_STEPS_PER_SWITCH = 20;
  private static final int UNDECIDED_CHECK_SWITCHES = 400_000;

  private static final String UNDECIDED_VERDICT =
      "not minimized, because each rerun could repeat a linearizability search that ran out of budget";

  /** A longer list would not help the user, because most of its items merely shift the timing. */
  private static final int MAX_LISTED = 5;

  /** For runs too long to minimize within {@link Budget#QUICK}. */
  private static final String INCONCLUSIVE_VERDICT =
      "a quick search was inconclusive; to search longer, add why to"
          + " the replay command (make why ...)";

  private static final int MAX_NEARBY_SEEDS = 20;

  private static final Duration NO_LIMIT = Duration.ofHours(1);

  /** Attempts to reproduce are cut off at this multiple of the original failure's virtual time. */
  private static final double TIME_LIMIT_FACTOR = 1.2;

  private static final Duration MIN_TIME_LIMIT = Duration.ofMillis(100);

  private final TestRerun test;
  private final long seed;
  private final Budget budget;
  private final Result original;
  private int runs;
  private long switches;

  private FailureMinimizer(TestRerun test, long seed, Budget budget, Result original) {
    this.test = test;
    this.seed = seed;
    this.budget = budget;
    this.original = original;
  }

  /** Minimizes and explains a failure of a {@code @SimulatedTest}, which runs outside any lab. */
  public static List<String> explainSimulatedTest(TestRerun test, long seed) {
    return minimize(test, seed, Budget.STANDALONE).lines(/* describeRpc= */ name -> name);
  }

  public static MinimalInjections minimize(TestRerun test, long seed, Budget budget) {
    Result original = test.run(seed, AllowedInjections.ALL, InjectionRecordingLevel.IDS, NO_LIMIT);
    return original.failureKey().isEmpty()
        ? MinimalInjections.of("the failure did not recur when the seed was rerun", seed)
        : new FailureMinimizer(test, seed, budget, original).explain();
  }

  private MinimalInjections explain() {
    if (original.modelChecks().isOverBudget()) {
      return MinimalInjections.of(UNDECIDED_VERDICT, seed);
    }
    if (reproduce(seed, AllowedInjections.NONE).isPresent()) {
      return explainNothingInjected(seed);
    }
    Optional<StartingPoint> start = trySingleKinds(seed);
    if (start.isEmpty() && budget.equals(Budget.THOROUGH)) {
      start = tryNearbySeeds();
    }
    StartingPoint from = start.orElseGet(() -> new StartingPoint(seed, original));
    if (from.result.injected().isEmpty()) {
      return explainNothingInjected(from.seed);
    }
    if (budget.equals(Budget.QUICK) && !canAfford(minRunsNeeded(from.result))) {
      return MinimalInjections.of(INCONCLUSIVE_VERDICT, seed);
    }
    List<Injection> smallest = reduce(from);
    boolean isUnfinished = isBudgetSpent() && smallest.size() > MAX_LISTED;
    return isUnfinished && budget.equals(Budget.QUICK)
        ? MinimalInjections.of(INCONCLUSIVE_VERDICT, seed)
        : explainInjections(from.seed, smallest);
  }

  /** The runs for two binary searches over the injections. A smaller budget would be wasted. */
  private static int minRunsNeeded(Result failing) {
    return 2 * (Integer.SIZE - Integer.numberOfLeadingZeros(failing.injected().size()));
  }

  /** A failing run whose injections the search goes on to reduce. */
  private record StartingPoint(long seed, Result result) {}

  private Optional<StartingPoint> trySingleKinds(long runSeed) {
    return original.kinds().stream()
        .takeWhile(_ -> !isBudgetSpent())
        .flatMap(kind -> reproduce(runSeed, new AllowedInjections.Kinds(Set.of(kind))).stream())
        .min(Comparator.comparingInt(result -> result.injected().size()))
        .map(result -> new StartingPoint(runSeed, result));
  }

  // Another seed often exposes the same bug more simply.
  private Optional<StartingPoint> tryNearbySeeds() {
    for (long next = seed + 1; next <= seed + MAX_NEARBY_SEEDS && !isBudgetSpent(); next++) {
      long runSeed = next;
      Optional<StartingPoint> found =
          reproduce(runSeed, AllowedInjections.NONE)
              .map(result -> new StartingPoint(runSeed, result))
              .or(() -> trySingleKinds(runSeed));
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  /** After each rerun that still fails, keeps only what it actually injected. */
  private List<Injection> reduce(StartingPoint from) {
    ListReduction<Injection> injections =
        new ListReduction<>(
            from.result.injected(),
            subset -> reproduce(from.seed, allowOnly(subset)).map(Result::injected),
            this::isBudgetSpent);
    injections.removeGroups(Injection::kind);
    injections.removeSuffix();
    injections.removeGroups(Injection::kind);
    injections.removeChunks();
    return injections.smallest();
  }

  private MinimalInjections explainNothingInjected(long runSeed) {
    String suffix = runSeed == seed ? "" : ", as seed " + runSeed + " shows";
    String verdict = "the failure needs no faults or delays beyond the test's fixed steps" + suffix;

    return new MinimalInjections(verdict, List.of(), runSeed, InjectionList.NONE);
  }

  private MinimalInjections explainInjections(long runSeed, List<Injection> smallest) {
    Optional<Result> described =
        reproduce(runSeed, allowOnly(smallest), InjectionRecordingLevel.DETAILS);
    if (described.isEmpty()) {
      String verdict =
          "not deterministic: the same faults and delays caused a failure once, but not on a rerun";
      return MinimalInjections.of(verdict, seed);
    }
    List<Injection> injections = described.get().injected();

    String count =
        String.format(
            Locale.ROOT, "%,d of %,d events", injections.size(), original.injected().size());
    int maxListed = budget.equals(Budget.STANDALONE) ? 2 * MAX_LISTED : MAX_LISTED;
    if (injections.size() > maxListed) {
      String verdict =
          "the failure probably depends on precise timing (the search kept " + count + ")";
      return MinimalInjections.of(verdict, seed);
    }
    String suffix = runSeed == seed ? ":" : " when run with seed " + runSeed + ":";
    String verdict = "the failure needs only " + count + suffix;
    return new MinimalInjections(verdict, injections, runSeed, InjectionList.format(injections));
  }

  // ---- Runs within the budget

  /** Reruns with only these injections allowed; empty unless it fails like the original. */
  private Optional<Result> reproduce(long runSeed, AllowedInjections allowed) {
    return reproduce(runSeed, allowed, InjectionRecordingLevel.IDS);
  }

  private Optional<Result> reproduce(
      long runSeed, AllowedInjections allowed, InjectionRecordingLevel recording) {
    long nanos =
        Math.max(MIN_TIME_LIMIT.toNanos(), (long) (original.time().toNanos() * TIME_LIMIT_FACTOR));
    Result result = test.run(runSeed, allowed, recording, Duration.ofNanos(nanos));
    runs++;
    switches += result.cost();
    return Optional.of(result).filter(it -> it.failureKey().equals(original.failureKey()));
  }

  private boolean isBudgetSpent() {
    return !canAfford(1);
  }

  /** Assumes that each further run costs as much as the original. */
  private boolean canAfford(int moreRuns) {
    return runs + moreRuns <= budget.runs()
        && switches + moreRuns * original.cost() <= budget.switches();
  }

  private static AllowedInjections allowOnly(List<Injection> injections) {
    return new AllowedInjections.Only(
        injections.stream().map(Injection::id).collect(Collectors.toSet()));
  }
}
