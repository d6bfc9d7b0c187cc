package labkit.course;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import labkit.course.results.Grades;
import labkit.engine.Pool;
import labkit.engine.Pool.Job;
import labkit.engine.Runner;
import labkit.grader.AuditRounds;
import labkit.grader.GradingSettings;
import labkit.grader.RowAccess;
import labkit.grader.RunOrder;
import labkit.grader.Signals;
import labkit.grader.SubmissionAudit;
import labkit.grader.SubmissionGrader;
import labkit.grader.TimeLimit;
import labkit.grader.grades.Audits;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.submissions.Submission;
import org.jspecify.annotations.Nullable;

/**
 * Grades a set of submissions: first all of their simulated runs, then their audits, which rerun
 * some tests in separate processes to check that servers share no memory. A problem with one
 * submission does not affect the others. A disk or machine error stops grading, and rerunning the
 * command resumes it.
 *
 * <p>Other commands may grade the same class meanwhile. A row that one of them is working on is
 * left for later, and one that has other code by now is skipped; see {@link RowAccess}.
 */
final class Grading {

  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  private final GradingSettings settings;
  private final int threads;
  private final Optional<TimeLimit> limit;
  private final GradingProgress progress;
  private final Pool pool;
  private final GradingSummary summary = new GradingSummary();

  /** Prepared submissions whose runs have not all finished. */
  private final Queue<SubmissionGrader> unfinished = new ConcurrentLinkedQueue<>();

  /** Submissions whose rows another command was working on. */
  private final Queue<SubmissionGrader> deferred = new ConcurrentLinkedQueue<>();

  private final Map<SubmissionAudit, SubmissionGrader> unaudited =
      Collections.synchronizedMap(new LinkedHashMap<>());
  private final Queue<String> superseded = new ConcurrentLinkedQueue<>();
  private final AtomicLong nextCheckNanos = new AtomicLong(System.nanoTime());

  private final AtomicReference<@Nullable String> fatalError = new AtomicReference<>();

  private volatile boolean isOutOfTime;

  private Grading(
      GradingSettings settings, int threads, Optional<TimeLimit> limit, GradingProgress progress) {
    this.settings = settings.within(limit);
    this.limit = limit;
    this.threads = threads;
    this.progress = progress;
    pool = settings.newPool(this::abort);
  }

  /**
   * Returns empty if a signal interrupts grading. Completed runs are kept.
   *
   * @param limit once it has passed, no more runs start
   */
  static Optional<GradingSummary> run(
      GradingSettings settings,
      List<Submission> submissions,
      int threads,
      Optional<TimeLimit> limit)
      throws IOException, InterruptedException {
    try (GradingProgress progress =
        new GradingProgress("submissions", submissions.size(), settings.maxRunsPerSubmission())) {
      progress.expectAudits(
          Audits.expectedTests(settings.plan(), settings.testList()).size(), threads);
      Grading grading = new Grading(settings, threads, limit, progress);
      limit.ifPresent(grading::enforce);
      boolean completed =
          Signals.runInterruptibly(grading.pool::stop, () -> grading.grade(submissions));
      return completed ? Optional.of(grading.summary) : Optional.empty();
    }
  }

  private void grade(List<Submission> submissions) throws InterruptedException, IOException {
    summary.expect(submissions.size());
    int threadsEach = Math.ceilDiv(threads, Math.max(1, submissions.size()));
    List<Job> jobs = submissions.stream().map(it -> preparationJob(it, threadsEach)).toList();
    try {
      while (!jobs.isEmpty()) {
        pool.run(jobs, threads);
        jobs = deferredJobs();
      }
      if (!unaudited.isEmpty() && !pool.isStopped()) {
        runAudits();
      }
    } finally {
      for (SubmissionGrader cutShort : unfinished) {
        try {
          finish(cutShort);
        } catch (IOException e) {
          abort(e);
        }
      }
    }
    progress.clear();
    for (String id : superseded) { // as late as possible, since another command may finish them
      if (Files.exists(settings.resultsFolder().submissionFolder(id))) {
        update(id).ifPresent(summary::add);
      } else {
        summary.expect(-1);
      }
    }
    String error = fatalError.get();
    if (error != null) {
      System.err.println(error + "; completed runs are saved, so rerun the same command to resume");
      summary.markAborted();
    }
  }

  private void abort(Exception e) {
    if (!pool.isStopped()) {
      String text = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
      boolean isFileError = e instanceof IOException;
      fatalError.compareAndSet(null, (isFileError ? "cannot read or write a file: " : "") + text);
    }
    pool.stop();
  }

  // ---- Runs

  private Job preparationJob(Submission submission, int expectedThreads) {
    Optional<RunOrder> order = limit.map(_ -> RunOrder::mostInformativeFirst);
    return runner ->
        prepare(
            new SubmissionGrader(
                settings, submission, order, _ -> onRunFinished(), expectedThreads),
            runner);
  }

  private void prepare(SubmissionGrader grader, Runner runner) throws IOException {
    RowAccess row = grader.row();
    if (!row.tryClaim()) {
      deferred.add(grader); // waiting here could deadlock, since we hold other rows
      return;
    }
    try {
      if (!row.isCurrent()) {
        reportSuperseded(row);
        return;
      }
      for (String problem : grader.prepare(runner.sandbox())) {
        progress.clear();
        System.err.println(row.id() + ": " + problem);
      }
      row.tryClaim(); // for the runs
      unfinished.add(grader);
      pool.add(grader.runs(), _ -> finish(grader)); // finishes once all of its runs are done
    } catch (IOException | UncheckedIOException e) {
      if (row.isCurrent()) {
        throw e;
      }
      reportSuperseded(row); // someone has deleted it
    } finally {
      row.release();
    }
  }

  /** Waits until the first deferred row is free, and returns a job for each. */
  private List<Job> deferredJobs() throws IOException {
    SubmissionGrader first = deferred.peek();
    if (first == null || !first.row().awaitClaim(pool)) {
      return List.of();
    }
    first.row().release();
    List<Job> jobs = deferred.stream().<Job>map(it -> runner -> prepare(it, runner)).toList();
    deferred.clear();
    return pool.isStopped() ? List.of() : jobs;
  }

  /** Checks all rows, because one with slow failures may get no thread for hours. */
  private void onRunFinished() throws IOException {
    progress.countRun();
    long due = nextCheckNanos.get();
    long now = System.nanoTime();
    if (now - due >= 0 && nextCheckNanos.compareAndSet(due, now + CHECK_INTERVAL.toNanos())) {
      for (SubmissionGrader grader : unfinished) {
        grader.stopUnlessCurrent();
      }
    }
  }

  private void finish(SubmissionGrader grader) throws IOException {
    unfinished.remove(grader);
    RowAccess row = grader.row();
    try {
      grader.finish(limit.filter(_ -> isOutOfTime));
      Optional<SubmissionResult> result = row.isCurrent() ? update(row.id()) : Optional.empty();
      if (result.isEmpty()) {
        reportSuperseded(row);
        return;
      }
      progress.countFinished();
      SubmissionAudit audit = grader.newAudit();
      if (audit.pendingTests().isEmpty()) {
        report(result.get());
      } else {
        unaudited.put(audit, grader);
      }
    } finally {
      row.release();
    }
  }

  /** Stores a row's result under the newest plan, which another command may have brought in. */
  private Optional<SubmissionResult> update(String id) throws IOException {
    return settings.resultsFolder().locks().call(() -> Grades.latest(settings).update(id));
  }

  private void reportSuperseded(RowAccess row) throws IOException {
    superseded.add(row.id());
    progress.countFinished();
    progress.clear();
    settings
        .resultsFolder()
        .announce(row.id() + ": skipped, because its code has been replaced or deleted meanwhile");
  }

  private void report(SubmissionResult result) throws IOException {
    summary.add(result);
    progress.clear();
    String line = GradingSummary.lineFor(result);
    System.out.println(line);
    settings.resultsFolder().log(line);
  }

  private void runAudits() throws InterruptedException, IOException {
    progress.startPhase("audits", unaudited.size());
    Map<SubmissionAudit, SubmissionGrader> rows = new LinkedHashMap<>(unaudited);
    new AuditRounds(
            List.copyOf(rows.keySet()),
            (audit, job) -> requireNonNull(rows.get(audit)).row().onCompiledCode(job, pool),
            audit -> finishAudit(audit, requireNonNull(rows.get(audit))))
        .run(pool, threads, List.of());
    if (!pool.isStopped()) {
      for (SubmissionGrader grader : unaudited.values()) {
        reportSuperseded(grader.row());
      }
    }
  }

  private void finishAudit(SubmissionAudit audit, SubmissionGrader grader) throws IOException {
    grader.finish(audit);
    RowAccess row = grader.row();
    Optional<SubmissionResult> result = row.isCurrent() ? update(row.id()) : Optional.empty();
    if (result.isPresent()) {
      unaudited.remove(audit);
      report(result.get());
      progress.countFinished();
    }
  }

  // ---- Time limit

  private void enforce(TimeLimit limit) {
    limit.beforeSearch(() -> {
      if (!unfinished.isEmpty()
          && unfinished.stream().allMatch(grader -> grader.excuseForExceeding(limit).isEmpty())) {
        runOutOfTime();
      }
    });
    limit.atEnd(this::runOutOfTime);
  }

  private void runOutOfTime() {
    isOutOfTime = true;
    pool.stop();
  }
}
