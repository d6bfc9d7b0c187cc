package labkit.engine;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import labkit.engine.Pool.Job;
import labkit.verdict.Exploration;
import labkit.verdict.ExploredRun;
import labkit.verdict.Search;
import labkit.workers.Worker;

/**
 * Lets idle threads help with an exploration. Its own worker, the owner, goes through the runs in
 * the usual order, while helpers start from the other end and send it the runs that have not
 * failed. The owner never waits for them, and makes any run that it lacks. The result is therefore
 * the same as without help, even if a helper dies. Thread-safe.
 */
final class SharedExploration implements Worker.Listener, AutoCloseable {

  /** The owner would finish fewer runs before a new helper had loaded their lab. */
  private static final int MIN_RUNS_TO_SHARE = 40;

  /** A helper claims a fraction of what is left, so that the owner seldom catches up with it. */
  private static final int FRACTION = 8;

  private static final int MIN_CLAIM = 5;

  /** A helper that takes longer is stuck in a run that the owner may never reach. */
  private static final Duration MAX_TIME_PER_CLAIM = Duration.ofMinutes(1);

  private final RunRequest whole;
  private final Consumer<ExploredRun> toOwner;
  private final Consumer<Job> toIdleThread;

  // Guarded by this.
  private final Deque<Search.Run> unclaimed = new ArrayDeque<>();
  private boolean isRecruiting;
  private boolean isClosed;
  private Duration helpersCpuTime = Duration.ZERO;

  SharedExploration(RunRequest whole, Consumer<ExploredRun> toOwner, Consumer<Job> toIdleThread) {
    this.whole = whole;
    this.toOwner = toOwner;
    this.toIdleThread = toIdleThread;
  }

  /** Takes the steps of both the owner and the helpers. */
  @Override
  public synchronized void explored(Exploration.Step step) {
    if (!isClosed) {
      unclaimed.addAll(step.planned());
      unclaimed.remove(step.finished());
      Optional.ofNullable(step.forOwner()).ifPresent(toOwner);
      recruit();
    }
  }

  /** Asks for one helper at a time, so that several explorations get equal help. */
  private void recruit() {
    if (!isRecruiting && unclaimed.size() >= MIN_RUNS_TO_SHARE) {
      isRecruiting = true;
      toIdleThread.accept(runner -> {
        if (admitHelper()) {
          runner.help(this);
        }
      });
    }
  }

  private synchronized boolean admitHelper() {
    isRecruiting = false;
    recruit();
    return isRecruiting;
  }

  /** The request for a helper's next runs; empty if too few are left. */
  synchronized Optional<RunRequest> claim() {
    if (unclaimed.size() < 2 * MIN_CLAIM) {
      return Optional.empty();
    }
    List<Search.Run> runs = new ArrayList<>();
    while (runs.size() < Math.max(MIN_CLAIM, unclaimed.size() / FRACTION)) {
      runs.add(unclaimed.removeLast());
    }
    return Optional.of(
        whole.with(whole.task().searching(Search.helping(runs))).within(MAX_TIME_PER_CLAIM));
  }

  synchronized void addHelpersCpuTime(Duration time) {
    helpersCpuTime = helpersCpuTime.plus(time);
  }

  synchronized Duration helpersCpuTime() {
    return helpersCpuTime;
  }

  /** Afterward, nothing more is sent to the owner, which may start another exploration. */
  @Override
  public synchronized void close() {
    isClosed = true;
    unclaimed.clear();
  }
}
