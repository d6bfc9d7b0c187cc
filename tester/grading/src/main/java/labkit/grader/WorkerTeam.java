package labkit.grader;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Decides how many threads grade a student's own code, from the memory that their workers really
 * use. A {@link MemoryBudget} reserves every worker's whole heap, about five times what a correct
 * solution needs. A team starts with more threads than that, and retires some if a worker grows or
 * the system kills one. The heap limit stays the same, so no verdict changes.
 *
 * <p>It trusts what workers report, so it is not for grading other people's code. Thread-safe.
 */
public final class WorkerTeam implements AutoCloseable {

  /** What a JVM uses besides its heap. */
  private static final int NON_HEAP_MB = 128;

  /** What a worker is assumed to use, until one reports more. */
  private static final int TYPICAL_WORKER_MB = 256;

  /** Of this many workers, one is reserved for determinism checks. */
  private static final int WORKERS_PER_CHECK_WORKER = 5;

  private static final int THREADS_PER_CHECK_WORKER = 4;
  private static final int MIN_CHECK_WORKERS = 2;

  /** While every thread is busy with a slow run, up to this many more do the other runs. */
  private static final int MAX_EXTRA_THREADS = 4;

  /** Ends a thread that the team has no room for. Another thread repeats its run. */
  static final class RetiredException extends CancellationException {
    private static final long serialVersionUID = 1;
  }

  /** Called on the graders' threads. */
  public interface Listener {

    /** There is memory for fewer threads than at the start. Called at most once. */
    void onShrunk();

    /** A run is unusually costly. {@link #needsAnotherThread} may have become true. */
    void onSlowRun(String test, List<String> note);

    /** A thread that has nothing else to do should run this job. */
    default void onHelpWanted(WorkQueue.Job job) {}
  }

  private final MemoryBudget budget;
  private final int wantedThreads;
  private final Listener listener;
  private final CheckWorkers checkWorkers = new CheckWorkers(this::maxCheckWorkers);
  private final List<CachedWorker> workers = new CopyOnWriteArrayList<>();

  // Guarded by this.
  private final Set<Member> members = new HashSet<>();
  private final Set<Member> slowMembers = new HashSet<>();
  private long maxWorkers;
  private boolean hasShrunk;

  public WorkerTeam(MemoryBudget budget, int wantedThreads, Listener listener) {
    this.budget = budget;
    this.wantedThreads = wantedThreads;
    this.listener = listener;
    maxWorkers = workersThatFit(TYPICAL_WORKER_MB);
  }

  /** A laptop also runs an editor and a browser, so the workers get half of its memory. */
  private long usableMb() {
    return budget.totalMb() / 2;
  }

  private long workersThatFit(long workerMb) {
    return Math.max(usableMb() / workerMb, budget.workersThatFit());
  }

  /** How many threads should be grading, slow runs aside. */
  public synchronized int threads() {
    return Math.min(wantedThreads, threadsThatFit());
  }

  private synchronized int threadsThatFit() {
    long mainWorkers = maxWorkers - Math.ceilDiv(maxWorkers, WORKERS_PER_CHECK_WORKER);
    return Math.clamp(mainWorkers, 1, Integer.MAX_VALUE);
  }

  private synchronized int maxThreads() {
    int extra = Math.clamp(slowMembers.size() + 1L - wantedThreads, 0, MAX_EXTRA_THREADS);
    return Math.min(wantedThreads + extra, threadsThatFit());
  }

  /** Whether slow runs occupy every thread, and there is room for one more. */
  public synchronized boolean needsAnotherThread() {
    return slowMembers.size() == members.size() && members.size() < maxThreads();
  }

  /** Waiting for a warm one is quicker than starting another, unless it is busy with a slow run. */
  private synchronized int maxCheckWorkers() {
    int wanted = Math.max(MIN_CHECK_WORKERS, Math.ceilDiv(wantedThreads, THREADS_PER_CHECK_WORKER));
    long room = maxWorkers - Math.min(members.size(), maxThreads());
    return Math.clamp(room, 0, wanted + slowMembers.size());
  }

  CheckWorkers checkWorkers() {
    return checkWorkers;
  }

  synchronized boolean fitsOnlyOneWorker() {
    return maxWorkers < 2;
  }

  /** Counts a worker's memory from now on. */
  void add(CachedWorker worker) {
    workers.add(worker);
  }

  synchronized Member join() {
    Member member = new Member();
    members.add(member);
    return member;
  }

  private void limitWorkersTo(long count) {
    boolean isFirstShrink;
    synchronized (this) {
      int before = threads();
      maxWorkers = Math.min(maxWorkers, count);
      isFirstShrink = !hasShrunk && threads() < before;
      hasShrunk |= isFirstShrink;
    }
    checkWorkers.resize();
    if (isFirstShrink) {
      listener.onShrunk();
    }
  }

  private long usedMb() {
    return workers.stream()
        .flatMap(it -> it.current().stream())
        .mapToLong(it -> sizeOf(it.heapMb()))
        .sum();
  }

  private static long sizeOf(long heapMb) {
    return heapMb + NON_HEAP_MB;
  }

  @Override
  public void close() throws IOException {
    checkWorkers.close();
  }

  /**
   * One thread's place in the team, which follows that thread's attempts at graded runs. A {@link
   * RetiredException} abandons the run. The last member is never retired.
   */
  final class Member {

    /** Call this between runs, where no work is lost. */
    void retireIfSurplus() {
      synchronized (WorkerTeam.this) {
        if (members.size() > maxThreads()) {
          leave();
          throw new RetiredException();
        }
      }
    }

    /** Called every few seconds. Gives up a run only if the workers use too much right now. */
    void duringAttempt(long heapMb) {
      limitWorkersTo(workersThatFit(sizeOf(heapMb)));
      if (usedMb() > usableMb()) {
        retireIfSurplus();
      }
    }

    void onSlow(String test, List<String> note) {
      synchronized (WorkerTeam.this) {
        slowMembers.add(this);
      }
      checkWorkers.resize();
      listener.onSlowRun(test, note);
    }

    void onHelpWanted(WorkQueue.Job job) {
      listener.onHelpWanted(job);
    }

    void afterAttempt(long heapMb) {
      synchronized (WorkerTeam.this) {
        slowMembers.remove(this);
      }
      limitWorkersTo(workersThatFit(sizeOf(heapMb)));
    }

    /** The system has ended a worker, so other programs need more memory than was left for them. */
    void onKilled() {
      int threads;
      synchronized (WorkerTeam.this) {
        threads = members.size();
      }
      limitWorkersTo(threads / 2 + 1);
      retireIfSurplus();
    }

    void leave() {
      synchronized (WorkerTeam.this) {
        members.remove(this);
        slowMembers.remove(this);
      }
    }
  }
}
