package labkit.grader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.grader.InitializerOrders.Program;
import labkit.grader.WorkQueue.Job;
import labkit.grader.compilation.StoredCode;
import labkit.grader.grades.CompletedRun;
import labkit.grader.grades.CompletedRun.GradingIdentity;
import labkit.grader.grades.CompletedRun.RunKey;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.JournalWriter;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.ReplaysFile;
import labkit.grader.grades.RunJournal;
import labkit.grader.grades.StudentsFile;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.sandbox.InconclusiveException;
import labkit.grader.sandbox.MachineException;
import labkit.grader.sandbox.Sandbox;
import labkit.grader.submissions.Submission;
import labkit.runner.execution.FailureArtifacts;
import labkit.runner.workers.AwakeClock;
import labkit.runner.workers.Jit;
import labkit.runner.workers.Search;
import labkit.runner.workers.TaskResult;
import org.jspecify.annotations.Nullable;

/**
 * Grades one submission: compiles it, runs its tests, records the runs in a journal, and writes the
 * result.
 *
 * <p>Several threads may call the JobSource methods and run their jobs at once, after {@link
 * #prepare} has returned.
 */
public final class SubmissionGrader implements WorkQueue.JobSource {

  /** With fewer seeds left, starting another worker takes longer than running them. */
  private static final int MIN_SEEDS_TO_SHARE = 5;

  /** The rank of a test that is not to be run. */
  private static final int UNWANTED = Integer.MAX_VALUE;

  private final GradingSettings settings;
  private final Submission submission;
  private final Optional<RunOrder> order; // empty if every test runs to its end anyway
  private final RunListener onRunFinished;
  private final int expectedThreads; // how many will probably share this submission
  private final Path folder;
  private final SubmissionBuild build;
  private final GradingIdentity inputHashes;

  private InitializerOrders initializerOrders = new InitializerOrders(List.of(), 1);

  private RunStore store = new OwnJournal();
  private @Nullable JournalWriter journalWriter;
  private @Nullable IntakeFile unstoredIntake;
  private boolean dividesWork; // between threads that explore and threads that run seeds

  // Guarded by this.
  private RunJournal journal = new RunJournal();
  private final Queue<SeedBatch> waiting = new ArrayDeque<>();
  private final Map<SeedBatch, Claims> running = new LinkedHashMap<>();
  private final Map<Thread, String> testClassByThread = new HashMap<>();
  private List<PartProgress> progress = List.of();
  private Map<String, Integer> ranks = Map.of();
  private long failedRunNanos;
  private @Nullable String whyPostponed;

  public SubmissionGrader(
      GradingSettings settings,
      Submission submission,
      Optional<RunOrder> order,
      RunListener onRunFinished,
      int expectedThreads) {
    this.expectedThreads = expectedThreads;
    this.settings = settings;
    this.order = order;
    this.onRunFinished = onRunFinished;
    this.submission = submission;
    folder = settings.resultsFolder().submissionFolder(submission.id());
    build = new SubmissionBuild(settings, submission, folder);
    inputHashes = settings.scorer().gradingIdentity(submission.hash());
  }

  /** How many threads are working on a batch, and which seeds they are running. */
  private static final class Claims {
    private int threads;
    private final Set<Integer> seedNumbers = new HashSet<>();
  }

  /** Called on the runner's thread after each run, once that has been recorded. */
  public interface RunListener {
    void accept(SubmissionRunner runner) throws IOException, MachineException;
  }

  /** The journal in the submission's folder, which counts only runs of exactly the same files. */
  private final class OwnJournal implements RunStore {

    @Override
    public RunJournal read() throws IOException {
      return RunJournal.read(folder, inputHashes, settings.plan().isolation());
    }

    @Override
    public GradingIdentity identityOf(RunKey key) {
      return inputHashes;
    }

    @Override
    public Optional<CompletedRun> runAndAdd(RunRequest request, RunKey key, SubmissionRunner runner)
        throws IOException, MachineException {
      try {
        CompletedRun run = runner.run(request, key);
        Objects.requireNonNull(journalWriter).add(run);
        return Optional.of(run);
      } catch (InconclusiveException e) {
        postpone(e);
        return Optional.empty();
      }
    }
  }

  /** Leaves the remaining runs to the next grading run. */
  private synchronized void postpone(InconclusiveException cause) {
    whyPostponed = cause.getMessage();
  }

  private String id() {
    return submission.id();
  }

  // ---- Before the runs

  /** Compiles if necessary, queues the missing runs, and returns any problems in the journal. */
  public synchronized List<String> prepare(Sandbox sandbox) throws IOException {
    new StudentsFile(submission.students()).write(folder);
    new StoredCode(folder).store(settings.plan().adaptations());
    if (submission.isRefused()) {
      build.compileAndVerify(sandbox);
      updateRanks();
      return List.of();
    }
    queueMissingRuns();
    if (isDone() && build.isUpToDate()) {
      return journal.problems();
    }
    if (build.compileAndVerify(sandbox).isRunnable()) {
      journalWriter = JournalWriter.create(folder);
      expectPrograms();
      Files.deleteIfExists(folder.resolve(ReplaysFile.NAME)); // its replays are now stale
    } else {
      waiting.clear();
    }
    return journal.problems();
  }

  /** The same for code that the caller has compiled, and whose runs it keeps. */
  public synchronized void prepare(IntakeFile intake, RunStore runs) throws IOException {
    unstoredIntake = intake;
    if (intake.isRunnable()) {
      store = runs;
      queueMissingRuns();
      double seconds =
          wanted(waiting).mapToDouble(it -> RunCosts.seconds(it.test(), labOf(it))).sum();
      dividesWork = RunCosts.isWorthDividing(seconds, expectedThreads);
    } else {
      updateRanks();
    }
  }

  private void queueMissingRuns() throws IOException {
    journal = store.read();
    // Sort by lab, because a worker takes a while to switch labs.
    settings
        .plan()
        .tests()
        .sorted(Comparator.comparingInt(test -> settings.testList().sortIndex(test.name())))
        .forEach(test -> nextBatch(test).ifPresent(waiting::add));
    updateRanks();
  }

  private void expectPrograms() {
    initializerOrders =
        new InitializerOrders(
            waiting.stream()
                .filter(it -> rank(it) != UNWANTED)
                .map(it -> new Program(classPath(it.raft()), testClass(it)))
                .toList(),
            expectedThreads);
  }

  private synchronized Optional<SeedBatch> nextBatch(PlannedTest test) {
    return settings.scorer().nextRaftToRun(test, journal).map(raft -> new SeedBatch(test, raft));
  }

  // ---- Order

  /** Empty unless there is a {@link RunOrder}. */
  public synchronized List<PartProgress> progress() {
    return progress;
  }

  private void updateRanks() {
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

  private synchronized int rank(SeedBatch batch) {
    if (whyPostponed != null) {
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

  // ---- Runs

  /** Prefers the lab that this thread's worker has loaded, then one that no other is testing. */
  @Override
  public synchronized Optional<Job> claimJob() {
    Set<String> busyTestClasses =
        running.keySet().stream().map(this::testClass).collect(Collectors.toSet());
    String loaded = testClassByThread.get(Thread.currentThread());
    Optional<SeedBatch> next =
        candidates().stream()
            .min(
                Comparator.comparing((SeedBatch it) -> !testClass(it).equals(loaded))
                    .thenComparing(it -> busyTestClasses.contains(testClass(it)))
                    .thenComparingInt(this::position));
    next.ifPresent(waiting::remove);
    return next.map(this::joinBatch);
  }

  private List<SeedBatch> candidates() {
    List<SeedBatch> urgent = mostUrgent(waiting);
    if (urgent.isEmpty() || !urgent.stream().allMatch(this::isForExplorers)) {
      return urgent;
    }
    List<SeedBatch> seeds = waiting.stream().filter(it -> !it.isExploration()).toList();
    long explorers = running.keySet().stream().filter(this::isForExplorers).count();
    return RunCosts.hasEnoughExplorers(
            explorers, expectedThreads, costOf(waiting) - costOf(seeds), costOf(seeds))
        ? mostUrgent(seeds)
        : urgent;
  }

  /**
   * Whether it is a whole exploration, and other threads can run the seeds meanwhile; see {@link
   * RunCosts}.
   */
  private boolean isForExplorers(SeedBatch batch) {
    return dividesWork && batch.isExploration() && rank(batch) >= 0;
  }

  private String testClass(SeedBatch batch) {
    return labOf(batch).testClassOf(batch.test().name());
  }

  /** Joins a batch that another thread is running, if it has enough seeds left. */
  @Override
  public synchronized Optional<Job> helpWithTest() {
    return running.keySet().stream()
        .filter(batch -> rank(batch) != UNWANTED)
        .filter(batch -> seedNumbersLeft(batch).count() >= MIN_SEEDS_TO_SHARE)
        .findFirst()
        .map(this::joinBatch);
  }

  private Job joinBatch(SeedBatch batch) {
    running.computeIfAbsent(batch, _ -> new Claims()).threads++;
    testClassByThread.put(Thread.currentThread(), testClass(batch));
    return runner -> runBatch(batch, runner);
  }

  @Override
  public synchronized boolean isDone() {
    return running.isEmpty() && mostUrgent(waiting).isEmpty();
  }

  @Override
  public synchronized Duration failedRunTime() {
    return Duration.ofNanos(failedRunNanos);
  }

  /**
   * Runs a batch until it is done, until its rank changes, or until slow failures make it yield to
   * other submissions.
   */
  private void runBatch(SeedBatch batch, SubmissionRunner runner)
      throws IOException, MachineException {
    String test = batch.test().name();
    int rank = rank(batch);
    Jit jit = jitFor(batch);
    runner.tune(
        rank < 0 || isForExplorers(batch) ? Jit.QUICK : jit,
        dividesWork ? Jit.QUICK : jit,
        initializerOrders);
    Duration yieldAtFailedTime = failedRunTime().plus(WorkQueue.SLOW_FAILURE_THRESHOLD);
    OptionalInt seedNumber = claimSeedNumber(batch);
    while (seedNumber.isPresent()) {
      RunKey key = new RunKey(test, batch.raft(), seedNumber.getAsInt());
      Duration start = AwakeClock.SYSTEM.now();
      Optional<CompletedRun> run = store.runAndAdd(request(key, runner), key, runner);
      synchronized (this) {
        run.ifPresent(journal::add);
        claims(batch).seedNumbers.remove(key.seedNumber());
        if (run.filter(CompletedRun::hasFailed).isPresent()) {
          failedRunNanos += AwakeClock.SYSTEM.now().minus(start).toNanos();
        }
        updateRanks(batch.test());
      }
      onRunFinished.accept(runner);
      seedNumber =
          failedRunTime().compareTo(yieldAtFailedTime) < 0
                  && rank(batch) == rank
                  && rank != UNWANTED
              ? claimSeedNumber(batch)
              : OptionalInt.empty();
    }
    leaveBatch(batch);
  }

  private RunRequest request(RunKey key, SubmissionRunner runner) {
    return runner.request(
        classPath(key.raft()), store.identityOf(key), settings.lab(key.test()), key, seed(key));
  }

  /** Repeats a failed run, or only its failed scenario, without recording it. */
  public Optional<TaskResult> repeatWithTraces(
      CompletedRun run,
      Optional<Search.Run> scenario,
      Path timeline,
      String replayProgram,
      SubmissionRunner runner)
      throws MachineException {
    RunRequest whole = request(run.key(), runner).replayedBy(replayProgram);
    return runner.runWithTraces(
        scenario.map(Search::only).map(whole::searching).orElse(whole),
        FailureArtifacts.pageOnly(timeline));
  }

  /** Repeats a run with race detection, without recording it. */
  public Optional<TaskResult> repeatWithRaceDetection(RunKey key, SubmissionRunner runner)
      throws MachineException {
    return runner.runWithRaceDetection(request(key, runner));
  }

  private long seed(RunKey key) {
    return settings.seedKey().seed(settings.plan().name(), key.test(), key.seedNumber());
  }

  /** Chooses JIT settings for a new worker, which probably gets an even share of the runs left. */
  private synchronized Jit jitFor(SeedBatch batch) {
    long cost = costOf(List.of(batch)) + costOf(waiting);
    return Jit.forCost(
        Math.min(
            cost / Math.max(expectedThreads, running.size()),
            settings.plan().limits().runsPerWorker()));
  }

  private long costOf(Collection<SeedBatch> batches) {
    return wanted(batches).mapToLong(it -> RunCosts.of(it.test(), labOf(it))).sum();
  }

  private Stream<SeedBatch> wanted(Collection<SeedBatch> batches) {
    return batches.stream().filter(it -> rank(it) != UNWANTED);
  }

  private Lab labOf(SeedBatch batch) {
    return settings.lab(batch.test().name());
  }

  private synchronized Claims claims(SeedBatch batch) {
    return Objects.requireNonNull(running.get(batch));
  }

  private synchronized OptionalInt claimSeedNumber(SeedBatch batch) {
    String test = batch.test().name();
    OptionalInt preferred = order.map(it -> it.firstSeedNumber(test)).orElse(OptionalInt.empty());
    // A determinism check may have to start a JVM, so a first look leaves those seeds for later.
    boolean isFirstLook = rank(batch) < 0;
    IntPredicate isUnchecked =
        k ->
            isFirstLook
                && !SubmissionRunner.needsDeterminismCheck(new RunKey(test, batch.raft(), k));
    OptionalInt next =
        Stream.of(
                seedNumbersLeft(batch).filter(k -> preferred.equals(OptionalInt.of(k))),
                seedNumbersLeft(batch).filter(isUnchecked),
                seedNumbersLeft(batch))
            .flatMapToInt(Function.identity())
            .findFirst();
    next.ifPresent(claims(batch).seedNumbers::add);
    return next;
  }

  // The seed numbers that are neither recorded nor claimed. The plan's rules for stopping early may
  // yet make them unnecessary. The caller holds the lock.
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

  private synchronized void leaveBatch(SeedBatch batch) {
    Claims claims = claims(batch);
    claims.threads--;
    if (claims.threads == 0) {
      running.remove(batch);
      nextBatch(batch.test()).ifPresent(waiting::add); // may be on the other Raft
    }
  }

  // ---- After the runs

  /** Computes and writes the result, using only the files in the submission's folder. */
  public synchronized SubmissionResult writeResult() throws IOException {
    return write(settings.calculator().compute(intake()).postponedBecause(whyPostponed));
  }

  /** Why the runs so far would not be a fair grade; empty if the submission used up the time. */
  public synchronized Optional<String> excuseForExceeding(TimeLimit limit) {
    return Optional.ofNullable(whyPostponed).or(() -> limit.findExcuse(progress, failedRunTime()));
  }

  /** Like {@link #writeResult}, but a submission that used up the time gets a grade. */
  public synchronized SubmissionResult writeResultAfter(TimeLimit limit) throws IOException {
    if (progress.stream().allMatch(PartProgress::isFinished) || !intake().isRunnable()) {
      return writeResult();
    }
    whyPostponed = excuseForExceeding(limit).orElse(null);
    return whyPostponed == null ? write(scoreSoFar(settings.plan())) : writeResult();
  }

  /** Scores the runs so far for some or all of the plan's parts. */
  public synchronized SubmissionResult scoreSoFar(Plan parts) throws IOException {
    return settings.scorer(parts).scoreSoFar(intake(), journal);
  }

  private SubmissionResult write(SubmissionResult result) throws IOException {
    if (journalWriter != null) {
      journalWriter.close();
    }
    settings.calculator().write(result);
    return result;
  }

  private IntakeFile intake() throws IOException {
    if (unstoredIntake != null) {
      return unstoredIntake;
    }
    return IntakeFile.read(folder)
        .orElseThrow(() -> new IOException(folder + " has no " + IntakeFile.NAME));
  }

  /** Call this once all runs are done. */
  public SubmissionAudit newAudit() throws IOException {
    return new SubmissionAudit(
        settings, intake(), settings.calculator().audits(intake()), file -> file.write(folder));
  }

  private String classPath(RaftImplementation raft) {
    return Objects.requireNonNull(settings.classPaths(id()).get(raft), folder + " has no classes");
  }
}
