package labkit.grader;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.RunJournal;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.workers.Jit;

/**
 * Decides which of a submission's runs each thread does next, and with which JIT settings.
 *
 * <p>It is not thread-safe; {@link SubmissionRuns} calls it with its own lock held.
 */
final class BatchScheduler {

  /** With fewer seeds left, starting another worker takes longer than running them. */
  private static final int MIN_SEEDS_TO_SHARE = 5;

  /** The optimizing JIT compiler takes this long to pay for replacing a warm worker. */
  private static final double MIN_SECONDS_TO_OPTIMIZE = 50;

  /** The rank of a test that is not to be run. */
  private static final int UNWANTED = Integer.MAX_VALUE;

  private final GradingSettings settings;
  private final Optional<RunOrder> order; // empty if every test runs to its end anyway
  private final int expectedThreads; // how many will probably share this submission

  private final Queue<SeedBatch> waiting = new ArrayDeque<>();
  private final Map<SeedBatch, Claims> running = new LinkedHashMap<>();
  private final Map<Thread, String> testClassByThread = new HashMap<>();
  private RunJournal journal = new RunJournal();
  private List<PartProgress> progress = List.of();
  private Map<String, Integer> ranks = Map.of();
  private boolean isStopped;

  BatchScheduler(GradingSettings settings, Optional<RunOrder> order, int expectedThreads) {
    this.settings = settings;
    this.order = order;
    this.expectedThreads = expectedThreads;
  }

  /** How many threads are working on a batch, and which seeds they are running. */
  private static final class Claims {
    private int threads;
    private final Set<Integer> seedNumbers = new HashSet<>();
  }

  /** A thread's turn at a batch, which ends if the batch's rank changes. */
  record Turn(SeedBatch batch, int rank, Jit jit) {}

  // ---- What is left to run

  void queueRunsMissingFrom(RunJournal recorded) {
    journal = recorded;
    // Sort by lab, because a worker takes a while to switch labs.
    settings
        .plan()
        .tests()
        .sorted(Comparator.comparingInt(test -> settings.testList().sortIndex(test.name())))
        .forEach(test -> nextBatch(test).ifPresent(waiting::add));
    updateRanks();
  }

  private Optional<SeedBatch> nextBatch(PlannedTest test) {
    return settings.scorer().nextRaftToRun(test, journal).map(raft -> new SeedBatch(test, raft));
  }

  /** Hands out no more batches, and ends each turn after its current run. */
  void stop() {
    isStopped = true;
  }

  boolean isDone() {
    return running.isEmpty() && mostUrgent(waiting).isEmpty();
  }

  RunJournal journal() {
    return journal;
  }

  // ---- Order

  List<PartProgress> progress() {
    return progress;
  }

  void updateRanks() {
    if (order.isPresent()) {
      progress = PartProgress.of(settings.scorer(), journal);
      ranks = order.get().rank(progress);
    }
  }

  /** The same, but cheaper, after a run of this test. */
  private void updateRanks(PlannedTest test) {
    if (order.isPresent()) {
      progress = progress.stream().map(it -> it.updated(test, settings.scorer(), journal)).toList();
      ranks = order.get().rank(progress);
    }
  }

  private int rank(SeedBatch batch) {
    if (isStopped) {
      return UNWANTED;
    }
    return order.isEmpty() ? 0 : ranks.getOrDefault(batch.test().name(), UNWANTED);
  }

  private int position(SeedBatch batch) {
    return order.map(it -> it.position(batch.test().name())).orElse(0);
  }

  /** The batches of the lowest rank, in their given order. */
  private List<SeedBatch> mostUrgent(Collection<SeedBatch> batches) {
    int lowest = batches.stream().mapToInt(this::rank).min().orElse(UNWANTED);
    return batches.stream().filter(batch -> rank(batch) == lowest && lowest != UNWANTED).toList();
  }

  private Stream<SeedBatch> wanted(Collection<SeedBatch> batches) {
    return batches.stream().filter(it -> rank(it) != UNWANTED);
  }

  // ---- Batches

  /** Prefers the lab that this thread's worker has loaded, then one that no other is testing. */
  Optional<SeedBatch> claimBatch() {
    Set<String> busyTestClasses =
        running.keySet().stream().map(this::testClass).collect(Collectors.toSet());
    String loaded = testClassByThread.get(Thread.currentThread());
    Optional<SeedBatch> next =
        mostUrgent(waiting).stream()
            .min(
                Comparator.comparing((SeedBatch it) -> !testClass(it).equals(loaded))
                    .thenComparing(it -> busyTestClasses.contains(testClass(it)))
                    .thenComparingInt(this::position));
    next.ifPresent(waiting::remove);
    return next.map(this::join);
  }

  /** Joins a batch that another thread is running, if it has enough seeds left. */
  Optional<SeedBatch> shareBatch() {
    return wanted(running.keySet())
        .filter(batch -> seedNumbersLeft(batch).count() >= MIN_SEEDS_TO_SHARE)
        .findFirst()
        .map(this::join);
  }

  private SeedBatch join(SeedBatch batch) {
    running.computeIfAbsent(batch, _ -> new Claims()).threads++;
    testClassByThread.put(Thread.currentThread(), testClass(batch));
    return batch;
  }

  Turn beginTurn(SeedBatch batch) {
    return new Turn(batch, rank(batch), jitFor(batch));
  }

  boolean isOver(Turn turn) {
    return turn.rank == UNWANTED || rank(turn.batch) != turn.rank;
  }

  void leaveBatch(SeedBatch batch) {
    Claims claims = claims(batch);
    claims.threads--;
    if (claims.threads == 0) {
      running.remove(batch);
      nextBatch(batch.test()).ifPresent(waiting::add); // may be on the other Raft
    }
  }

  /** Chooses JIT settings for a new worker, which probably gets an even share of the runs left. */
  private Jit jitFor(SeedBatch batch) {
    List<PlannedTest> left =
        Stream.concat(wanted(List.of(batch)), wanted(waiting)).map(SeedBatch::test).toList();
    int threads = Math.max(expectedThreads, running.size());
    double seconds =
        left.stream().mapToDouble(it -> RunCosts.seconds(it, settings.lab(it.name()))).sum();
    boolean paysOff =
        rank(batch) < 0
            ? !order.orElseThrow().expectsFailure()
            : seconds / threads >= MIN_SECONDS_TO_OPTIMIZE;
    return paysOff ? RunCosts.jitFor(left, settings, threads) : Jit.QUICK;
  }

  private String testClass(SeedBatch batch) {
    return settings.lab(batch.test().name()).testClassOf(batch.test().name());
  }

  // ---- Seeds

  OptionalInt claimSeedNumber(SeedBatch batch) {
    String test = batch.test().name();
    OptionalInt preferred = order.map(it -> it.firstSeedNumber(test)).orElse(OptionalInt.empty());
    OptionalInt next =
        IntStream.concat(
                seedNumbersLeft(batch).filter(k -> preferred.equals(OptionalInt.of(k))),
                seedNumbersLeft(batch))
            .findFirst();
    next.ifPresent(claims(batch).seedNumbers::add);
    return next;
  }

  /** Releases a claimed seed. The run is empty if it was inconclusive. */
  void finishRun(SeedBatch batch, int seedNumber, Optional<StoredRun> run) {
    run.ifPresent(journal::add);
    claims(batch).seedNumbers.remove(seedNumber);
    updateRanks(batch.test());
  }

  // The seed numbers that are neither recorded nor claimed. The plan's rules for stopping early may
  // yet make them unnecessary.
  private IntStream seedNumbersLeft(SeedBatch batch) {
    PlannedTest test = batch.test();
    OptionalInt first =
        journal.countedRuns(test, batch.raft(), settings.plan().stops()).nextSeedNumber();
    return first.isEmpty()
        ? IntStream.empty()
        : IntStream.rangeClosed(first.getAsInt(), test.seeds())
            .filter(k -> !claims(batch).seedNumbers.contains(k))
            .filter(k -> journal.find(new RunKey(test.name(), batch.raft(), k)).isEmpty());
  }

  private Claims claims(SeedBatch batch) {
    return Objects.requireNonNull(running.get(batch));
  }
}
