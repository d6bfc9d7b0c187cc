package labkit.grader;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import labkit.engine.InitializerOrders;
import labkit.engine.Pool;
import labkit.engine.Pool.Job;
import labkit.engine.RunSource;
import labkit.engine.Runner;
import labkit.grader.BatchScheduler.Turn;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.Plan;
import labkit.grader.grades.RunJournal;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.grader.grades.SubmissionResult;
import org.apache.commons.io.function.IOConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes the runs that a submission still lacks, and adds them to a {@link RunStore}. Several
 * threads may claim its jobs and run them at once.
 */
public final class SubmissionRuns implements RunSource {

  private final GradingSettings settings;
  private final String id;
  private final IOConsumer<Runner> onRunFinished;
  private final InitializerOrders initializerOrders = new InitializerOrders();
  private volatile @Nullable RunStore store;

  // Guarded by this.
  private final BatchScheduler scheduler;
  private long failedRunNanos;

  /** {@code onRunFinished} is called on the runner's thread once each run has been recorded. */
  public SubmissionRuns(
      GradingSettings settings,
      String id,
      Optional<RunOrder> order,
      IOConsumer<Runner> onRunFinished,
      int expectedThreads) {
    this.settings = settings;
    this.id = id;
    this.onRunFinished = onRunFinished;
    scheduler = new BatchScheduler(settings, order, expectedThreads);
  }

  /** Call this, or else only {@link #reorder}, before the first job is claimed. */
  public synchronized void queueMissingFrom(RunStore runs) throws IOException {
    store = runs;
    scheduler.queueRunsMissingFrom(runs.read());
  }

  /** Drops the runs that have not begun. */
  synchronized void stop() {
    scheduler.stop();
  }

  /** The runs so far. */
  synchronized RunJournal journal() {
    return scheduler.journal();
  }

  /** Scores the runs so far for some or all of the plan's parts. */
  public synchronized SubmissionResult scoreSoFar(IntakeFile intake, Plan parts) {
    return settings.scorer(parts).scoreSoFar(intake, scheduler.journal());
  }

  /** Empty unless there is a {@link RunOrder}. */
  public synchronized List<PartProgress> progress() {
    return scheduler.progress();
  }

  /** Call this if the {@link RunOrder} has changed for a reason other than a finished run. */
  public synchronized void reorder() {
    scheduler.updateRanks();
  }

  @Override
  public synchronized Optional<Job> claimJob() {
    return scheduler.claimBatch().map(batch -> runner -> runBatch(batch, runner));
  }

  @Override
  public synchronized Optional<Job> helpWithTest() {
    return scheduler.shareBatch().map(batch -> runner -> runBatch(batch, runner));
  }

  @Override
  public synchronized boolean isDone() {
    return scheduler.isDone();
  }

  @Override
  public synchronized Duration failedRunTime() {
    return Duration.ofNanos(failedRunNanos);
  }

  /**
   * Runs a batch until it is done, until its rank changes, or until slow failures make it yield to
   * other submissions.
   */
  private void runBatch(SeedBatch batch, Runner runner) throws IOException {
    Turn turn;
    OptionalInt seedNumber;
    synchronized (this) {
      turn = scheduler.beginTurn(batch);
      seedNumber = scheduler.claimSeedNumber(batch);
    }
    runner.compileWith(turn.jit());
    runner.share(initializerOrders);
    Duration yieldAtFailedTime = failedRunTime().plus(Pool.SLOW_FAILURE_THRESHOLD);
    while (seedNumber.isPresent()) {
      try {
        runSeed(batch, seedNumber.getAsInt(), runner);
      } catch (Pool.RetiredException e) {
        leaveToOtherThreads(batch, seedNumber.getAsInt());
        throw e;
      }
      onRunFinished.accept(runner);
      seedNumber = nextSeedNumber(turn, yieldAtFailedTime);
    }
    synchronized (this) {
      scheduler.leaveBatch(batch);
    }
  }

  private synchronized void leaveToOtherThreads(SeedBatch batch, int seedNumber) {
    scheduler.finishRun(batch, seedNumber, Optional.empty());
    scheduler.leaveBatch(batch);
  }

  private void runSeed(SeedBatch batch, int seedNumber, Runner runner) throws IOException {
    RunKey key = new RunKey(batch.test().name(), batch.raft(), seedNumber);
    Duration start = settings.machine().now();
    Optional<StoredRun> run = store().runAndAdd(request(key), runner);
    synchronized (this) {
      if (run.filter(StoredRun::hasFailed).isPresent()) {
        failedRunNanos += settings.machine().now().minus(start).toNanos();
      }
      scheduler.finishRun(batch, seedNumber, run);
    }
  }

  private synchronized OptionalInt nextSeedNumber(Turn turn, Duration yieldAtFailedTime) {
    return failedRunTime().compareTo(yieldAtFailedTime) < 0 && !scheduler.isOver(turn)
        ? scheduler.claimSeedNumber(turn.batch())
        : OptionalInt.empty();
  }

  /** The request for a run, with which a caller can also repeat it. */
  public GradedRequest request(RunKey key) {
    String classPath =
        Objects.requireNonNull(settings.classPaths(id).get(key.raft()), id + " has no classes");
    long seed = settings.seedKey().seed(settings.plan().name(), key.test(), key.seedNumber());
    return settings.request(classPath, store().identityOf(key), key, seed);
  }

  private RunStore store() {
    return Objects.requireNonNull(store);
  }
}
