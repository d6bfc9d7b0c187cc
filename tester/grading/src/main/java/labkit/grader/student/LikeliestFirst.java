package labkit.grader.student;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import labkit.TestName;
import labkit.grader.RunOrder;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.PartProgress.TestProgress;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.StoredRun;
import labkit.grader.student.GradingHistory.Failed;
import labkit.verdict.Search;

/**
 * The order for a student who is waiting for the next failure: the likeliest and cheapest runs of
 * all parts come first. Once a part fails, the later ones are dropped, the earlier ones are
 * finished, and so is that part if its points are worth waiting for.
 *
 * <p>Threads do not finish runs in this order, so a failure is shown only once every earlier run
 * has passed. It is then the same with any number of threads. Thread-safe.
 */
final class LikeliestFirst implements RunOrder {

  /** Within each step, the parts that have never passed come before those that have. */
  private enum Step {
    /** The runs that failed last time. */
    SUSPECT,
    /** One seed of each part's first test, and of the tests with the best {@link TestYields}. */
    QUICK,
    /** An edit can make a seed pass merely by changing its schedule. */
    REST_OF_SUSPECT,
    /** One seed of every other test, and the first scenarios of each exploration. */
    FIRST_SEED,
    /** Before the seeds, which threads can share, so that all threads finish together. */
    EXPLORATION,
    MORE_SEEDS,
    /** One of the test's runs has been so costly that the others would hold up every result. */
    SLOW
  }

  private static final int RANKS = 2 * Step.values().length;

  private static final long MAX_FAILED_CPU_MS = 10_000;
  private static final long MAX_FAILED_RPCS = 60_000; // they take about as long
  private static final long WARM_UP_MS = 3_000;

  private final PartSelection selection;
  private final GradingHistory history;
  private final List<Failed> suspects;
  private final boolean stopsEarly;
  private final Predicate<String> isCompiled;

  /** The selected tests, in the order in which they take each step. */
  private final Map<String, Integer> positions = new HashMap<>();

  /** The explorations that have passed their {@link #previewOf preview}. */
  private final Set<String> previewed = ConcurrentHashMap.newKeySet();

  private final Set<String> slowTests = ConcurrentHashMap.newKeySet();

  /** The seed that each test tries first. */
  private final Map<String, Integer> firstSeeds = new HashMap<>();

  /**
   * Orders the runs of the selected parts.
   *
   * @param stopsEarly false to finish the failing part however long that takes
   * @param isCompiled whether the code that a test needs has compiled
   */
  LikeliestFirst(
      List<LabPart> parts,
      PartSelection selection,
      GradingHistory history,
      boolean stopsEarly,
      Predicate<String> isCompiled) {
    this.selection = selection;
    this.history = history;
    this.stopsEarly = stopsEarly;
    this.isCompiled = isCompiled;
    suspects = history.failuresIn(parts);
    suspects.forEach(it -> positions.putIfAbsent(it.key().test(), positions.size()));
    suspects.forEach(it -> firstSeeds.putIfAbsent(it.key().test(), it.key().seedNumber()));
    List<String> ofPassedParts = new ArrayList<>();
    for (LabPart part : parts) {
      List<String> tests = part.tests().stream().map(PlannedTest::name).toList();
      if (history.passedParts().contains(part.name())) {
        ofPassedParts.addAll(tests); // an edit is as likely to break a later part as an earlier one
      } else {
        addByYield(tests.subList(0, 1));
        addByYield(tests);
      }
    }
    addByYield(ofPassedParts);
  }

  private void addByYield(List<String> tests) {
    tests.stream()
        .sorted(
            Comparator.comparing((String it) -> !TestYields.isQuick(it))
                .thenComparingDouble(TestYields::millisPerBug))
        .forEach(test -> positions.putIfAbsent(test, positions.size()));
  }

  PartSelection selection() {
    return selection;
  }

  boolean stopsEarly() {
    return stopsEarly;
  }

  // ---- What to run

  @Override
  public Map<String, Integer> rank(List<PartProgress> parts) {
    Map<String, Integer> ranks = new HashMap<>();
    for (PartProgress part : wanted(parts)) {
      boolean hasFailed = !part.failures().isEmpty();
      for (TestProgress test : part.tests()) {
        Step step = nextStepOf(test, part);
        // The other runs of a failing part only count the points.
        ranks.put(test.name(), hasFailed ? RANKS + step.ordinal() : rankOf(step, part));
      }
    }
    outlook(parts).awaited.forEach(it -> ranks.put(it.test.name(), it.rank - RANKS));
    return ranks;
  }

  private int rankOf(Step step, PartProgress part) {
    return 2 * (step.ordinal() - Step.EXPLORATION.ordinal()) + (history.hasPassed(part) ? 1 : 0);
  }

  @Override
  public boolean expectsFailure() {
    return !suspects.isEmpty();
  }

  @Override
  public int position(String test) {
    return positions.getOrDefault(test, 0);
  }

  @Override
  public OptionalInt firstSeedNumber(String test) {
    return OptionalInt.of(firstSeed(test));
  }

  private int firstSeed(String test) {
    return firstSeeds.getOrDefault(test, 1);
  }

  private Step nextStepOf(TestProgress test, PartProgress part) {
    if (slowTests.contains(test.name())) {
      return Step.SLOW;
    }
    if (test.failure().isEmpty() && test.runs().stream().anyMatch(StoredRun::hasFailed)) {
      return Step.SUSPECT; // it needs the other Raft
    }
    return isRetried(test) ? laterStepOf(test) : firstStepOf(test, part);
  }

  private Step firstStepOf(TestProgress test, PartProgress part) {
    if (suspectFor(test.name()).isPresent()) {
      return Step.SUSPECT;
    }
    boolean isQuick = isFirst(test, part) || TestYields.isQuick(test.name());
    return isQuick && !TestName.of(test.name()).isExploration() ? Step.QUICK : Step.FIRST_SEED;
  }

  private Step laterStepOf(TestProgress test) {
    if (suspectFor(test.name()).isPresent()) {
      return Step.REST_OF_SUSPECT;
    }
    return TestName.of(test.name()).isExploration() ? Step.EXPLORATION : Step.MORE_SEEDS;
  }

  /** The part of an exploration to run now; empty if the whole test is due. */
  Optional<Search> previewOf(String test) {
    if (!TestName.of(test).isExploration() || previewed.contains(test)) {
      return Optional.empty();
    }
    return Optional.of(
        suspectFor(test)
            .filter(_ -> stopsEarly)
            .map(Failed::scenario)
            .map(Search::around)
            .orElse(Search.FIRST_SCENARIOS));
  }

  void onPreviewPassed(String test) {
    previewed.add(test);
  }

  /** Puts the test's other runs last. Returns false if it was already known to be slow. */
  boolean markSlow(String test) {
    return slowTests.add(test);
  }

  /** The parts that need more runs. */
  List<PartProgress> unfinished(List<PartProgress> parts) {
    return wanted(parts).stream().filter(part -> !part.isFinished()).toList();
  }

  private List<PartProgress> wanted(List<PartProgress> parts) {
    boolean failsAgain =
        stopsEarly && suspectTests(parts).stream().anyMatch(test -> test.failure().isPresent());
    List<PartProgress> wanted = new ArrayList<>();
    for (PartProgress part : parts.stream().filter(selection::includes).toList()) {
      if (!isStarted(part) && wanted.stream().anyMatch(it -> !it.isFinished())) {
        break;
      }
      boolean hasFailed = !part.failures().isEmpty();
      if (failsAgain ? !hasFailed && !history.hasPassed(part) : isWorthFinishing(part)) {
        wanted.add(part);
      }
      if (hasFailed && (failsAgain || selection.wasAskedFor(part))) {
        break;
      }
    }
    return wanted;
  }

  private boolean isStarted(PartProgress part) {
    return !history.unstartedParts().contains(part.part().name())
        && isCompiled.test(part.tests().getFirst().name());
  }

  private boolean isWorthFinishing(PartProgress part) {
    return !stopsEarly
        || part.failures().isEmpty()
        || (!part.failsFromTheStart() && !hasCostlyFailures(part));
  }

  /**
   * Counts RPCs, which are the same with any number of threads. CPU time reveals a busy loop, but
   * only beyond what a worker's warm-up or an exploration's length can explain.
   */
  private static boolean hasCostlyFailures(PartProgress part) {
    List<StoredRun> failed =
        part.tests().stream()
            .flatMap(it -> it.runs().stream())
            .filter(StoredRun::hasFailed)
            .toList();
    long excessMs =
        failed.stream()
            .filter(run -> !TestName.of(run.key().test()).isExploration())
            .mapToLong(run -> Math.max(0, run.cpuMs() - WARM_UP_MS))
            .sum();
    return failed.stream().anyMatch(run -> run.outcome() == StoredRun.Outcome.CRASHED)
        || failed.stream().mapToLong(StoredRun::rpcs).sum() >= MAX_FAILED_RPCS
        || excessMs >= MAX_FAILED_CPU_MS;
  }

  // ---- What to show

  /** A test that has failed or still may, with the rank of its first run that has not passed. */
  private record Open(PartProgress part, TestProgress test, int rank) {}

  /**
   * What can be said about the failures so far.
   *
   * @param toShow the parts whose first failure is certain, each more urgent than the one before
   * @param awaited the tests that must run on before another failure can be shown
   */
  private record Outlook(List<PartProgress> toShow, List<Open> awaited) {}

  /** The parts whose failures the student should have seen by now, in that order. */
  List<PartProgress> partsToShow(List<PartProgress> parts) {
    return outlook(parts).toShow;
  }

  /** Whether a failure has been found, but an earlier run may still fail. */
  boolean awaitsEarlierRuns(List<PartProgress> parts) {
    return !outlook(parts).awaited.isEmpty();
  }

  private Outlook outlook(List<PartProgress> parts) {
    List<PartProgress> toShow = new ArrayList<>();
    List<Open> awaited = new ArrayList<>();
    for (Open open : openTests(parts.stream().filter(selection::includes).toList())) {
      if (toShow.isEmpty() || selection.isMoreUrgent(open.part, toShow.getLast(), parts)) {
        if (!hasCertainFailure(open.test)) {
          awaited.add(open);
        }
        if (open.test.failure().isPresent() && !awaited.isEmpty()) {
          return new Outlook(toShow, awaited);
        } else if (open.test.failure().isPresent()) {
          toShow.add(open.part);
        }
      }
    }
    return new Outlook(toShow, List.of());
  }

  /** In the order of their runs. A part that is not started waits for all the earlier ones. */
  private List<Open> openTests(List<PartProgress> parts) {
    List<Open> all = new ArrayList<>();
    int start = 0;
    for (PartProgress part : parts) {
      start = isStarted(part) ? start : all.size();
      for (TestProgress test : part.tests()) {
        boolean isRunning = !test.isFinished() && !slowTests.contains(test.name());
        if (isRunning || test.failure().isPresent()) {
          Step step = hasPassedFirstLook(test) ? laterStepOf(test) : firstStepOf(test, part);
          all.add(new Open(part, test, rankOf(step, part)));
        }
      }
      all.subList(start, all.size())
          .sort(
              Comparator.comparingInt(Open::rank).thenComparingInt(it -> position(it.test.name())));
    }
    parts.forEach(part -> preferSimpleTests(part, all));
    return all;
  }

  /**
   * A failure among many faults is hard to read, so it gives way if another seed of one of the
   * part's simple tests fails too. Waiting for those seeds takes about a second.
   */
  private void preferSimpleTests(PartProgress part, List<Open> all) {
    for (int i = 0; i < all.size(); i++) {
      TestProgress test = all.get(i).test;
      if (all.get(i).part.equals(part) && test.failure().isPresent()) {
        TestName name = TestName.of(test.name());
        if ((name.isExploration() || name.isTorture()) && suspectFor(test.name()).isEmpty()) {
          all.subList(i, all.size())
              .sort(Comparator.comparing(it -> !(it.part.equals(part) && isSimple(it.test, part))));
        }
        return;
      }
    }
  }

  private static boolean isSimple(TestProgress test, PartProgress part) {
    return isFirst(test, part)
        || (TestName.of(test.name()).isScenario() && TestYields.isQuick(test.name()));
  }

  private static boolean isFirst(TestProgress test, PartProgress part) {
    return test.name().equals(part.tests().getFirst().name());
  }

  private boolean hasPassedFirstLook(TestProgress test) {
    return previewed.contains(test.name())
        || runsWithSeed(test, firstSeed(test.name())).limit(1).anyMatch(it -> !it.hasFailed());
  }

  /** Whether the test has failed, and no seed that comes before that failure is missing. */
  private boolean hasCertainFailure(TestProgress test) {
    int first = firstSeed(test.name());
    return firstFailureOf(test)
        .map(StoredRun::key)
        .filter(failed ->
            test.isFinished()
                || slowTests.contains(test.name())
                || IntStream.concat(IntStream.of(first), IntStream.range(1, test.test().seeds()))
                    .takeWhile(seed -> seed != failed.seedNumber())
                    .allMatch(seed ->
                        runsWithSeed(test, seed).anyMatch(it -> it.key().raft() == failed.raft())))
        .isPresent();
  }

  private Optional<StoredRun> firstFailureOf(TestProgress test) {
    return test.failure()
        .map(lowest ->
            runsWithSeed(test, firstSeed(test.name()))
                .filter(it -> it.hasFailed() && it.key().raft() == lowest.key().raft())
                .findAny()
                .orElse(lowest));
  }

  private static Stream<StoredRun> runsWithSeed(TestProgress test, int seedNumber) {
    return test.runs().stream().filter(it -> it.key().seedNumber() == seedNumber);
  }

  /** One for each failing test, in the order of their runs. */
  List<StoredRun> failuresOf(PartProgress part) {
    return openTests(List.of(part)).stream()
        .flatMap(it -> firstFailureOf(it.test).stream())
        .toList();
  }

  // ---- What failed last time

  boolean isSuspect(StoredRun run) {
    return suspectFor(run.key().test()).isPresent();
  }

  /** The tests that failed last time, in the order in which they are tried. */
  List<TestProgress> suspectTests(List<PartProgress> parts) {
    return parts.stream()
        .flatMap(part -> part.tests().stream())
        .filter(test -> suspectFor(test.name()).isPresent())
        .sorted(Comparator.comparingInt(test -> position(test.name())))
        .toList();
  }

  /** Whether the test has had its first look, which repeats whatever failed last time. */
  boolean isRetried(TestProgress test) {
    return test.isFinished()
        || previewed.contains(test.name())
        || runsWithSeed(test, firstSeed(test.name())).findAny().isPresent();
  }

  Optional<Failed> suspectFor(String test) {
    return suspects.stream().filter(it -> it.key().test().equals(test)).findFirst();
  }
}
