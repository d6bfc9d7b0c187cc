package labkit.labs.mr;

import java.time.Duration;
import java.util.List;
import labkit.cluster.environment.CrashPoints.Moment;
import labkit.cluster.environment.CrashPoints.Watch;

/** Runs a word count with one worker at a time, and crashes workers in the middle of a file. */
public final class CrashInFile {

  private CrashInFile() {}

  /** Crashes the first worker at this piece, and one more if an output file is ever incomplete. */
  public static void crashAt(JobRun job, int piece) throws InterruptedException {
    job.startWorkers(1);
    if (!job.afterPieces(1, piece, job::crashWorker)) {
      return;
    }
    job.output().checkNoPart(Applications.WORD_COUNT);
    job.startWorkers(2);
    while (job.isInProgress() && job.cluster().servers().isRunning(2)) {
      job.afterPieces(
          2,
          1,
          worker -> {
            if (job.output().hasPartialFile()) {
              job.crashWorker(worker);
              job.output().checkNoPart(Applications.WORD_COUNT);
              job.startWorkers(3);
            }
          });
    }
  }

  /** Crashes the first worker at this piece, but only if it gets there within five seconds. */
  public static void crashIfReachedSoon(JobRun job, int piece) throws InterruptedException {
    Watch watch = job.cluster().run().crashPoints().watch(List.of(1), Moment.WRITTEN, piece);
    job.startWorkers(1);
    boolean hasCrashed = watch.await(Duration.ofSeconds(5), job::crashWorker);
    job.output().checkNoPart(Applications.WORD_COUNT);
    if (hasCrashed) {
      job.startWorkers(2);
    }
  }
}
