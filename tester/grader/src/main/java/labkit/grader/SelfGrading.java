package labkit.grader;

import static labkit.command.HandoutGrader.EXIT_INTERRUPTED;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import labkit.FileTree;
import labkit.command.HandoutGrader.Request;
import labkit.grader.LastFailures.Failed;
import labkit.grader.WorkQueue.Job;
import labkit.grader.grades.AuditFile;
import labkit.grader.grades.CompletedRun;
import labkit.grader.grades.CompletedRun.RunKey;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.Isolation;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.Plan;
import labkit.grader.submissions.KitClasses;
import labkit.grader.submissions.Sandbox;
import labkit.grader.submissions.Submission;
import labkit.runner.UsageException;
import labkit.runner.workers.Search;
import labkit.runner.workers.WorkerPreloader;
import org.jspecify.annotations.Nullable;

/**
 * {@code make grade} in a handout: the grader's own steps on one version of the student's working
 * copy, with public seeds and no sandbox. The {@link RunCache} answers for code that has not
 * changed, and resumes an interrupted command. Any thread may call {@link #cancel}.
 */
final class SelfGrading {

  private static final int EXIT_FAILED = 1;

  /** How long classes and results are kept after their last use. */
  private static final Duration MAX_AGE = Duration.ofDays(2);

  private final Request request;
  private final SpareWorker spare;
  private final HandoutCourse course;
  private final Path home; // holds the results
  private final Submission submission;
  private final GradingSettings settings;
  private final PartByPart order;
  private final int threads;
  private final RunCache cache;
  private final SubmissionGrader grader;
  private final LiveReport live;
  private final AtomicReference<@Nullable Exception> error = new AtomicReference<>();
  private final Map<RunKey, Search.Run> failedScenarios = new ConcurrentHashMap<>();
  private final AtomicBoolean hasSeenFailure = new AtomicBoolean();

  /**
   * Separate, because stopping a queue is final, and a rerun or the audit may follow an early stop.
   */
  private final WorkQueue runQueue;

  private final WorkQueue lastQueue;

  private volatile boolean isCanceled;

  /** Reads the student's files. Later edits do not affect this object's results. */
  SelfGrading(Request request, SpareWorker spare) throws IOException {
    this(request, spare, HandoutCourse.read(request.project()), request.project().graderTarget());
  }

  private SelfGrading(Request request, SpareWorker spare, HandoutCourse course, Path home)
      throws IOException {
    this.request = request;
    this.spare = spare;
    this.course = course;
    this.home = home;
    PartSelection selection = PartSelection.of(course.plan(), request.selection());
    submission = readSolution();
    KitClasses kit = KitClasses.ofHandout(request.project());
    Plan plan = course.planFor(submission);
    ResultsFolder results = new ResultsFolder(file("own"));
    settings =
        new GradingSettings(plan, course.testList(), kit, SeedKey.PUBLIC, Isolation.NONE, results);
    List<Failed> suspects =
        LastFailures.read(file(LastFailures.NAME))
            .in(
                plan.parts().stream()
                    .filter(it -> selection.included().contains(it.name()))
                    .toList());
    for (Failed suspect : suspects) {
      Optional.ofNullable(suspect.scenario())
          .ifPresent(it -> failedScenarios.put(suspect.key(), it));
    }
    // A student who asks again without an edit has seen the failure, and wants the points.
    boolean isRepeated = suspects.stream().anyMatch(it -> it.version().equals(submission.id()));
    order = new PartByPart(selection, suspects.stream().map(Failed::key).toList(), !isRepeated);
    threads = Math.min(request.jobs(), MemoryBudget.of(plan.limits()).maxParallelRuns());
    cache = new RunCache(settings, results.path(), folder());
    grader = new SubmissionGrader(settings, submission, Optional.of(order), this::onRun, threads);
    live =
        new LiveReport(
            order,
            new FailureLines(course, request, cache),
            this::isCompiled,
            request.isTerminal());
    runQueue = new WorkQueue(this::newRunner, this::abort);
    lastQueue = new WorkQueue(this::newRunner, this::abort);
  }

  /** Grades one run, and again from the cache, so that a JVM's startup cache gets these classes. */
  static void train(Request request, Path scratch) throws IOException, InterruptedException {
    HandoutCourse course = HandoutCourse.read(request.project()).withOneRun();
    for (int i = 0; i < 2; i++) {
      try (SpareWorker spare = new SpareWorker()) {
        SelfGrading grading = new SelfGrading(request, spare, course, scratch);
        grading.lastQueue.stop(); // an audit would take long
        grading.run();
      }
    }
  }

  private Submission readSolution() throws IOException {
    return HandoutCourse.readSolution(request.solution(), course.plan().labs(course.testList()));
  }

  /** A handout has no reference solution, so the student's own classes stand in for it. */
  private SubmissionRunner newRunner() {
    return settings
        .newRunner(settings.kit().classPath(folder(), settings.rafts().iterator().next()))
        .startingWith(classes -> spare.take(settings, classes))
        .tryingFirst(
            new SubmissionRunner.Suspects() {
              @Override
              public boolean contains(RunKey key) {
                return order.stopsEarly() && order.suspects().contains(key);
              }

              @Override
              public Optional<Search.Run> scenarioOf(RunKey key) {
                return Optional.ofNullable(failedScenarios.get(key));
              }

              @Override
              public void onCleared(RunKey key) {
                live.reportCleared(key);
              }
            });
  }

  private Path file(String name) {
    return home.resolve(name);
  }

  /** Holds this version's sources and classes. */
  private Path folder() {
    return settings.resultsFolder().submissionFolder(submission.id());
  }

  private boolean isCompiled(CompletedRun run) {
    return KitClasses.isCompiled(folder(), run.key().raft(), settings.lab(run.key().test()));
  }

  /** Prints the table, and returns the exit status. */
  int run() throws IOException, InterruptedException {
    Path lockFile = FileTree.withParents(file("own.lock"));
    try (FileChannel lock =
            FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        cache) {
      if (lock.tryLock() == null) {
        System.err.println("waiting for another grade command in this folder to finish");
        lock.lock();
      }
      deleteOldResults();
      AuditFile.forgetFailures(folder());
      boolean isComplete = Signals.runInterruptibly(this::stop, this::runAndAudit);
      live.clear();
      Exception cause = error.get();
      if (cause != null && isComplete) {
        throw new UsageException("Grading stopped: " + cause.getMessage());
      }
      boolean isRunnable = IntakeFile.read(folder()).filter(IntakeFile::isRunnable).isPresent();
      boolean hasResults = isRunnable && !grader.progress().isEmpty();
      if (hasResults) {
        LastFailures.read(file(LastFailures.NAME))
            .updated(grader.progress(), submission.id(), cache::reportOn)
            .write(file(LastFailures.NAME));
      }
      if (isCanceled || (!isComplete && !hasResults)) {
        return EXIT_INTERRUPTED;
      }
      Standing standing = standing();
      System.out.print(
          new StandingReport(standing, course, request, cache).format(hasBeenEdited()));
      return !isComplete ? EXIT_INTERRUPTED : standing.hasPassed() ? 0 : EXIT_FAILED;
    }
  }

  private void runAndAudit() throws IOException, InterruptedException {
    live.show("compiling");
    if (!order.suspects().isEmpty() && order.stopsEarly()) {
      spare.start(settings, List.of()); // it boots while the code is being compiled
    }
    Job prepare =
        runner -> {
          try (Sandbox tools = Sandbox.forOwnCode()) {
            grader.prepare(tools, cache);
          }
          live.reportOnLastFailure(Optional.empty(), grader.progress());
          live.update(grader.progress());
          // A JVM that is warming up keeps two cores busy, so the first verdict comes sooner if
          // the other workers wait for it.
          Optional<Job> first = grader.claimJob();
          if (first.isPresent()) {
            first.get().run(runner);
          }
          runQueue.add(grader, _ -> {});
        };
    runQueue.run(List.of(prepare), threads);
    if (lastQueue.isStopped()) {
      return;
    }
    Standing standing = standing();
    Optional<PartProgress> open = standing.firstPartNotPassed();
    if (open.isPresent()) {
      addTraces(open.get());
    } else if (standing.isRunnable()) {
      audit(new SubmissionAudit(settings, grader.intake(), standing.audits()));
    }
  }

  /** Completes the report on the failure that will be shown, which may not be the first found. */
  private void addTraces(PartProgress part) throws InterruptedException {
    Optional<FailureReport> shown =
        part.failures().stream().map(cache::reportOn).min(FailureReport.MOST_USEFUL_FIRST);
    if (shown.filter(FailureReport::lacksTraces).isPresent()) {
      shown.get().failedScenario().ifPresent(it -> failedScenarios.put(shown.get().key(), it));
      Job trace =
          runner -> {
            grader.run(shown.get().key(), runner);
            cache.put(shown.get().withTraces(runner.repeatWithTraces()));
          };
      lastQueue.run(List.of(trace), /* threads= */ 1);
    }
  }

  private void audit(SubmissionAudit audit) throws IOException, InterruptedException {
    for (String test : audit.pendingTests()) {
      if (cache.hasPassedAudit(test)) {
        audit.recordPass(test);
      }
    }
    if (!audit.pendingTests().isEmpty()) {
      live.show("audit: running the servers as separate processes");
      new AuditRounds(List.of(audit), _ -> {}).run(lastQueue, threads);
      for (String test : audit.passedTests()) {
        cache.addPassedAudit(test);
      }
    }
  }

  /** Lets a JVM boot and load the kit while the code is being edited. */
  void startSpareWorker() throws IOException {
    spare.start(settings, List.of(WorkerPreloader.JVM_OPTION));
  }

  private void onRun(CompletedRun run, SubmissionRunner runner) throws IOException {
    live.reportOnLastFailure(Optional.of(run), grader.progress());
    // The first failure is shown at once. Of the others, at most one will be.
    if (run.hasFailed() && !hasSeenFailure.getAndSet(true) && cache.reportOn(run).lacksTraces()) {
      cache.put(cache.reportOn(run).withTraces(runner.repeatWithTraces()));
    }
    live.update(grader.progress());
    if (order.current(grader.progress()).isEmpty()) {
      runQueue.stop(); // another thread may have gone ahead to a part that no longer matters
    }
  }

  /** Makes {@link #run} return soon, without printing a table. Finished runs are kept. */
  void cancel() {
    isCanceled = true;
    stop();
  }

  private void stop() {
    lastQueue.stop();
    runQueue.stop();
  }

  private void abort(Exception cause) {
    if (!runQueue.isStopped() || !lastQueue.isStopped()) {
      error.compareAndSet(null, cause);
    }
    stop();
  }

  private Standing standing() throws IOException {
    return Standing.of(grader, order.selection(), settings);
  }

  private boolean hasBeenEdited() {
    try {
      return !readSolution().id().equals(submission.id());
    } catch (IOException | UncheckedIOException | UsageException _) {
      return true; // an editor is replacing a file
    }
  }

  private void deleteOldResults() throws IOException {
    Files.setLastModifiedTime(Files.createDirectories(folder()), FileTime.from(Instant.now()));
    FileTime cutoff = FileTime.from(Instant.now().minus(MAX_AGE));
    for (Path folder : ResultsFolder.subfolders(settings.resultsFolder().path())) {
      if (Files.getLastModifiedTime(folder).compareTo(cutoff) < 0) {
        FileTree.delete(folder);
      }
    }
  }
}
