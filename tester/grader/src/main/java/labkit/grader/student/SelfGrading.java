package labkit.grader.student;

import static labkit.command.HandoutGrader.EXIT_INTERRUPTED;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import labkit.command.HandoutGrader.Request;
import labkit.grader.AuditRounds;
import labkit.grader.GradingSettings;
import labkit.grader.MemoryBudget;
import labkit.grader.ResultsFolder;
import labkit.grader.SeedKey;
import labkit.grader.Signals;
import labkit.grader.SubmissionAudit;
import labkit.grader.SubmissionGrader;
import labkit.grader.SubmissionRunner;
import labkit.grader.WorkQueue;
import labkit.grader.WorkQueue.Job;
import labkit.grader.compilation.SubmissionPreparation.Prepared;
import labkit.grader.grades.AuditFile;
import labkit.grader.grades.CompletedRun;
import labkit.grader.grades.CompletedRun.RunKey;
import labkit.grader.grades.Isolation;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.sandbox.MachineException;
import labkit.grader.student.LastFailures.Failed;
import labkit.grader.submissions.Submission;
import labkit.runner.ProgressLine;
import labkit.runner.UsageException;
import labkit.runner.workers.Search;
import labkit.runner.workers.TaskResult;
import labkit.runner.workers.WorkerPreloader;
import labkit.solution.InputFiles;
import org.jspecify.annotations.Nullable;

/**
 * {@code make grade} in a handout: the grader's own steps on one version of the student's working
 * copy, with public seeds and no sandbox. The {@link RunCache} answers for code that has not
 * changed, and resumes an interrupted command. Any thread may call {@link #cancel}.
 */
final class SelfGrading {

  private static final int EXIT_FAILED = 1;

  private final Request request;
  private final SpareWorker spare;
  private final HandoutCourse course;
  private final InputFiles inputs;
  private final InputFiles.Fingerprint gradedInputs;
  private final String version; // of the sources
  private final GradingFolder folder;
  private final CompiledSolution code;
  private final GradingSettings settings;
  private final PartByPart order;
  private final int threads;
  private final RunCache cache;
  private final SubmissionGrader grader;
  private final LiveReport live;
  private final AtomicReference<@Nullable Exception> error = new AtomicReference<>();
  private final Map<RunKey, Search.Run> failedScenarios = new ConcurrentHashMap<>();
  private final AtomicBoolean hasSeenFailure = new AtomicBoolean();
  private volatile @Nullable Prepared build;
  private Optional<AuditFile> audited = Optional.empty();

  /**
   * Separate, because stopping a queue is final, and a rerun or the audit may follow an early stop.
   */
  private final WorkQueue runQueue;

  private final WorkQueue lastQueue;

  private volatile boolean isCanceled;

  /** Reads the student's files. Later edits do not affect this object's results. */
  SelfGrading(Request request, SpareWorker spare) throws IOException {
    this(request, spare, UnaryOperator.identity(), request.project().graderTarget());
  }

  private SelfGrading(
      Request request, SpareWorker spare, UnaryOperator<HandoutCourse> narrow, Path home)
      throws IOException {
    this.request = request;
    this.spare = spare;
    inputs = HandoutCourse.inputsOf(request);
    gradedInputs = inputs.fingerprint();
    course = narrow.apply(HandoutCourse.read(request.project()));
    PartSelection selection = PartSelection.of(course.plan(), request.selection());
    Submission sources =
        HandoutCourse.readSolution(request.solution(), course.plan().labs(course.testList()));
    version = sources.hash();
    Plan plan = course.planFor(sources);
    folder = GradingFolder.open(request.project(), home);
    Submission submission = sources.withId(folder.name());
    ResultsFolder results = new ResultsFolder(folder.results());
    settings =
        new GradingSettings(
            plan, course.testList(), folder.kit(), SeedKey.PUBLIC, Isolation.NONE, results);
    List<LabPart> parts =
        plan.parts().stream().filter(it -> selection.included().contains(it.name())).toList();
    List<Failed> suspects = LastFailures.read(folder.lastFailures()).in(parts);
    for (Failed suspect : suspects) {
      Optional.ofNullable(suspect.scenario())
          .ifPresent(it -> failedScenarios.put(suspect.key(), it));
    }
    // A student who asks again without an edit has seen the failure, and wants the points.
    boolean isRepeated =
        !request.isWatching() && suspects.stream().anyMatch(it -> it.version().equals(version));
    order = new PartByPart(selection, suspects.stream().map(Failed::key).toList(), !isRepeated);
    threads = Math.min(request.jobs(), MemoryBudget.of(plan.limits()).maxParallelRuns());
    code = new CompiledSolution(settings, submission);
    cache = new RunCache(folder.results(), code, subjectsOf(parts));
    grader = new SubmissionGrader(settings, submission, Optional.of(order), this::onRun, threads);
    live =
        new LiveReport(
            order,
            new FailureLines(new ReplayCommands(course, request), cache),
            code::isCompiled,
            ProgressLine.onStderr(request.isTerminal()),
            System.err::println);
    runQueue = new WorkQueue(this::newRunner, this::abort);
    lastQueue = new WorkQueue(this::newRunner, this::abort);
  }

  private List<RunCache.Subject> subjectsOf(List<LabPart> parts) {
    List<RunCache.Subject> subjects = new ArrayList<>();
    for (PlannedTest test : parts.stream().flatMap(part -> part.tests().stream()).toList()) {
      for (RaftImplementation raft : settings.plan().rafts(settings.lab(test.name()))) {
        subjects.add(new RunCache.Subject(test.name(), raft));
      }
    }
    return subjects;
  }

  /** Grades one run, and again from the cache, so that a JVM's startup cache gets these classes. */
  static void train(Request request, Path scratch) throws IOException, InterruptedException {
    for (int i = 0; i < 2; i++) {
      try (SpareWorker spare = new SpareWorker()) {
        SelfGrading grading = new SelfGrading(request, spare, HandoutCourse::withOneRun, scratch);
        grading.lastQueue.stop(); // an audit would take long
        grading.run();
      }
    }
  }

  private SubmissionRunner newRunner() {
    return settings
        .newRunner(code.referenceClassPath())
        .resumingAnywhere()
        .startingWith(classes -> spare.take(settings, classes));
  }

  private Optional<Search.Run> failedScenarioOf(RunKey key) {
    return Optional.ofNullable(failedScenarios.get(key)).filter(_ -> order.stopsEarly());
  }

  /** Prints the table, and returns the exit status. */
  int run() throws IOException, InterruptedException {
    try (folder;
        cache) {
      folder.awaitTurn();
      boolean isComplete = Signals.runInterruptibly(this::stop, this::runAndAudit);
      live.clear();
      Exception cause = error.get();
      if (cause != null && isComplete) {
        throw new UsageException("Grading stopped: " + cause.getMessage());
      }
      boolean hasResults = !grader.progress().isEmpty() && build().intake().isRunnable();
      if (hasResults) {
        LastFailures.read(folder.lastFailures())
            .updated(grader.progress(), version, cache::reportOn)
            .write(folder.lastFailures());
      }
      if (isCanceled || (!isComplete && !hasResults)) {
        return EXIT_INTERRUPTED;
      }
      Standing standing = standing();
      System.out.print(
          new StandingReport(standing, course, request, cache)
              .format(gradedInputs, inputs.fingerprint()));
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
          build = code.compile();
          if (build().intake().isRunnable()) {
            live.reportCompileErrors(build().compileErrors());
          }
          grader.prepare(
              build().intake(),
              new SuspectsFirst(cache, this::failedScenarioOf, live::reportCleared));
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
      explain(open.get());
    } else if (standing.isRunnable()) {
      audit(new SubmissionAudit(settings, build().intake(), standing.audits(), _ -> {}));
    }
  }

  /** Completes the report on the failure that will be shown, which may not be the first found. */
  private void explain(PartProgress part) throws InterruptedException {
    Optional<CompletedRun> shown =
        part.failures().stream()
            .min(Comparator.comparing(cache::reportOn, FailureReport.MOST_USEFUL_FIRST));
    if (shown.isPresent()) {
      lastQueue.run(List.of(runner -> addTraces(shown.get(), runner)), /* threads= */ 1);
    }
  }

  /** If the worker dies, the report stays incomplete, so that the next command tries again. */
  private void addTraces(CompletedRun failure, SubmissionRunner runner) throws MachineException {
    FailureReport report = cache.reportOn(failure);
    if (report.lacksTraces()) {
      Optional<TaskResult> rerun =
          grader.repeatWithTraces(failure, report.failedScenario(), runner);
      if (rerun.isPresent() && code.isIntact()) {
        Optional<TaskResult> same =
            rerun.filter(it -> failure.hash().equals(Objects.requireNonNullElse(it.hash(), "")));
        cache.update(failure, report.withTraces(same));
      }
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
      for (AuditFile.Finding finding : audit.file().findings()) {
        if (finding.hasPassed()) { // a busy machine can fail an audit
          cache.addPassedAudit(finding.test());
        }
      }
    }
    audited = Optional.of(audit.file());
  }

  /** Lets a JVM boot and load the kit while the code is being edited. */
  void startSpareWorker() throws IOException {
    spare.start(settings, List.of(WorkerPreloader.JVM_OPTION));
  }

  private void onRun(CompletedRun run, SubmissionRunner runner) throws MachineException {
    live.reportOnLastFailure(Optional.of(run), grader.progress());
    // The first failure is shown at once. Of the others, at most one will be.
    if (run.hasFailed() && !hasSeenFailure.getAndSet(true)) {
      addTraces(run, runner);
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
    return Standing.of(grader, order.selection(), build(), audited, settings);
  }

  private Prepared build() {
    return Objects.requireNonNull(build, "the code has not been compiled");
  }
}
