package labkit.course;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import labkit.grader.AuditRounds;
import labkit.grader.GradingSettings;
import labkit.grader.RunOrder;
import labkit.grader.Signals;
import labkit.grader.SubmissionAudit;
import labkit.grader.SubmissionGrader;
import labkit.grader.TimeLimit;
import labkit.grader.WorkQueue;
import labkit.grader.WorkQueue.Job;
import labkit.grader.grades.Audits;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.submissions.Submission;
import org.jspecify.annotations.Nullable;

/**
 * Grades a set of submissions: first all of their simulated runs, then their audits, which rerun
 * some tests in separate processes to check that servers share no memory. A problem with one
 * submission does not affect the others. A disk or machine error stops grading, and rerunning the
 * command resumes it.
 */
final class Grading {

  private final GradingSettings settings;
  private final int threads;
  private final Optional<TimeLimit> limit;
  private final Optional<RunOrder> order;
  private final GradingProgress progress;
  private final WorkQueue queue;
  private final GradingSummary summary = new GradingSummary();

  /** Prepared submissions whose runs have not all finished. */
  private final Queue<SubmissionGrader> unfinished = new ConcurrentLinkedQueue<>();

  private final Queue<SubmissionAudit> unaudited = new ConcurrentLinkedQueue<>();

  private final AtomicReference<@Nullable String> fatalError = new AtomicReference<>();

  private volatile boolean isOutOfTime;

  private Grading(
      GradingSettings settings, int threads, Optional<TimeLimit> limit, GradingProgress progress) {
    this.settings = settings;
    order = limit.map(_ -> RunOrder::mostInformativeFirst);
    this.limit = limit;
    this.threads = threads;
    this.progress = progress;
    queue = new WorkQueue(() -> settings.newRunner().within(limit), this::abort);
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
      DuplicateSubmissions duplicates =
          new DuplicateSubmissions(settings.resultsFolder(), submissions);
      boolean completed =
          Signals.runInterruptibly(grading.queue::stop, () -> grading.gradeAll(duplicates));
      return completed ? Optional.of(grading.summary) : Optional.empty();
    }
  }

  private void gradeAll(DuplicateSubmissions duplicates) throws InterruptedException, IOException {
    grade(duplicates.originals());
    if (!queue.isStopped() && !duplicates.copies().isEmpty()) {
      duplicates.shareRuns(); // identical submissions reuse the original's runs
      progress.startPhase("duplicate submissions", duplicates.copies().size());
      grade(duplicates.copies());
    }
    String error = fatalError.get();
    if (error != null) {
      System.err.println(error + "; completed runs are saved, so rerun the same command to resume");
      summary.markAborted();
    }
  }

  private void grade(List<Submission> submissions) throws InterruptedException, IOException {
    summary.expect(submissions.size());
    int threadsEach = Math.ceilDiv(threads, Math.max(1, submissions.size()));
    queue.run(submissions.stream().map(it -> preparationJob(it, threadsEach)).toList(), threads);
    if (!unaudited.isEmpty() && !queue.isStopped()) {
      runAudits();
    }
    for (SubmissionGrader cutShort : unfinished) {
      try {
        finish(cutShort);
      } catch (IOException e) {
        abort(e);
      }
    }
    progress.clear();
    settings.resultsFolder().writeManifest();
  }

  private void abort(Exception e) {
    if (!queue.isStopped()) {
      String text = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
      boolean isFileError = e instanceof IOException;
      fatalError.compareAndSet(null, (isFileError ? "cannot read or write a file: " : "") + text);
    }
    queue.stop();
  }

  // ---- Runs

  private Job preparationJob(Submission submission, int expectedThreads) {
    return runner -> {
      SubmissionGrader grader =
          new SubmissionGrader(
              settings, submission, order, _ -> progress.countRun(), expectedThreads);
      for (String problem : grader.prepare(runner.sandbox())) {
        progress.clear();
        System.err.println(submission.id() + ": " + problem);
      }
      unfinished.add(grader);
      queue.add(grader.runs(), _ -> finish(grader)); // finishes once all of its runs are done
    };
  }

  private void finish(SubmissionGrader grader) throws IOException {
    unfinished.remove(grader);
    SubmissionResult result =
        isOutOfTime ? grader.writeResultAfter(limit.orElseThrow()) : grader.writeResult();
    progress.countFinished();
    SubmissionAudit audit = grader.newAudit();
    if (audit.pendingTests().isEmpty()) {
      report(result);
    } else {
      unaudited.add(audit);
    }
  }

  private void report(SubmissionResult result) throws IOException {
    summary.add(result);
    progress.clear();
    String line = GradingSummary.lineFor(result);
    System.out.println(line);
    settings.resultsFolder().log(line);
  }

  private void runAudits() throws InterruptedException {
    progress.startPhase("audits", unaudited.size());
    new AuditRounds(List.copyOf(unaudited), this::finishAudit).run(queue, threads, List.of());
  }

  private void finishAudit(SubmissionAudit audit) throws IOException {
    unaudited.remove(audit);
    report(audit.writeResult());
    progress.countFinished();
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
    queue.stop();
  }
}
