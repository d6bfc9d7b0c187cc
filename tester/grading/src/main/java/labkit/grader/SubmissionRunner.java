package labkit.grader;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import labkit.Lab;
import labkit.TestName;
import labkit.grader.InitializerOrders.Program;
import labkit.grader.compilation.KitSnapshot;
import labkit.grader.grades.Isolation;
import labkit.grader.grades.Plan.RunLimits;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.GradingIdentity;
import labkit.grader.grades.StoredRun.Outcome;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.grader.sandbox.InconclusiveException;
import labkit.grader.sandbox.InvalidatesStoredRunsIfChanged;
import labkit.grader.sandbox.Sandbox;
import labkit.verdict.Search;
import labkit.verdict.TaskResult;
import labkit.verdict.WantedFiles;
import labkit.workers.Jit;
import labkit.workers.Worker;
import org.apache.commons.lang3.ObjectUtils;
import org.apache.commons.lang3.function.FailableFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs tests for one grader thread. It reuses a worker (a JVM that runs tests) across runs of the
 * same submission, and borrows a second worker for determinism checks if memory allows. Sandboxes
 * and workers are created lazily.
 *
 * <p>Not thread-safe, except for {@link #stop}, {@link #activity} and {@link #shareDone}.
 */
@InvalidatesStoredRunsIfChanged
public final class SubmissionRunner implements AutoCloseable {

  /** One in this many runs is repeated, to check that it is deterministic. */
  private static final int DETERMINISM_CHECK_INTERVAL = 20;

  private final Machine machine;
  private final RunLimits limits;
  private final Isolation isolation;
  private final String referenceClassPath;

  /** The workers that this thread has now. Guarded by itself, as is {@link #isStopped}. */
  private final List<CachedWorker> workers = new ArrayList<>();

  private final List<Consumer<CachedWorker>> workerSettings = new ArrayList<>();
  private final CheckWorkers ownCheckWorkers = new CheckWorkers(() -> 1);
  private final CachedWorker raceWorker;
  private volatile CachedWorker mainWorker;
  private @Nullable WorkerTeam team;
  private Optional<WorkerTeam.Member> member = Optional.empty();
  private boolean isStopped;
  private InitializerOrders orders = new InitializerOrders(List.of(), 1);
  private Jit jitForNextCheckWorker = Jit.QUICK;
  private Duration maxOrdinaryRunTime;
  private CrashPolicy crashes;
  private KitSnapshot kit = KitSnapshot.EMPTY;
  private boolean isResuming;

  private @Nullable Sandbox toolSandbox;
  private volatile @Nullable Auditor auditor;

  SubmissionRunner(
      Machine machine, MemoryBudget memory, Isolation isolation, String referenceClassPath) {
    this.machine = machine;
    this.limits = memory.effectiveLimits();
    this.isolation = isolation;
    this.referenceClassPath = referenceClassPath;
    crashes = new CrashPolicy(machine, memory, /* controlClassPath= */ Optional.empty());
    maxOrdinaryRunTime = limits.maxRunTime();
    mainWorker = newWorker();
    raceWorker = newWorker();
    workers.addAll(List.of(mainWorker, raceWorker));
  }

  private SubmissionRunner configure(Consumer<CachedWorker> setting) {
    workerSettings.add(setting);
    workers.forEach(setting);
    return this;
  }

  /** Shares the check workers of a team, which may retire this thread during a graded run. */
  public SubmissionRunner joining(WorkerTeam newTeam) {
    team = newTeam;
    member = Optional.of(newTeam.join());
    mainWorker.superviseWith(member);
    return configure(newTeam::add);
  }

  /** Blames a submission for a dead worker only if the code on this class path survives the run. */
  SubmissionRunner controlledBy(String classPath) {
    crashes = new CrashPolicy(machine, crashes.memory(), Optional.of(classPath));
    return this;
  }

  /** Throws instead of returning any run or audit during which the kit's files have changed. */
  SubmissionRunner dependingOn(KitSnapshot snapshot) {
    kit = snapshot;
    return this;
  }

  void requireUnchangedKit() {
    kit.requireUnchanged();
  }

  /** Keeps a single run, other than an exploration, from using up a hosted autograder's time. */
  public SubmissionRunner within(Optional<TimeLimit> limit) {
    limit.ifPresent(
        it -> maxOrdinaryRunTime = ObjectUtils.min(it.maxRunTime(), limits.maxRunTime()));
    return this;
  }

  /**
   * For a student who is waiting, and gets only a few failures explained, by {@link
   * #runWithTraces}.
   *
   * @param booted is asked for a JVM that has already booted, given the classes' folder
   */
  public SubmissionRunner forStudent(
      FailableFunction<Path, Optional<Process>, IOException> booted) {
    return configure(worker -> worker.serveStudent(booted));
  }

  /**
   * For grading that a cache may let start at any run. Two fresh workers agree even if state leaks
   * from one run into the next, so their determinism check gets another run.
   */
  public SubmissionRunner resumingAnywhere() {
    isResuming = true;
    return this;
  }

  /**
   * Tunes the runs that follow for speed.
   *
   * @param jit the JIT compiler settings for the main worker, which is replaced if they optimize
   *     more
   * @param later the settings that the main worker will probably get
   * @param sharedOrders shared among the submission's runners
   */
  void tune(Jit jit, Jit later, InitializerOrders sharedOrders) {
    if (mainWorker.isOutdoneBy(jit) && !fitsOnlyOneWorker()) {
      CachedWorker warm = mainWorker; // still good enough for the determinism checks
      // The latest to be given back may be another thread's warm worker, which would be discarded.
      mainWorker = borrowCheckWorker(it -> !it.isOutdoneBy(jit));
      giveBack(warm);
    }
    mainWorker.compileWith(jit);
    // A JVM that starts meanwhile can then take over as the main worker.
    jitForNextCheckWorker = later.compareTo(jit) > 0 ? later : Jit.QUICK;
    orders = sharedOrders;
  }

  /**
   * Runs one seed. Repeats the run if the worker crashes, and occasionally to check determinism.
   *
   * @throws CancellationException after {@link #stop}; the run then has no outcome
   * @throws InconclusiveException if the machine may have caused a crash
   */
  public StoredRun run(String classPath, GradingIdentity identity, Lab lab, RunKey key, long seed) {
    return run(request(classPath, identity, lab, key, seed));
  }

  RunRequest request(String classPath, GradingIdentity identity, Lab lab, RunKey key, long seed) {
    return new RunRequest(
        new Program(classPath, lab.testClassOf(key.test())),
        SandboxedWorker.newTask(key.seedNumber(), lab, key.test(), seed, "SIM=1"),
        new RunResultConverter(identity, isolation, key, seed),
        TestName.of(key.test()).isExploration() ? limits.maxRunTime() : maxOrdinaryRunTime);
  }

  public StoredRun run(RunRequest request) {
    try {
      return runAndCheck(request);
    } finally {
      requireUnchangedKit();
    }
  }

  private StoredRun runAndCheck(RunRequest request) {
    load(request.program());
    StoredRun run = crashes.run(mainWorker, request);
    mainWorker.shareOrder(request.program(), orders);
    if (run.outcome() == Outcome.CRASHED) {
      return run;
    }
    boolean isVerdict = run.hasFailed() || !request.task().search().isPartial();
    return isVerdict && needsDeterminismCheck(request.key()) ? checkDeterminism(run, request) : run;
  }

  /** Makes runs for another thread's exploration, until few are left or one ends the worker. */
  void help(SharedExploration exploration) {
    for (var next = exploration.claim(); next.isPresent(); next = exploration.claim()) {
      load(next.get().program());
      StoredRun run = mainWorker.run(next.get(), Optional.of(exploration));
      exploration.addHelpersCpuTime(Duration.ofMillis(run.cpuMs()));
      if (run.outcome() == Outcome.CRASHED) {
        exploration.close(); // the owner will probably get no further either
      }
    }
  }

  private void load(Program program) {
    member.ifPresent(WorkerTeam.Member::retireIfSurplus);
    orders.claim(program);
    if (!fitsOnlyOneWorker() && mainWorker.isWarmForOtherLab(program)) {
      findOrder(program);
      mainWorker.switchOrDiscard(program, orders);
    }
  }

  /** How far the running exploration has got; empty for any other run. Any thread may call it. */
  public Optional<String> activity() {
    return mainWorker.current().map(Worker::activity).filter(it -> !it.isEmpty());
  }

  /** The same as a number from 0 to 1. Any thread may call it. */
  public double shareDone() {
    return mainWorker.current().map(Worker::shareDone).orElse(0.0);
  }

  /**
   * Whether the latest run's failure may be this machine's doing. A handout has no reference
   * solution, so it cannot rule that out for a crash.
   */
  public boolean mayDependOnMachine(StoredRun run) {
    return run.outcome() == Outcome.CRASHED && crashes.controlClassPath().isEmpty();
  }

  /** The worker's report on the run that {@link #run} has just returned; empty if it died. */
  public Optional<TaskResult> lastResult() {
    return mainWorker.lastResult();
  }

  /** Runs as a replay would, because a graded run records no source lines. Empty if it crashes. */
  public Optional<TaskResult> runWithTraces(RunRequest request, WantedFiles files) {
    return mainWorker.runWithTraces(request, files, orders);
  }

  /** Runs as {@code RACE=1} would. Empty if that is impossible or crashes. */
  public Optional<TaskResult> runWithRaceDetection(RunRequest request) {
    return raceWorker.runWithRaceDetection(request);
  }

  /** The same for a failing seed. Of an exploration, only the failing scenario is traced. */
  public Optional<TaskResult> replay(
      String classPath, GradingIdentity identity, Lab lab, RunKey key, long seed) {
    RunRequest whole = request(classPath, identity, lab, key, seed);
    if (!TestName.of(key.test()).isExploration()) {
      return runWithTraces(whole, WantedFiles.NO_FILES);
    }
    mainWorker.run(whole);
    Optional<Search> failed =
        lastResult().map(it -> it.details().scenario()).map(it -> Search.only(it.run()));
    return failed.isPresent()
        ? runWithTraces(whole.searching(failed.get()), WantedFiles.NO_FILES)
        : Optional.empty();
  }

  /** Each test starts counting at its own offset, since most have fewer seeds than the interval. */
  public static boolean needsDeterminismCheck(RunKey key) {
    return Math.floorMod(key.test().hashCode() + key.seedNumber(), DETERMINISM_CHECK_INTERVAL) == 0;
  }

  private boolean fitsOnlyOneWorker() {
    return team == null ? crashes.memory().fitsOnlyOneWorker() : team.fitsOnlyOneWorker();
  }

  private CheckWorkers checkWorkers() {
    return team == null ? ownCheckWorkers : team.checkWorkers();
  }

  private CachedWorker borrowCheckWorker() {
    return borrowCheckWorker(_ -> true);
  }

  /** The caller must {@link #giveBack} this worker, or another in its place. */
  private CachedWorker borrowCheckWorker(Predicate<CachedWorker> isSuitable) {
    CachedWorker worker = checkWorkers().borrow(isSuitable, this::newWorker);
    worker.superviseWith(member);
    synchronized (workers) {
      workers.add(worker);
      if (isStopped) {
        worker.stop();
      }
    }
    return worker;
  }

  private CachedWorker newWorker() {
    CachedWorker worker = new CachedWorker(machine, limits, isolation, referenceClassPath);
    workerSettings.forEach(setting -> setting.accept(worker));
    return worker;
  }

  private void giveBack(CachedWorker worker) {
    synchronized (workers) {
      workers.remove(worker);
    }
    checkWorkers().giveBack(worker);
  }

  private void findOrder(Program program) {
    synchronized (orders.lockOf(program)) {
      if (!orders.contains(program)) {
        CachedWorker checkWorker = borrowCheckWorker();
        try {
          findOrder(program, checkWorker);
        } finally {
          giveBack(checkWorker);
        }
      }
    }
  }

  /**
   * Asks a fresh JVM for the order of a program's initializers, which takes far less time than
   * warming up a new main worker would. That JVM stays on for the determinism checks.
   */
  private void findOrder(Program program, CachedWorker checkWorker) {
    if (orders.contains(program)) {
      return;
    }
    checkWorker.discard();
    checkWorker.compileWith(jitForNextCheckWorker);
    try {
      orders.put(program, checkWorker.ensureStarted(program).initializerOrder());
    } catch (Worker.NotStartedException _) {
      // The run will start another worker, which retries and reports the problem.
    }
    if (orders.get(program).isEmpty()) {
      checkWorker.discard(); // an initializer may have killed it
    }
  }

  /**
   * Computing a lab's initializer order restarts the check worker. Computing the upcoming labs'
   * orders before the first check means that the worker has to warm up only once.
   */
  private void prepareCheckWorker(Program program, CachedWorker checkWorker) {
    if (!checkWorker.hasRunTestsOn(program.classPath()) && !orders.get(program).isEmpty()) {
      for (Program upcoming : orders.claimShare(program.classPath())) {
        findOrder(upcoming, checkWorker);
      }
    }
    if (checkWorker.isWarmForOtherLab(program)) {
      checkWorker.switchOrDiscard(program, orders);
    }
  }

  private StoredRun checkDeterminism(StoredRun run, RunRequest request) {
    boolean wasFresh = mainWorker.wasFresh();
    if (fitsOnlyOneWorker()) {
      mainWorker.discard(); // so that the second run gets a fresh process
      return compare(run, wasFresh, request, mainWorker);
    }
    CachedWorker checkWorker = borrowCheckWorker();
    try {
      prepareCheckWorker(request.program(), checkWorker);
      return compare(run, wasFresh, request, checkWorker);
    } finally {
      giveBack(checkWorker);
    }
  }

  private StoredRun compare(
      StoredRun run, boolean wasFresh, RunRequest request, CachedWorker second) {
    StoredRun other = crashes.run(second, request);
    if (isResuming && wasFresh && second.wasFresh() && run.agreesWith(other)) {
      other = crashes.run(second, request);
    }
    // A crash says nothing against a run that has just finished with the same seed.
    return run.agreesWith(other) || other.outcome() == Outcome.CRASHED
        ? run
        : run.asNondeterministic(
            "not deterministic: the same seed produced a different run in a second process");
  }

  /** The sandbox for compiling, verifying, and auditing (checking that servers share no memory). */
  public Sandbox sandbox() throws IOException {
    if (toolSandbox == null) {
      toolSandbox = machine.openToolSandbox(isolation);
    }
    return toolSandbox;
  }

  /** Creates an auditor, which replaces the previous one as the target of {@link #stop}. */
  public Auditor auditor() throws IOException {
    Auditor next = new Auditor(machine, sandbox(), referenceClassPath, kit);
    auditor = next;
    mainWorker.throwIfStopped();
    return next;
  }

  /** Cancels the current run and all later ones. Any thread may call it. */
  void stop() {
    synchronized (workers) {
      isStopped = true;
      workers.forEach(CachedWorker::stop);
    }
    Optional.ofNullable(auditor).ifPresent(Auditor::stop);
  }

  @Override
  public void close() throws IOException {
    stop();
    member.ifPresent(WorkerTeam.Member::leave);
    if (toolSandbox != null) {
      toolSandbox.close();
    }
    mainWorker.close();
    ownCheckWorkers.close();
    raceWorker.close();
  }
}
