package labkit.grader;

import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;
import labkit.engine.Pool;
import labkit.engine.Pool.Job;
import labkit.grader.grades.IntakeFile;
import labkit.grader.submissions.Submission;
import org.apache.commons.io.function.IORunnable;
import org.jspecify.annotations.Nullable;

/**
 * One command's use of the sources and classes in one student's row, which has room for only one
 * version of their code. See {@link ResultsLocks}. Thread-safe.
 */
public final class RowAccess {

  private final SubmissionBuild build;
  private final String submissionHash;
  private final ResultsLocks locks;

  // Guarded by this.
  private @Nullable Closeable rowLock;
  private int claims;

  public RowAccess(GradingSettings settings, Submission submission) {
    build = new SubmissionBuild(settings, submission);
    submissionHash = submission.hash();
    locks = settings.resultsFolder().locks();
  }

  public String id() {
    return build.submission().id();
  }

  /** False if the row has been deleted or has other code by now, so that this work is of no use. */
  public boolean isCurrent() throws IOException {
    return IntakeFile.read(build.folder())
        .filter(intake -> intake.submissionHash().equals(submissionHash))
        .isPresent();
  }

  /** Holds the folder's lock during a change, which is skipped unless this work is current. */
  public void runIfCurrent(IORunnable change) throws IOException {
    locks.run(() -> {
      if (isCurrent()) {
        change.run();
      }
    });
  }

  // ---- The row's lock, which this command's threads share

  /** False if another command is working on the row. Each claim needs one {@link #release}. */
  public synchronized boolean tryClaim() throws IOException {
    if (rowLock == null) {
      rowLock = locks.tryLockRow(id()).orElse(null);
    }
    claims += rowLock == null ? 0 : 1;
    return rowLock != null;
  }

  public synchronized void release() throws IOException {
    Closeable held = rowLock;
    if (held != null && --claims == 0) {
      rowLock = null;
      held.close();
    }
  }

  /** Waits for the row, and claims it. False if the pool has been stopped first. */
  public boolean awaitClaim(Pool pool) throws IOException {
    return ProcessLock.await(
        () -> tryClaim() ? Optional.of(true) : Optional.of(false).filter(_ -> pool.isStopped()),
        "waiting for another command to finish grading " + id());
  }

  /** A job that runs the compiled code, and is skipped if that is no longer this upload's. */
  public Job onCompiledCode(Job job, Pool pool) {
    return runner -> {
      if (awaitClaim(pool)) {
        try {
          if (isCurrent() && build.isCompiled()) {
            job.run(runner);
          }
        } finally {
          release();
        }
      }
    };
  }
}
