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
 * finished, and so is that part if its points are worth waiting for. Thread-safe.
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

  /** The tests that some thread has begun, and has not given up. */
  private final Set<String> begun = ConcurrentHashMap.newKeySet();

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
      int delay = history.hasPassed(part) ? 1 : 0;
      for (TestProgress test : part.tests()) {
        int step = stepOf(test, part).ordinal();
        ranks.put(
            test.name(),
            hasFailed // then its other runs only count the points
                ? 2 * Step.values().length + step
                : 2 * (step - Step.EXPLORATION.ordinal()) + delay);
      }
    }
    return ranks;
  }

  @Override
  public int position(String test) {
    return positions.getOrDefault(test, 0);
  }

  @Override
  public OptionalInt firstSeedNumber(String test) {
    return suspectFor(test).stream().mapToInt(it -> it.key().seedNumber()).findFirst();
  }

  private Step stepOf(TestProgress test, PartProgress part) {
    if (slowTests.contains(test.name())) {
      return Step.SLOW;
    }
    boolean needsOtherRaft =
        test.failure().isEmpty() && test.runs().stream().anyMatch(StoredRun::hasFailed);
    if (suspectFor(test.name()).isPresent()) {
      return needsOtherRaft || !isRetried(test) ? Step.SUSPECT : Step.REST_OF_SUSPECT;
    }
    if (needsOtherRaft) {
      return Step.SUSPECT;
    }
    if (TestName.of(test.name()).isExploration()) {
      return previewed.contains(test.name()) ? Step.EXPLORATION : Step.FIRST_SEED;
    }
    if (!test.runs().isEmpty()) {
      return Step.MORE_SEEDS;
    }
    boolean isFirst = test.name().equals(part.tests().getFirst().name());
    return isFirst || TestYields.isQuick(test.name()) ? Step.QUICK : Step.FIRST_SEED;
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

  void onRunBegun(String test) {
    begun.add(test);
  }

  void onRunGivenUp(String test) {
    begun.remove(test);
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
        || (!part.failsFromTheStart() && !part.hasSlowFailures());
  }

  // ---- What to show

  /**
   * The part whose failure the student should see now. A new failure waits for the quick tests of
   * earlier parts that have never passed, because the student may not have reached its part yet.
   */
  Optional<PartProgress> partToShow(List<PartProgress> parts) {
    return selection
        .firstFailing(parts)
        .filter(failing ->
            isSuspect(failuresOf(failing).getFirst())
                || wanted(parts.subList(0, parts.indexOf(failing))).stream()
                    .noneMatch(this::awaitsQuickTests));
  }

  /**
   * Whether a thread is still running a quick test that comes before the first failure. If that
   * fails too, it is the one to show, as it would be with fewer threads.
   */
  boolean awaitsEarlierTest(List<PartProgress> parts) {
    return selection.firstFailing(parts).stream().anyMatch(this::awaitsEarlierTest);
  }

  private boolean awaitsEarlierTest(PartProgress part) {
    int failed = position(failuresOf(part).getFirst().key().test());
    return part.tests().stream()
        .filter(test -> begun.contains(test.name()) && position(test.name()) < failed)
        .anyMatch(test -> stepOf(test, part) == Step.QUICK);
  }

  private boolean awaitsQuickTests(PartProgress part) {
    return !history.hasPassed(part)
        && part.tests().stream().anyMatch(test -> stepOf(test, part) == Step.QUICK);
  }

  /** One for each failing test, in the order in which the tests are tried. */
  List<StoredRun> failuresOf(PartProgress part) {
    return part.tests().stream()
        .filter(test -> test.failure().isPresent())
        .sorted(Comparator.comparingInt(test -> position(test.name())))
        .map(test -> retriedRun(test).filter(StoredRun::hasFailed).or(test::failure))
        .flatMap(Optional::stream)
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

  /** Whether the seed or the scenario that failed last time has been run on this code. */
  boolean isRetried(TestProgress test) {
    OptionalInt seedNumber = firstSeedNumber(test.name());
    return test.isFinished()
        || previewed.contains(test.name())
        || test.runs().stream()
            .anyMatch(run -> seedNumber.equals(OptionalInt.of(run.key().seedNumber())));
  }

  private Optional<StoredRun> retriedRun(TestProgress test) {
    return suspectFor(test.name())
        .flatMap(
            suspect -> test.runs().stream().filter(it -> it.key().equals(suspect.key())).findAny());
  }

  Optional<Failed> suspectFor(String test) {
    return suspects.stream().filter(it -> it.key().test().equals(test)).findFirst();
  }
}
