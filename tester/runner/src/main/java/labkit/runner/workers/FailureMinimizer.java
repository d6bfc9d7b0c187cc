package labkit.runner.workers;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import labkit.runner.workers.FailureExplanation.Kind;
import labkit.simulator.AdverseChoice;
import labkit.simulator.AllowedChoices;
import labkit.simulator.ChoiceKind;
import labkit.simulator.ChoiceRecorder;

/**
 * Searches for the few adverse choices that a failure needs. It tries first a run without any,
 * which explains more than half of the known mistakes; then one kind of choices alone, with this
 * seed or one of the next; then ever fewer of the seed's own choices. This order was the cheapest
 * on known mistakes.
 */
public final class FailureMinimizer {

  /**
   * Limits the cost of a search. It counts runs and thread switches, not seconds, so that the same
   * failure has the same explanation on each computer, however busy it is.
   *
   * @param switches in all runs together
   */
  record Budget(int runs, long switches) {

    /** For a user who has asked for an explanation: about 20 s of processor time. */
    static final Budget PATIENT = new Budget(400, 12_000_000);

    /** For a user who has not asked: about 5 s of processor time. */
    static final Budget SHORT = new Budget(60, 750_000);

    /** For a {@code @SimulatedTest}, whose runs are usually much shorter than a lab test's. */
    static final Budget STANDALONE = new Budget(300, 750_000);
  }

  /** Repeats the test that has failed, with fewer adverse choices. */
  public interface TestRerun {

    /** Runs the test until it ends, or until a limit in virtual time: then it counts as passed. */
    Result run(long seed, AllowedChoices allowed, ChoiceRecorder recorder, Duration limit);
  }

  /**
   * The result of a run.
   *
   * @param failure has the same text for the same kind of failure; empty if the run passed
   * @param switches the number of thread switches, which measures the work; more if these have
   *     taken much longer than usual
   */
  public record Result(
      Optional<String> failure, Duration time, long switches, List<AdverseChoice> adverse) {

    Set<ChoiceKind> kinds() {
      Set<ChoiceKind> kinds = EnumSet.noneOf(ChoiceKind.class);
      adverse.forEach(choice -> kinds.add(choice.kind()));
      return kinds;
    }
  }

  /** More choices than this say nothing one by one: they only change the timing. */
  private static final int MAX_LISTED = 5;

  /** The runs are so long that a short search cannot tell which choices matter. */
  private static final String ENDED_EARLY =
      "the failure depends on timing or lost messages; to search longer, add why to"
          + " the replay command (make why ...)";

  /** For more kinds than this a comparison over many seeds would say nothing. */
  private static final int MAX_KINDS = 3;

  private static final int NEXT_SEEDS = 20;
  private static final int COMPARED_SEEDS = 20;
  private static final Duration NO_LIMIT = Duration.ofHours(1);

  /** Other runs are given up after this many times the first failure's time. */
  private static final double PATIENCE = 1.2;

  private static final Duration LEAST_LIMIT = Duration.ofMillis(100);

  private final TestRerun test;
  private final long seed;
  private final Budget budget;
  private final Result first;
  private int runs;
  private long switches;

  private FailureMinimizer(TestRerun test, long seed, Budget budget, Result first) {
    this.test = test;
    this.seed = seed;
    this.budget = budget;
    this.first = first;
  }

  /** Minimizes a failure of a {@code @SimulatedTest}, and returns the lines that explain it. */
  public static List<String> explainStandalone(TestRerun test, long seed) {
    return of(test, seed, Budget.STANDALONE).lines(message -> message);
  }

  static FailureExplanation of(TestRerun test, long seed, Budget budget) {
    Result first = test.run(seed, AllowedChoices.ALL, ChoiceRecorder.IDENTITIES, NO_LIMIT);
    return first.failure().isEmpty()
        ? FailureExplanation.of(
            Kind.NOT_REPRODUCED, "the failure did not recur when the seed was rerun", seed, "")
        : new FailureMinimizer(test, seed, budget, first).explain();
  }

  private FailureExplanation explain() {
    if (failing(seed, AllowedChoices.NONE).isPresent()) {
      return needsNone(seed);
    }
    Optional<Start> start = oneKindAlone(seed);
    if (start.isEmpty() && budget.equals(Budget.PATIENT)) {
      start = withNextSeeds();
    }
    Start from = start.orElseGet(() -> new Start(seed, first));
    if (from.result.adverse().isEmpty()) {
      return needsNone(from.seed);
    }
    if (budget.equals(Budget.SHORT) && !canAfford(leastRuns(from.result))) {
      return FailureExplanation.of(Kind.INCONCLUSIVE, ENDED_EARLY, seed, "");
    }
    List<AdverseChoice> smallest = smallest(from);
    boolean isEndedEarly = isOver() && smallest.size() > MAX_LISTED;
    return isEndedEarly && budget.equals(Budget.SHORT)
        ? FailureExplanation.of(Kind.INCONCLUSIVE, ENDED_EARLY, seed, "")
        : explained(from.seed, smallest);
  }

  /**
   * How many runs it takes at least to find the choices that a failure needs: a bisection from each
   * end. With fewer, the result would be that the search has ended early.
   */
  private static int leastRuns(Result failing) {
    return 2 * (Integer.SIZE - Integer.numberOfLeadingZeros(failing.adverse().size()));
  }

  private record Start(long seed, Result result) {}

  private Optional<Start> oneKindAlone(long itsSeed) {
    return first.kinds().stream()
        .takeWhile(_ -> !isOver())
        .flatMap(kind -> failing(itsSeed, new AllowedChoices.Kinds(Set.of(kind))).stream())
        .min(Comparator.comparingInt(result -> result.adverse().size()))
        .map(result -> new Start(itsSeed, result));
  }

  // The same mistake often shows more simply with another seed.
  private Optional<Start> withNextSeeds() {
    for (long next = seed + 1; next <= seed + NEXT_SEEDS && !isOver(); next++) {
      long itsSeed = next;
      Optional<Start> found =
          failing(itsSeed, AllowedChoices.NONE)
              .map(result -> new Start(itsSeed, result))
              .or(() -> oneKindAlone(itsSeed));
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  /** After each run that still fails, it keeps only the choices that were adverse in that run. */
  private List<AdverseChoice> smallest(Start from) {
    ListReduction<AdverseChoice> choices =
        new ListReduction<>(
            from.result.adverse(),
            some -> failing(from.seed, only(some)).map(Result::adverse),
            this::isOver);
    choices.removeGroups(AdverseChoice::kind);
    choices.removeLast();
    choices.removeGroups(AdverseChoice::kind);
    choices.removeChunks();
    return choices.smallest();
  }

  private FailureExplanation needsNone(long itsSeed) {
    String suffix = itsSeed == seed ? "" : ", as seed " + itsSeed + " shows";
    String verdict = "the failure does not depend on any injected fault or delay" + suffix;
    return new FailureExplanation(
        Kind.NOTHING_INJECTED, verdict, List.of(), otherSeeds(itsSeed), itsSeed, ChoiceList.NONE);
  }

  /** A seed also fixes the solution's own random numbers, so other seeds may well pass. */
  private List<String> otherSeeds(long itsSeed) {
    if (!budget.equals(Budget.PATIENT)) {
      return List.of();
    }
    long failing =
        LongStream.range(itsSeed, itsSeed + COMPARED_SEEDS)
            .takeWhile(_ -> !isOver())
            .mapToObj(next -> run(next, AllowedChoices.NONE, ChoiceRecorder.IDENTITIES, NO_LIMIT))
            .filter(result -> result.failure().isPresent())
            .count();
    if (isOver()) {
      return List.of();
    }
    String advice =
        failing < COMPARED_SEEDS
            ? ", so the failure depends on random values such as election timeouts"
            : "";
    return List.of(
        "%d of %d seeds fail with nothing injected%s".formatted(failing, COMPARED_SEEDS, advice));
  }

  private FailureExplanation explained(long itsSeed, List<AdverseChoice> smallest) {
    Optional<Result> described = failing(itsSeed, only(smallest), ChoiceRecorder.WORDS);
    if (described.isEmpty()) {
      return FailureExplanation.of(
          Kind.NONDETERMINISTIC,
          "not deterministic: the same faults and delays caused a failure once, but not"
              + " on a rerun",
          seed,
          "");
    }
    List<AdverseChoice> choices = described.get().adverse();
    List<String> needs =
        budget.equals(Budget.PATIENT) ? compared(itsSeed, described.get().kinds()) : List.of();
    String count =
        String.format(Locale.ROOT, "%,d of %,d events", choices.size(), first.adverse().size());
    if (choices.size() > (budget.equals(Budget.STANDALONE) ? 2 * MAX_LISTED : MAX_LISTED)) {
      String verdict = "the failure depends on precise timing (it needs " + count + ")";
      return new FailureExplanation(Kind.PRECISE_TIMING, verdict, List.of(), needs, seed, "");
    }
    String suffix = itsSeed == seed ? ":" : " when run with seed " + itsSeed + ":";
    return new FailureExplanation(
        Kind.FEW_CHOICES,
        "the failure needs only " + count + suffix,
        choices,
        needs,
        itsSeed,
        ChoiceList.typed(choices));
  }

  /**
   * Counts how many seeds fail with all choices, with one kind only, and without that kind. This
   * often tells something where no single choice does.
   */
  private List<String> compared(long firstSeed, Set<ChoiceKind> kinds) {
    List<String> lines = new ArrayList<>();
    if (kinds.isEmpty() || kinds.size() > MAX_KINDS) {
      return lines;
    }
    long all = failingSeeds(firstSeed, AllowedChoices.ALL);
    for (ChoiceKind kind : kinds) {
      long only = failingSeeds(firstSeed, new AllowedChoices.Kinds(Set.of(kind)));
      Set<ChoiceKind> others = EnumSet.complementOf(EnumSet.of(kind));
      long without = failingSeeds(firstSeed, new AllowedChoices.Kinds(others));
      if (isOver()) {
        return lines;
      }
      lines.add(
          "%d of %d seeds fail (%d with only %s injected, %d with everything else)"
              .formatted(all, COMPARED_SEEDS, only, ChoiceText.of(kind).plural(), without));
    }
    return lines;
  }

  private long failingSeeds(long firstSeed, AllowedChoices allowed) {
    return LongStream.range(firstSeed, firstSeed + COMPARED_SEEDS)
        .takeWhile(_ -> !isOver())
        .filter(next -> failing(next, allowed).isPresent())
        .count();
  }

  // ---- Runs within the budget

  /** The run with only these choices adverse, if it fails as the first one did. */
  private Optional<Result> failing(long itsSeed, AllowedChoices allowed) {
    return failing(itsSeed, allowed, ChoiceRecorder.IDENTITIES);
  }

  private Optional<Result> failing(long itsSeed, AllowedChoices allowed, ChoiceRecorder recorder) {
    long nanos = Math.max(LEAST_LIMIT.toNanos(), (long) (first.time().toNanos() * PATIENCE));
    return Optional.of(run(itsSeed, allowed, recorder, Duration.ofNanos(nanos)))
        .filter(it -> it.failure().equals(first.failure()));
  }

  private Result run(
      long itsSeed, AllowedChoices allowed, ChoiceRecorder recorder, Duration limit) {
    Result result = test.run(itsSeed, allowed, recorder, limit);
    runs++;
    switches += result.switches();
    return result;
  }

  private boolean isOver() {
    return !canAfford(1);
  }

  /** Whether the budget has room for so many runs more, each as long as the first one. */
  private boolean canAfford(int more) {
    return runs + more <= budget.runs() && switches + more * first.switches() <= budget.switches();
  }

  private static AllowedChoices only(List<AdverseChoice> choices) {
    return new AllowedChoices.Only(
        choices.stream().map(AdverseChoice::id).collect(Collectors.toSet()));
  }
}
