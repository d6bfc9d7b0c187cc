package labkit.grader;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import labkit.grader.submissions.MachineException;

/**
 * Distributes jobs among threads: submissions to prepare, tests to run or to audit, and searches
 * for public seeds. A thread waits while others may still bring it work, for example because they
 * compile the only submission.
 *
 * <p>Threading: any thread.
 */
final class WorkQueue {

  /** After so much time for failed runs, a submission waits for the others. */
  static final Duration LONG = Duration.ofSeconds(30);

  private final Supplier<SubmissionRunner> newRunner;
  private final Consumer<Exception> onError;
  private final List<SubmissionRunner> runners = new CopyOnWriteArrayList<>();

  // Guarded by this.
  private final Queue<Job> waiting = new ArrayDeque<>();
  private final Map<Source, Job> lastJobs = new LinkedHashMap<>();
  private int running;
  private boolean isStopped;

  /**
   * Each thread gets a runner of its own. A thread ends if its job fails, and reports the error.
   */
  WorkQueue(Supplier<SubmissionRunner> newRunner, Consumer<Exception> onError) {
    this.newRunner = newRunner;
    this.onError = onError;
  }

  interface Job {
    void run(SubmissionRunner runner) throws IOException, MachineException;
  }

  /** A prepared submission, whose next jobs depend on the results of earlier ones. */
  interface Source {

    /** Takes a test that no thread works on; empty if there is none. */
    Optional<Job> take();

    /** Takes a part of a test that other threads work on; empty if they need no help. */
    Optional<Job> share();

    /** Whether all of its runs are made. */
    boolean isDecided();

    /** How long its failed runs have taken: endless loops and solutions that sleep take minutes. */
    Duration failed();
  }

  /**
   * Does these jobs, and those of the sources that they add. Returns when all threads have ended.
   */
  void run(List<Job> jobs, int threads) throws InterruptedException {
    synchronized (this) {
      waiting.addAll(jobs);
    }
    List<Thread> started = new ArrayList<>();
    for (int i = 0; i < threads; i++) {
      started.add(Thread.ofPlatform().name("grader-" + i).start(this::work));
    }
    for (Thread thread : started) {
      thread.join();
    }
  }

  /** Threads get the jobs of a source from now on, and the last job when it is decided. */
  synchronized void add(Source source, Job last) {
    lastJobs.put(source, last);
    notifyAll();
  }

  /** Stops the running jobs. No other one begins. */
  void stop() {
    synchronized (this) {
      isStopped = true;
      notifyAll();
    }
    runners.forEach(SubmissionRunner::stop);
  }

  synchronized boolean isStopped() {
    return isStopped;
  }

  private void work() {
    try (SubmissionRunner runner = newRunner.get()) {
      runners.add(runner);
      for (Optional<Job> job = next(); job.isPresent(); job = next()) {
        try {
          job.get().run(runner);
        } finally {
          ended();
        }
      }
    } catch (CancellationException _) {
      // Stopped by the user, or by an error in another thread.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (IOException | MachineException | RuntimeException e) {
      onError.accept(e);
    }
  }

  /** Waits for a job. Empty if there is nothing more to do. */
  private synchronized Optional<Job> next() throws InterruptedException {
    while (!isStopped) {
      Optional<Job> job = mostUrgent();
      if (job.isPresent()) {
        running++;
        return job;
      }
      if (running == 0) {
        break;
      }
      wait();
    }
    return Optional.empty();
  }

  private synchronized void ended() {
    running--;
    notifyAll();
  }

  /**
   * Prefers last jobs, then tests that no thread works on, then new jobs, then the tests of other
   * threads. Submissions whose failures take long come last, so that they hold nobody up.
   */
  private Optional<Job> mostUrgent() {
    Predicate<Source> isQuick = source -> source.failed().compareTo(LONG) < 0;
    return first(Source::isDecided, source -> Optional.ofNullable(lastJobs.remove(source)))
        .or(() -> first(isQuick, Source::take))
        .or(() -> Optional.ofNullable(waiting.poll()))
        .or(() -> first(isQuick, Source::share))
        .or(() -> first(_ -> true, Source::take))
        .or(() -> first(_ -> true, Source::share));
  }

  private Optional<Job> first(Predicate<Source> isWanted, Function<Source, Optional<Job>> choice) {
    return List.copyOf(lastJobs.keySet()).stream()
        .filter(isWanted)
        .map(source -> Map.entry(source, source.failed())) // which changes meanwhile
        .sorted(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .map(choice)
        .flatMap(Optional::stream)
        .findFirst();
  }
}
