package labkit.grader;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Distributes the grader's jobs among threads: mostly compiling submissions and running their
 * tests. An idle thread waits as long as a running job might add more work, as when the only
 * submission is still compiling. Thread-safe.
 */
public final class WorkQueue {

  /** A submission whose failed runs have taken this long in total is served after the others. */
  static final Duration SLOW_FAILURE_THRESHOLD = Duration.ofSeconds(30);

  private final Supplier<SubmissionRunner> newRunner;
  private final Consumer<Exception> onError;
  private final List<SubmissionRunner> runners = new CopyOnWriteArrayList<>();
  private final Queue<Thread> unjoined = new ConcurrentLinkedQueue<>();

  // Guarded by this.
  private final Queue<Job> initialJobs = new ArrayDeque<>();
  private final Queue<Job> urgentJobs = new ArrayDeque<>();
  private final Queue<Job> optionalJobs = new ArrayDeque<>();
  // Each active source, with the job to run once it is done.
  private final Map<JobSource, Job> finalJobBySource = new LinkedHashMap<>();
  // The source that each thread last worked on or added. Its worker is warm for that submission.
  private final Map<Thread, JobSource> sourceByThread = new HashMap<>();
  private int runningJobCount;
  private boolean isStopped;

  /** Each thread gets its own runner. If a job throws, its thread reports the error and exits. */
  public WorkQueue(Supplier<SubmissionRunner> newRunner, Consumer<Exception> onError) {
    this.newRunner = newRunner;
    this.onError = onError;
  }

  public interface Job {
    void run(SubmissionRunner runner) throws IOException;
  }

  /** Supplies a compiled submission's jobs, which depend on the results of earlier ones. */
  public interface JobSource {

    /** Claims a test that no thread is working on; empty if there is none. */
    Optional<Job> claimJob();

    /** Helps with a test that other threads are working on; empty if they need no help. */
    Optional<Job> helpWithTest();

    boolean isDone();

    /** The total time of its failed runs. An endless loop or a long sleep can take minutes. */
    Duration failedRunTime();
  }

  /** Runs these jobs and any that they add, and returns once all threads have finished. */
  public void run(List<Job> jobs, int threads) throws InterruptedException {
    synchronized (this) {
      initialJobs.addAll(jobs);
    }
    for (int i = 0; i < threads; i++) {
      addThread();
    }
    for (Thread thread = unjoined.poll(); thread != null; thread = unjoined.poll()) {
      thread.join();
    }
  }

  /** A running job may call this, and {@link #run} then also waits for the new thread. */
  public void addThread() {
    unjoined.add(Thread.ofPlatform().name("grader").start(this::work));
  }

  /** A running job may call this, to have the next free thread do some work first. */
  public synchronized void submit(Job job) {
    urgentJobs.add(job);
    notifyAll();
  }

  /** The same for work that only an otherwise idle thread should do. */
  public synchronized void offer(Job job) {
    optionalJobs.add(job);
    notifyAll();
  }

  /** Starts handing out a source's jobs. The final job runs once the source is done. */
  public synchronized void add(JobSource source, Job finalJob) {
    finalJobBySource.put(source, finalJob);
    sourceByThread.put(Thread.currentThread(), source);
    notifyAll();
  }

  /** Cancels the running jobs and starts no new ones. */
  public void stop() {
    synchronized (this) {
      isStopped = true;
      notifyAll();
    }
    runners.forEach(SubmissionRunner::stop);
  }

  public synchronized boolean isStopped() {
    return isStopped;
  }

  private void work() {
    try (SubmissionRunner runner = newRunner.get()) {
      runners.add(runner);
      for (Optional<Job> job = next(); job.isPresent(); job = next()) {
        try {
          job.get().run(runner);
        } catch (IOException | RuntimeException e) {
          runner.requireUnchangedKit(); // or else that is the cause to report
          throw e;
        } finally {
          onJobEnded();
        }
      }
    } catch (CancellationException _) {
      // Stopped by the user, or by an error in another thread.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (IOException | RuntimeException e) {
      onError.accept(e);
    }
  }

  /** Waits for a job; empty if no work remains. */
  private synchronized Optional<Job> next() throws InterruptedException {
    while (!isStopped) {
      Optional<Job> job = takeMostUrgent();
      if (job.isPresent()) {
        runningJobCount++;
        return job;
      }
      if (runningJobCount == 0) {
        break;
      }
      wait();
    }
    return Optional.empty();
  }

  private synchronized void onJobEnded() {
    runningJobCount--;
    notifyAll();
  }

  /**
   * Prefers final and submitted jobs, then this thread's own submission, then the initial jobs. A
   * thread joins another's submission only after that, because it must start and warm up JVMs of
   * its own. Submissions with slow failures come last, so that they do not delay the rest.
   */
  private Optional<Job> takeMostUrgent() {
    Predicate<JobSource> isQuick =
        source -> source.failedRunTime().compareTo(SLOW_FAILURE_THRESHOLD) < 0;
    JobSource own = sourceByThread.get(Thread.currentThread());
    return firstJob(
            JobSource::isDone, source -> Optional.ofNullable(finalJobBySource.remove(source)))
        .or(() -> Optional.ofNullable(urgentJobs.poll()))
        .or(() -> firstJob(isQuick.and(source -> source.equals(own)), JobSource::claimJob))
        .or(() -> Optional.ofNullable(initialJobs.poll()))
        .or(() -> join(isQuick, JobSource::claimJob))
        .or(() -> join(isQuick, JobSource::helpWithTest))
        .or(() -> join(_ -> true, JobSource::claimJob))
        .or(() -> join(_ -> true, JobSource::helpWithTest))
        .or(() -> Optional.ofNullable(optionalJobs.poll()));
  }

  /** Like {@link #firstJob}, but also makes the job's source this thread's own. */
  private Optional<Job> join(
      Predicate<JobSource> isWanted, Function<JobSource, Optional<Job>> getJob) {
    return firstJob(
        isWanted,
        source -> {
          Optional<Job> job = getJob.apply(source);
          if (job.isPresent()) {
            sourceByThread.put(Thread.currentThread(), source);
          }
          return job;
        });
  }

  private Optional<Job> firstJob(
      Predicate<JobSource> isWanted, Function<JobSource, Optional<Job>> getJob) {
    // Least failed-run time first. Sort a snapshot, because other threads keep changing the times.
    return List.copyOf(finalJobBySource.keySet()).stream()
        .filter(isWanted)
        .map(source -> Map.entry(source, source.failedRunTime()))
        .sorted(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .map(getJob)
        .flatMap(Optional::stream)
        .findFirst();
  }
}
