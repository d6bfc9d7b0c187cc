package labkit.grader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import labkit.grader.BatchScheduler.Turn;
import labkit.grader.WorkQueue.Job;
import labkit.grader.compilation.StoredCode;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.JournalWriter;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.ReplaysFile;
import labkit.grader.grades.RunJournal;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.GradingIdentity;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.grader.grades.StudentsFile;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.sandbox.InconclusiveException;
import labkit.grader.sandbox.MachineException;
import labkit.grader.sandbox.Sandbox;
import labkit.grader.submissions.Submission;
import labkit.verdict.Search;
import labkit.verdict.TaskResult;
import labkit.verdict.WantedFiles;
import org.jspecify.annotations.Nullable;

/**
 * Grades one submission: compiles it, runs its tests, records the runs in a journal, and writes the
 * result.
 *
 * <p>Several threads may call the JobSource methods and run their jobs at once, after {@link
 * #prepare} has returned.
 */
public final class SubmissionGrader implements WorkQueue.JobSource {

  private final GradingSettings settings;
  private final Submission submission;
  private final RunListener onRunFinished;
  private final Path folder;
  private final SubmissionBuild build;
  private final GradingIdentity inputHashes;

  private InitializerOrders initializerOrders = new InitializerOrders(List.of(), 1);

  private RunStore store = new OwnJournal();
  private @Nullable JournalWriter journalWriter;
  private @Nullable IntakeFile unstoredIntake;

  // Guarded by this.
  private final BatchScheduler scheduler;
  private long failedRunNanos;
  private @Nullable String whyPostponed;

  public SubmissionGrader(
      GradingSettings settings,
      Submission submission,
      Optional<RunOrder> order,
      RunListener onRunFinished,
      int expectedThreads) {
    this.settings = settings;
    this.onRunFinished = onRunFinished;
    this.submission = submission;
    scheduler = new BatchScheduler(settings, order, expectedThreads);
    folder = settings.resultsFolder().submissionFolder(submission.id());
    build = new SubmissionBuild(settings, submission, folder);
    inputHashes = settings.scorer().gradingIdentity(submission.hash());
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
    public Optional<StoredRun> runAndAdd(RunRequest request, RunKey key, SubmissionRunner runner)
        throws IOException, MachineException {
      try {
        StoredRun run = runner.run(request, key);
        Objects.requireNonNull(journalWriter).add(run);
        return Optional.of(run);
      } catch (InconclusiveException e) {
        postpone(Objects.requireNonNull(e.getMessage()));
        return Optional.empty();
      }
    }
  }

  /** Leaves the remaining runs to the next grading run. */
  private synchronized void postpone(String reason) {
    whyPostponed = reason;
    scheduler.stop();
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
      scheduler.updateRanks();
      return List.of();
    }
    scheduler.queueRunsMissingFrom(store.read());
    if (isDone() && build.isUpToDate()) {
      return scheduler.journal().problems();
    }
    if (build.compileAndVerify(sandbox).isRunnable()) {
      journalWriter = JournalWriter.create(folder);
      initializerOrders = scheduler.newInitializerOrders(this::classPath);
      Files.deleteIfExists(folder.resolve(ReplaysFile.NAME)); // its replays are now stale
    } else {
      scheduler.stop();
    }
    return scheduler.journal().problems();
  }

  /** The same for code that the caller has compiled, and whose runs it keeps. */
  public synchronized void prepare(IntakeFile intake, RunStore runs) throws IOException {
    unstoredIntake = intake;
    if (intake.isRunnable()) {
      store = runs;
      scheduler.queueRunsMissingFrom(store.read());
      scheduler.divideWorkIfWorthwhile();
    } else {
      scheduler.updateRanks();
    }
  }

  // ---- Runs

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
    return scheduler.claimBatch().map(this::jobFor);
  }

  @Override
  public synchronized Optional<Job> helpWithTest() {
    return scheduler.shareBatch().map(this::jobFor);
  }

  private Job jobFor(SeedBatch batch) {
    return runner -> runBatch(batch, runner);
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
  private void runBatch(SeedBatch batch, SubmissionRunner runner)
      throws IOException, MachineException {
    Turn turn;
    OptionalInt seedNumber;
    synchronized (this) {
      turn = scheduler.beginTurn(batch);
      seedNumber = scheduler.claimSeedNumber(batch);
    }
    runner.tune(turn.jit(), turn.laterJit(), initializerOrders);
    Duration yieldAtFailedTime = failedRunTime().plus(WorkQueue.SLOW_FAILURE_THRESHOLD);
    while (seedNumber.isPresent()) {
      try {
        runSeed(batch, seedNumber.getAsInt(), runner);
      } catch (WorkerTeam.RetiredException e) {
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

  private void runSeed(SeedBatch batch, int seedNumber, SubmissionRunner runner)
      throws IOException, MachineException {
    RunKey key = new RunKey(batch.test().name(), batch.raft(), seedNumber);
    Duration start = settings.machine().now();
    Optional<StoredRun> run = store.runAndAdd(request(key, runner), key, runner);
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

  private RunRequest request(RunKey key, SubmissionRunner runner) {
    return runner.request(
        classPath(key.raft()), store.identityOf(key), settings.lab(key.test()), key, seed(key));
  }

  /** Repeats a failed run, or only its failed scenario, without recording it. */
  public Optional<TaskResult> repeatWithTraces(
      StoredRun run,
      Optional<Search.Run> scenario,
      Path timeline,
      String replayProgram,
      SubmissionRunner runner)
      throws MachineException {
    RunRequest whole = request(run.key(), runner).replayedBy(replayProgram);
    return runner.runWithTraces(
        scenario.map(Search::only).map(whole::searching).orElse(whole),
        WantedFiles.pageOnly(timeline));
  }

  /** Repeats a run with race detection, without recording it. */
  public Optional<TaskResult> repeatWithRaceDetection(RunKey key, SubmissionRunner runner)
      throws MachineException {
    return runner.runWithRaceDetection(request(key, runner));
  }

  private long seed(RunKey key) {
    return settings.seedKey().seed(settings.plan().name(), key.test(), key.seedNumber());
  }

  // ---- After the runs

  /** Computes and writes the result, using only the files in the submission's folder. */
  public synchronized SubmissionResult writeResult() throws IOException {
    return write(settings.calculator().compute(intake()).postponedBecause(whyPostponed));
  }

  /** Why the runs so far would not be a fair grade; empty if the submission used up the time. */
  public synchronized Optional<String> excuseForExceeding(TimeLimit limit) {
    return Optional.ofNullable(whyPostponed)
        .or(() -> limit.findExcuse(progress(), failedRunTime()));
  }

  /** Like {@link #writeResult}, but a submission that used up the time gets a grade. */
  public synchronized SubmissionResult writeResultAfter(TimeLimit limit) throws IOException {
    if (progress().stream().allMatch(PartProgress::isFinished) || !intake().isRunnable()) {
      return writeResult();
    }
    excuseForExceeding(limit).ifPresent(this::postpone);
    return whyPostponed == null ? write(scoreSoFar(settings.plan())) : writeResult();
  }

  /** Scores the runs so far for some or all of the plan's parts. */
  public synchronized SubmissionResult scoreSoFar(Plan parts) throws IOException {
    return settings.scorer(parts).scoreSoFar(intake(), scheduler.journal());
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
