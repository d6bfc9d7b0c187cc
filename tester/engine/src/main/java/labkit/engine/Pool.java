package labkit.engine;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Owns a command's threads, and distributes its jobs among them. An idle thread waits as long as a
 * running job might add more work, as when the only solution is still compiling. Thread-safe.
 */
public final class Pool {

  /** While every thread is busy with a slow run, up to this many more do the other runs. */
  private static final int MAX_EXTRA_THREADS = 4;

  /** Ends a thread that there is no memory for. Another thread repeats its run. */
  public static final class RetiredException extends CancellationException {}

  /** A source whose failed runs have taken this long in total is served after the others. */
  public static final Duration SLOW_FAILURE_THRESHOLD = Duration.ofSeconds(30);

  private final MemoryBudget memory;
  private final Supplier<Runner> newRunner;
  private final Consumer<Exception> onError;
  private final List<Runner> runners = new CopyOnWriteArrayList<>();
  private final Queue<Thread> unjoined = new ConcurrentLinkedQueue<>();

  // Guarded by this.
  private final Queue<Job> initialJobs = new ArrayDeque<>();
  private final Queue<Job> urgentJobs = new ArrayDeque<>();
  private final Queue<Job> optionalJobs = new ArrayDeque<>();
  // Each active source, with the job to run once it is done.
  private final Map<RunSource, Job> finalJobBySource = new LinkedHashMap<>();
  // The source that each thread last worked on or added. Its worker is warm for that source.
  private final Map<Thread, RunSource> sourceByThread = new HashMap<>();
  private final Set<Thread> servingSources = new HashSet<>();
  private int runningJobCount;
  private int extraThreads;
  private boolean isStopped;

  private volatile Runnable onRetired = () -> {};

  /** Each thread gets its own runner. If a job throws, its thread reports the error and exits. */
  public Pool(MemoryBudget memory, Supplier<Runner> newRunner, Consumer<Exception> onError) {
    this.memory = memory;
    this.newRunner = newRunner;
    this.onError = onError;
  }

  public interface Job {
    void run(Runner runner) throws IOException;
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
    unjoined.add(Thread.ofPlatform().name("runner").start(this::work));
  }

  /** Adds a thread if slow runs occupy all of them, and there is memory for one more. */
  public synchronized void addThreadIfAllAreSlow() {
    if (runners.stream().allMatch(Runner::isSlow)
        && extraThreads < MAX_EXTRA_THREADS
        && memory.spareThreads() > 0) {
      extraThreads++;
      addThread();
    }
  }

  /** Tells the user, the first time that a thread is retired. */
  public void reportRetirementTo(Consumer<String> notes) {
    AtomicBoolean isFirst = new AtomicBoolean(true);
    onRetired =
        () -> {
          if (isFirst.getAndSet(false)) {
            notes.accept("note: now running fewer tests at a time, because memory is short");
          }
        };
  }

  /** Call this if a source may have a job for a reason other than a finished one. */
  public synchronized void wake() {
    notifyAll();
  }

  /** A running job may call this, to have the next free thread do some work first. */
  public synchronized void submit(Job job) {
    urgentJobs.add(job);
    notifyAll();
  }

  /** Starts handing out a source's jobs. The final job runs once the source is done. */
  public synchronized void add(RunSource source, Job finalJob) {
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
    runners.forEach(Runner::stop);
  }

  public synchronized boolean isStopped() {
    return isStopped;
  }

  private final class Team implements Runner.Team {
    /** The last thread stays, and so does one whose job could not be handed to another. */
    @Override
    public void retireIfSurplus(Runner runner) {
      synchronized (Pool.this) {
        if (memory.spareThreads() >= 0
            || runners.size() == 1
            || !servingSources.contains(Thread.currentThread())) {
          return;
        }
        runners.remove(runner);
        memory.remove(runner);
      }
      onRetired.run();
      throw new RetiredException();
    }

    @Override
    public void offer(Job job) {
      synchronized (Pool.this) {
        optionalJobs.add(job);
        Pool.this.notifyAll();
      }
    }
  }

  private void work() {
    try (Runner runner = newRunner.get()) {
      runner.join(new Team());
      runners.add(runner);
      try {
        serve(runner);
      } finally {
        runners.remove(runner);
      }
    } catch (CancellationException _) {
      // Retired, or stopped by the user or by an error in another thread.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (IOException | RuntimeException e) {
      onError.accept(e);
    } catch (Error e) {
      onError.accept(new ExecutionException(e)); // such as running out of memory
    }
  }

  private void serve(Runner runner) throws IOException, InterruptedException {
    for (Optional<Job> job = next(); job.isPresent(); job = next()) {
      try {
        job.get().run(runner);
      } catch (IOException | RuntimeException e) {
        runner.checkGuard(); // or else that is the cause to report
        throw e;
      } finally {
        onJobEnded();
      }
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
    servingSources.remove(Thread.currentThread());
    notifyAll();
  }

  /**
   * Prefers final and submitted jobs, then this thread's own source, then the initial jobs. A
   * thread joins another's source only after that, because it must start and warm up JVMs of its
   * own. Sources with slow failures come last, so that they do not delay the rest.
   */
  private Optional<Job> takeMostUrgent() {
    Predicate<RunSource> isQuick =
        source -> source.failedRunTime().compareTo(SLOW_FAILURE_THRESHOLD) < 0;
    RunSource own = sourceByThread.get(Thread.currentThread());
    return firstJob(
            RunSource::isDone, source -> Optional.ofNullable(finalJobBySource.remove(source)))
        .or(() -> Optional.ofNullable(urgentJobs.poll()))
        .or(() -> join(isQuick.and(source -> source.equals(own)), RunSource::claimJob))
        .or(() -> Optional.ofNullable(initialJobs.poll()))
        .or(() -> join(isQuick, RunSource::claimJob))
        .or(() -> join(isQuick, RunSource::helpWithTest))
        .or(() -> join(_ -> true, RunSource::claimJob))
        .or(() -> join(_ -> true, RunSource::helpWithTest))
        .or(() -> Optional.ofNullable(optionalJobs.poll()));
  }

  /** Like {@link #firstJob}, but also makes the job's source this thread's own. */
  private Optional<Job> join(
      Predicate<RunSource> isWanted, Function<RunSource, Optional<Job>> getJob) {
    return firstJob(
        isWanted,
        source -> {
          Optional<Job> job = getJob.apply(source);
          if (job.isPresent()) {
            sourceByThread.put(Thread.currentThread(), source);
            servingSources.add(Thread.currentThread());
          }
          return job;
        });
  }

  private Optional<Job> firstJob(
      Predicate<RunSource> isWanted, Function<RunSource, Optional<Job>> getJob) {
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
