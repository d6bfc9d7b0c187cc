package labkit.grader;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import labkit.grader.WorkQueue.Job;
import labkit.grader.marks.SubmissionResult;
import labkit.grader.submissions.Submission;
import org.jspecify.annotations.Nullable;

/**
 * Grades submissions: makes all of their runs, then their audits. An error of one submission does
 * not affect the others. An error of the disk or the machine ends the grading, and the same command
 * continues it later.
 */
final class Grading {

  /** An audit has many processes, but they mostly wait. */
  private static final int CORES_OF_A_REPETITION = 4;

  /** So many for each core: an audit mostly waits for elections and clients. */
  private static final int FIRST_TRIES = 2;

  private final GradingSettings settings;
  private final int threads;
  private final GradingProgress progress;
  private final WorkQueue queue;
  private final Summary summary = new Summary();

  /** The prepared submissions whose runs are missing, and those whose audit is. */
  private final Queue<SubmissionGrading> undecided = new ConcurrentLinkedQueue<>();

  private final Queue<SubmissionGrading> unaudited = new ConcurrentLinkedQueue<>();

  /** Why the grading has ended early, if no user has stopped it. */
  private final AtomicReference<@Nullable String> fatal = new AtomicReference<>();

  private Grading(GradingSettings settings, int threads, GradingProgress progress) {
    this.settings = settings;
    this.threads = threads;
    this.progress = progress;
    queue = new WorkQueue(settings::newRunner, this::fail);
  }

  /** Grades the submissions. Empty if a signal ends the process; decided runs are kept. */
  static Optional<Summary> of(GradingSettings settings, List<Submission> submissions, int threads)
      throws IOException, InterruptedException {
    try (GradingProgress progress =
        new GradingProgress("submissions", submissions.size(), settings.runsOfEach())) {
      Grading grading = new Grading(settings, threads, progress);
      EqualSubmissions equal = new EqualSubmissions(settings.out(), submissions);
      boolean hasEnded = Signals.during(grading.queue::stop, () -> grading.gradeAll(equal));
      return hasEnded ? Optional.of(grading.summary) : Optional.empty();
    }
  }

  private void gradeAll(EqualSubmissions equal) throws InterruptedException, IOException {
    grade(equal.first());
    if (summary.status() != GraderCommand.INCOMPLETE
        && !queue.isStopped()
        && !equal.copies().isEmpty()) {
      equal.shareRuns();
      progress.begin("duplicate submissions", equal.copies().size());
      grade(equal.copies());
    }
    String why = fatal.get();
    if (why != null) {
      System.err.println(why + "; completed runs are saved, so rerun the same command to resume");
      summary.fail();
    }
  }

  private void grade(List<Submission> submissions) throws InterruptedException, IOException {
    summary.expect(submissions.size());
    queue.run(submissions.stream().map(this::preparation).toList(), threads);
    if (!unaudited.isEmpty() && !queue.isStopped()) {
      audit();
    }
    for (SubmissionGrading stopped : undecided) {
      try {
        finish(stopped);
      } catch (IOException e) {
        fail(e);
      }
    }
    progress.clear();
    settings.out().writeManifest();
  }

  private void fail(Exception e) {
    if (!queue.isStopped()) {
      String text = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
      boolean isOfFile = e instanceof IOException;
      fatal.compareAndSet(null, (isOfFile ? "cannot read or write a file: " : "") + text);
    }
    queue.stop();
  }

  // ---- Runs

  private Job preparation(Submission submission) {
    return runner -> {
      SubmissionGrading grading = new SubmissionGrading(settings, submission, progress);
      for (String problem : grading.prepare(runner.sandbox())) {
        progress.clear();
        System.err.println(submission.id() + ": " + problem);
      }
      undecided.add(grading);
      queue.add(grading, _ -> finish(grading));
    };
  }

  private void finish(SubmissionGrading grading) throws IOException {
    undecided.remove(grading);
    SubmissionResult result = grading.finish();
    progress.finished();
    if (grading.missingAudits().isEmpty()) {
      report(result);
    } else {
      unaudited.add(grading);
    }
  }

  private void report(SubmissionResult result) throws IOException {
    summary.add(result);
    progress.clear();
    String line = Summary.lineOf(result);
    System.out.println(line);
    settings.out().log(line);
  }

  // ---- Audits

  /**
   * Audits run in real time, where a busy machine fails correct code. So each test runs once while
   * others do, and what has failed is repeated when the machine is free.
   */
  private void audit() throws InterruptedException, IOException {
    progress.begin("audits", unaudited.size());
    List<Job> firstTries = new ArrayList<>();
    for (SubmissionGrading grading : unaudited) {
      grading.missingAudits().forEach(test -> firstTries.add(firstTry(grading, test)));
    }
    queue.run(firstTries, FIRST_TRIES * threads);
    List<Job> repetitions = unaudited.stream().map(this::repetition).toList();
    queue.run(repetitions, Math.max(1, threads / CORES_OF_A_REPETITION));
  }

  private Job firstTry(SubmissionGrading grading, String test) {
    return runner -> {
      if (grading.tryAudit(runner.auditor(), test)) {
        audited(grading);
      }
    };
  }

  private Job repetition(SubmissionGrading grading) {
    return runner -> {
      grading.audit(runner.auditor());
      audited(grading);
    };
  }

  private void audited(SubmissionGrading grading) throws IOException {
    unaudited.remove(grading);
    report(grading.finish());
    progress.finished();
  }
}
