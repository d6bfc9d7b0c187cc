package labkit.grader.student;

import static labkit.command.HandoutGrader.EXIT_INTERRUPTED;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import labkit.UsageException;
import labkit.command.HandoutGrader;
import labkit.command.HandoutGrader.Request;
import labkit.engine.MemoryBudget;
import labkit.engine.Pool;
import labkit.engine.Pool.Job;
import labkit.engine.Runner;
import labkit.events.Plurals;
import labkit.files.SourceText;
import labkit.grader.AuditRounds;
import labkit.grader.GradedRequest;
import labkit.grader.GradingMachine;
import labkit.grader.GradingSettings;
import labkit.grader.ResultsFolder;
import labkit.grader.RunCosts;
import labkit.grader.RunRules;
import labkit.grader.SeedKey;
import labkit.grader.Signals;
import labkit.grader.SubmissionAudit;
import labkit.grader.SubmissionRuns;
import labkit.grader.compilation.SubmissionPreparation.Prepared;
import labkit.grader.grades.AuditFile;
import labkit.grader.grades.Audits;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.PartProgress.TestProgress;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.ShortHash;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.student.GradingHistory.Failed;
import labkit.grader.submissions.Submission;
import labkit.report.Screen;
import labkit.runner.CoverageReport;
import labkit.runner.ProgressLine;
import labkit.sandbox.MachineException;
import labkit.solution.InputFiles;
import labkit.solution.SourceFingerprint;
import labkit.verdict.Search;
import labkit.verdict.TaskResult;
import labkit.verdict.WantedFiles;
import labkit.workers.Jit;
import org.jspecify.annotations.Nullable;

/**
 * {@code make grade} in a handout: the grader's own steps on one version of the student's working
 * copy, with public seeds and no sandbox. The {@link RunCache} answers for code that has not
 * changed, and resumes an interrupted command. Any thread may call {@link #cancel}.
 */
final class SelfGrading {

  private final Request request;
  private final SpareWorker spare;
  private final HandoutCourse course;
  private final InputFiles inputs;
  private final InputFiles.Fingerprint gradedInputs;
  private final String version; // of the sources
  private final String codeVersion; // the same, without their comments and formatting
  private final GradingFolder folder;
  private final CompiledSolution code;
  private final GradingSettings settings;
  private final Path historyFile;
  private final GradingHistory history;
  private final LikeliestFirst order;
  private final MemoryBudget memory;
  private final int threads;
  private final Jit spareJit;
  private final WorkShare work;
  private final HeadStart headStart = new HeadStart();
  private final RunCache cache;
  private final SubmissionRuns runs;
  private final RaceCheck races;
  private final StatusLine status;
  private final LiveReport live;
  private final AtomicReference<@Nullable Exception> error = new AtomicReference<>();
  private volatile @Nullable Prepared build;
  private volatile Optional<AuditFile> audited = Optional.empty();
  private volatile Optional<String> whyNotAudited = Optional.empty();

  /**
   * Separate, because stopping a pool is final, and race detection and the audit follow the runs.
   */
  private final Pool runPool;

  private final Pool auditPool;

  private volatile boolean isCanceled;

  /** Reads the student's files. Later edits do not affect this object's results. */
  SelfGrading(Request request, SpareWorker spare, GradingMachine machine) throws IOException {
    this(request, spare, machine, UnaryOperator.identity(), request.project().graderTarget());
  }

  private static List<String> jvmOptionsOf(Request request) {
    List<String> options = new ArrayList<>(request.tools().jvmOptions());
    if (request.tools().isCovered()) {
      options.add(CoverageReport.workerOption(request.project()));
    }
    return options;
  }

  private SelfGrading(
      Request request,
      SpareWorker spare,
      GradingMachine machine,
      UnaryOperator<HandoutCourse> narrow,
      Path home)
      throws IOException {
    this.request = request;
    this.spare = spare;
    inputs = HandoutCourse.inputsOf(request);
    gradedInputs = inputs.fingerprint();
    course = narrow.apply(HandoutCourse.read(request.project(), request.selection()));
    PartSelection selection = course.select(request.selection());
    Submission sources =
        HandoutCourse.readSolution(request.solution(), course.plan().labs(course.testList()));
    version = sources.hash();
    codeVersion = fingerprintOf(sources);
    Plan plan = course.planFor(sources);
    folder = GradingFolder.open(request.project(), home);
    Submission submission = sources.withId(folder.name());
    ResultsFolder results = new ResultsFolder(folder.results());
    settings =
        new GradingSettings(
            plan,
            course.testList(),
            folder.kit(),
            SeedKey.PUBLIC,
            RunRules.forStudent(plan, machine).withJvmOptions(jvmOptionsOf(request)),
            results,
            machine);
    List<LabPart> parts =
        plan.parts().stream().filter(it -> selection.included().contains(it.name())).toList();
    historyFile = folder.history(request.solution());
    history = GradingHistory.read(historyFile);
    // A student who asks again without an edit has seen the failure, and wants the points.
    boolean isRepeated =
        !request.isWatching()
            && history.failuresIn(parts).stream().anyMatch(it -> it.version().equals(version));
    code = new CompiledSolution(settings, submission, request);
    order =
        new LikeliestFirst(
            parts, selection, history, !isRepeated, test -> code.isCompiled(settings.lab(test)));
    memory = settings.rules().memory();
    threads =
        Math.min(request.jobs(), Math.min(machine.limits().maxParallelRuns(), memory.maxThreads()));
    List<PlannedTest> tests = parts.stream().flatMap(part -> part.tests().stream()).toList();
    spareJit = order.expectsFailure() ? Jit.QUICK : RunCosts.jitFor(tests, settings, threads);
    work = new WorkShare(test -> RunCosts.seconds(test, settings.lab(test.name())));
    // A tool must see every run, and JVM options may change one, so those start with an empty
    // cache.
    boolean isPlain = request.tools().equals(HandoutGrader.Tools.NONE);
    Path cached = isPlain ? folder.results() : folder.results().resolve(folder.name() + "-runs");
    cache = new RunCache(cached, code, subjectsOf(tests));
    runs = new SubmissionRuns(settings, submission.id(), Optional.of(order), this::report, threads);
    races = new RaceCheck(settings.testList(), cache);
    status = new StatusLine(ProgressLine.onStderr(request.isTerminal()));
    live =
        new LiveReport(
            order,
            new FailureLines(
                course.replayLines(request),
                request.project().timelines(),
                cache,
                () -> build().codeNotes()),
            code::isCompiled,
            status,
            System.out::println,
            System.err::println);
    runPool = new Pool(memory, this::newRunner, this::abort);
    runPool.reportRetirementTo(this::remark);
    auditPool = new Pool(memory, this::newRunner, this::abort);
  }

  private static String fingerprintOf(Submission sources) {
    ShortHash hash = new ShortHash();
    sources
        .files()
        .values()
        .forEach(it -> hash.add(SourceFingerprint.of(SourceText.of(it).text())));
    return hash.toString();
  }

  private List<RunCache.Subject> subjectsOf(List<PlannedTest> tests) {
    List<RunCache.Subject> subjects = new ArrayList<>();
    for (PlannedTest test : tests) {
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
        SelfGrading grading =
            new SelfGrading(
                request, spare, GradingMachine.LOCAL, HandoutCourse::withOneRun, scratch);
        grading.auditPool.stop(); // an audit would take long
        grading.run();
      }
    }
  }

  private Runner newRunner() {
    return settings.newRunner().startingWith(spare.starterFor(settings));
  }

  /** Prints the table, and returns the exit status. */
  int run() throws IOException, InterruptedException {
    try (folder;
        cache) {
      boolean isComplete;
      try (status) {
        status.start();
        folder.awaitTurn(status::begin);
        isComplete = Signals.runInterruptibly(this::stop, this::runAndAudit);
      }
      Exception cause = error.get();
      if (cause != null && isComplete) {
        throw stoppedBy(cause);
      }
      boolean hasResults = !runs.progress().isEmpty() && build().intake().isRunnable();
      if (hasResults && !isCanceled) {
        live.finish(runs.progress());
      }
      if (hasResults) {
        updateHistory(runs.progress());
      }
      if (isCanceled || (!isComplete && !hasResults)) {
        return EXIT_INTERRUPTED;
      }
      whyNotAudited.ifPresent(why -> System.out.println("note: " + why));
      Standing standing = standing();
      System.out.print(
          new StandingReport(standing, code, course, request, live, races, folder.notes())
              .format(gradedInputs, inputs.fingerprint()));
      if (request.tools().isCovered() && hasResults) {
        new CoverageReport(request.project(), "grade")
            .write(code.classes(), _ -> true)
            .forEach(System.out::println);
      }
      return !isComplete ? EXIT_INTERRUPTED : standing.commandResult().exitStatus();
    } catch (IOException | UncheckedIOException e) {
      throw stoppedBy(e);
    }
  }

  private UsageException stoppedBy(Exception cause) {
    try {
      settings.kit().snapshot().requireUnchanged();
    } catch (MachineException e) {
      return new UsageException("Grading stopped: " + e.getMessage());
    }
    return new UsageException(
        "Grading stopped: "
            + switch (cause) {
              case IOException _ -> "cannot read or write a file: " + cause;
              case UncheckedIOException _ -> "cannot read or write a file: " + cause.getCause();
              default -> cause.getMessage();
            });
  }

  private void updateHistory(List<PartProgress> parts) {
    int end = order.selection().firstFailing(parts).map(parts::indexOf).orElse(-1) + 1;
    List<Failed> found =
        parts.subList(0, end).stream()
            .flatMap(part -> live.failuresOf(part).stream())
            .map(cache::reportOn)
            .map(report -> new Failed(report.key(), version, report.failedScenario().orElse(null)))
            .toList();
    Set<String> retried =
        parts.stream()
            .flatMap(part -> part.tests().stream())
            .filter(test -> test.failure().isPresent() || order.isRetried(test))
            .map(TestProgress::name)
            .collect(Collectors.toSet());
    // Another command may have added to it while this one waited for its turn.
    GradingHistory.read(historyFile).updated(codeVersion, parts, found, retried).write(historyFile);
  }

  private void runAndAudit() throws IOException, InterruptedException {
    status.begin("compiling");
    // New comments alone leave nothing to run, except for a failure whose lines may have moved.
    if (!history.version().equals(codeVersion)
        || (order.stopsEarly() && !history.failures().isEmpty())) {
      startSpareWorker();
    }
    runPool.run(List.of(this::compileAndQueueRuns), threads);
    if (auditPool.isStopped()
        || !standing().isRunnable()
        || standing().firstPartNotPassed().isPresent()) {
      auditPool.stop();
    }
    status.summarize(() -> "finishing the audit and the search for data races");
    auditPool.run(List.of(), /* threads= */ 0); // waits for the threads of a head start
    if (!auditPool.isStopped()) {
      audit(
          new SubmissionAudit(
              settings, build().intake(), standing().audits(), (_, _, file) -> onAudited(file)),
          raceChecks(races));
    }
  }

  private void compileAndQueueRuns(Runner runner) throws IOException {
    build =
        code.compile(error -> {
          live.reportFirstCompileError(error);
          live.reportIgnoredFiles(code.sourceNotes());
        });
    if (build().intake().status() == Status.NOT_COMPILED) {
      live.reportIgnoredFiles(code.sourceNotes()); // it may be the tests that do not compile
    }
    if (build().intake().isRunnable()) {
      live.reportCompileErrors(build().compileErrors());
      runs.queueMissingFrom(new PreviewingStore(cache, order, status, work, live, this::onSlowRun));
    } else {
      runs.reorder();
    }
    if (threads < request.jobs() && !runs.isDone()) {
      remark(
          "note: running %s at a time instead of %d, because this machine has only %.1f GB of memory"
              .formatted(
                  Plurals.of(threads, "test", "tests"), request.jobs(), memory.totalMb() / 1024.0));
    }
    report(runner);
    // A JVM that is warming up keeps two cores busy, so the verdict on the last failure comes
    // sooner if the other workers wait for it.
    Optional<Job> first =
        order.suspectTests(runs.progress()).isEmpty() ? Optional.empty() : runs.claimJob();
    if (first.isPresent()) {
      first.get().run(runner);
    }
    runPool.add(runs, this::report);
  }

  private void onSlowRun(String test, List<String> note) {
    if (order.markSlow(test)) {
      runs.reorder();
      status.print(System.err::println, Screen.wrap(note, FailureLines.columns()));
    }
    runPool.add(runs, this::report); // in case the other threads are waiting for this run
    runPool.submit(this::report); // or a failure is
    runPool.addThreadIfAllAreSlow();
  }

  private void remark(String line) {
    status.print(
        System.err::println,
        Screen.wrap(line, FailureLines.INDENT.length(), FailureLines.columns()));
  }

  /** Prints whatever has become known, and explains a failure with this thread's worker. */
  private void report(Runner runner) throws IOException {
    List<PartProgress> parts = runs.progress();
    List<PartProgress> selected = parts.stream().filter(order.selection()::includes).toList();
    List<PartProgress> unfinished = order.unfinished(parts);
    boolean isWaiting = order.awaitsEarlierRuns(parts);
    status.summarize(() ->
        isWaiting
            ? "found a failure, and checking for an earlier one"
            : work.describe(selected, unfinished));
    live.update(parts);
    for (Optional<StoredRun> due = live.announce(runs.progress());
        due.isPresent();
        due = live.announce(runs.progress())) {
      addTraces(due.get(), runner);
      live.explain(runs.progress());
    }
    if (live.isSettled(runs.progress())) {
      runPool.stop(); // another thread may be running a test that no longer matters
    } else if (headStart.tryBegin(cores(), memory, selected)) {
      auditEarly(selected);
    }
  }

  private int cores() {
    return Math.min(Math.min(threads, memory.maxThreads()), settings.machine().cores());
  }

  /** See {@link HeadStart}. */
  private void auditEarly(List<PartProgress> selected) throws IOException {
    Plan plan = Standing.planOf(settings, selected.stream());
    SubmissionAudit audit =
        new SubmissionAudit(settings, build().intake(), standing().audits(), (_, _, _) -> {});
    for (String test : Audits.expectedTests(plan, settings.testList())) {
      auditPool.submit(
          HeadStart.harmless(runner -> {
            if (!cache.hasPassedAudit(test) && audit.passes(runner, test)) {
              cache.addPassedAudit(test);
            }
          }));
    }
    raceChecks(new RaceCheck(settings.testList(), cache))
        .forEach(job -> auditPool.submit(HeadStart.harmless(job)));
    for (int i = HeadStart.threads(cores(), memory); i > 0; i--) {
      auditPool.addThread();
    }
  }

  /** If the worker dies, the report stays incomplete, so that the next command tries again. */
  private void addTraces(StoredRun failure, Runner runner) {
    FailureReport report = cache.reportOn(failure);
    if (report.lacksTraces()) {
      String program = HandoutCourse.replayProgram(request, failure.key().raft());
      GradedRequest whole = runs.request(failure.key()).replayedBy(program);
      GradedRequest failed =
          report.failedScenario().map(Search::only).map(whole::searching).orElse(whole);
      Optional<TaskResult> rerun =
          status.whileDoing(
              () -> "explaining " + failure.key().test(),
              () ->
                  failed.runWithTraces(runner, WantedFiles.pageOnly(cache.timelineFile(failure))));
      if (rerun.isEmpty()) {
        cache.update(failure, report.withoutTraces());
      } else if (code.isIntact()) {
        Optional<TaskResult> same =
            rerun.filter(it -> failure.hash().equals(Objects.requireNonNullElse(it.hash(), "")));
        cache.update(failure, report.withTraces(same, cache.timelineChecksum(failure)));
      }
    }
  }

  private List<Job> raceChecks(RaceCheck check) {
    List<PartProgress> parts =
        runs.progress().stream().filter(order.selection()::includes).toList();
    List<Job> jobs = new ArrayList<>();
    for (List<RunKey> keys : check.missingRuns(parts)) {
      jobs.add(runner -> check.check(keys, key -> runs.request(key).runWithRaceDetection(runner)));
    }
    return jobs;
  }

  private void audit(SubmissionAudit audit, List<Job> raceChecks)
      throws IOException, InterruptedException {
    for (String test : audit.pendingTests()) {
      if (cache.hasPassedAudit(test)) {
        audit.recordPass(test);
      }
    }
    audited = Optional.of(audit.file());
    if (!raceChecks.isEmpty()) {
      status.begin("looking for data races and shared static fields");
    }
    // These runs cannot be handed to another thread, and an audit needs real cores.
    int auditThreads =
        Math.min(
            cores(), MemoryBudget.reservingHeaps(memory.totalMb(), memory.heapMb()).maxThreads());
    if (audit.pendingTests().isEmpty()) {
      auditPool.run(raceChecks, auditThreads);
    } else {
      status.begin("audit: running the servers as separate processes");
      long total = passedAudits() + audit.pendingTests().size();
      status.summarize(() ->
          "audit in progress, in real time: %d of %d tests to go"
              .formatted(total - passedAudits(), total));
      new AuditRounds(List.of(audit), (_, job) -> job, _ -> {})
          .run(auditPool, auditThreads, raceChecks);
      whyNotAudited = audit.whyPostponed();
    }
  }

  private long passedAudits() {
    return audited.stream()
        .flatMap(file -> file.findings().stream())
        .filter(AuditFile.Finding::hasPassed)
        .count();
  }

  /** Keeps each pass at once, so that an interrupted audit resumes. */
  private void onAudited(AuditFile file) throws IOException {
    audited = Optional.of(file);
    for (AuditFile.Finding finding : file.findings()) {
      // A busy machine can fail an audit.
      if (finding.hasPassed() && !cache.hasPassedAudit(finding.test())) {
        cache.addPassedAudit(finding.test());
      }
    }
  }

  /** Lets a JVM boot and load the kit while the code is being edited or compiled. */
  void startSpareWorker() throws IOException {
    spare.start(settings, spareJit);
  }

  /** Makes {@link #run} return soon, without printing a table. Finished runs are kept. */
  void cancel() {
    isCanceled = true;
    stop();
  }

  boolean isCanceled() {
    return isCanceled;
  }

  private void stop() {
    auditPool.stop();
    runPool.stop();
  }

  private void abort(Exception cause) {
    if (!runPool.isStopped() || !auditPool.isStopped()) {
      error.compareAndSet(null, cause);
    }
    stop();
  }

  private Standing standing() throws IOException {
    return Standing.of(runs, order.selection(), build(), audited, settings);
  }

  private Prepared build() {
    return Objects.requireNonNull(build, "the code has not been compiled");
  }
}
