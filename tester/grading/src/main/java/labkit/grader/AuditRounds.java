package labkit.grader;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiFunction;
import labkit.engine.Pool;
import labkit.engine.Pool.Job;
import org.apache.commons.lang3.function.FailableConsumer;

/**
 * Schedules audits. They run in real time, where a busy machine can fail correct code. So first
 * attempts run in parallel, and failures are retried afterward with fewer running at once.
 */
public final class AuditRounds {

  /** Retries get spare cores, so that a busy machine is unlikely to fail them. */
  private static final int CORES_PER_RETRY = 4;

  /** First attempts can share a core, because an audit mostly waits for elections and clients. */
  private static final int AUDITS_PER_CORE = 2;

  private final Queue<SubmissionAudit> unfinished;
  private final BiFunction<SubmissionAudit, Job, Job> guard;
  private final FailableConsumer<SubmissionAudit, IOException> onFinished;

  /** {@code guard} wraps each of an audit's jobs, and may skip it. */
  public AuditRounds(
      List<SubmissionAudit> audits,
      BiFunction<SubmissionAudit, Job, Job> guard,
      FailableConsumer<SubmissionAudit, IOException> onFinished) {
    unfinished = new ConcurrentLinkedQueue<>(audits);
    this.guard = guard;
    this.onFinished = onFinished;
  }

  /**
   * Returns once every audit has finished or the pool has been stopped.
   *
   * @param meanwhile jobs that use the time for which the first attempts leave cores idle
   */
  public void run(Pool pool, int threads, List<Job> meanwhile) throws InterruptedException {
    pool.run(
        unfinished.stream().map(audit -> guard.apply(audit, audit::chooseTests)).toList(), threads);
    List<Job> firstTries = new ArrayList<>(meanwhile);
    for (SubmissionAudit audit : unfinished) {
      audit
          .pendingTests()
          .forEach(test -> firstTries.add(guard.apply(audit, firstTry(audit, test))));
    }
    pool.run(firstTries, AUDITS_PER_CORE * threads);
    List<Job> retries = unfinished.stream().map(audit -> guard.apply(audit, retry(audit))).toList();
    pool.run(retries, Math.max(1, threads / CORES_PER_RETRY));
  }

  private Job firstTry(SubmissionAudit audit, String test) {
    return runner -> {
      // A failure is not recorded, so that the test is retried later.
      if (audit.passes(runner, test) && audit.recordPass(test)) {
        finish(audit);
      }
    };
  }

  private Job retry(SubmissionAudit audit) {
    return runner -> {
      audit.complete(runner);
      finish(audit);
    };
  }

  private void finish(SubmissionAudit audit) throws IOException {
    unfinished.remove(audit);
    onFinished.accept(audit);
  }
}
