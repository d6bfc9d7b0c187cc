package labkit.cluster.environment;

import java.time.Duration;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The moments at which a crash is most likely to show a mistake. A test can wait for such a moment
 * and crash servers just then; a sleep would miss it. In a simulation the whole server is paused
 * until the test has acted: so it has not yet done what comes next, such as to save.
 *
 * <p>Threading: one test thread at a time waits; the servers' threads report moments. Do not watch
 * a server that is being started: the thread that starts it would wait for ever.
 */
public final class CrashPoints {

  /** What a server has just done. */
  public enum Moment {
    /** It has saved something. The thread that saved goes on only after the test has acted. */
    SAVED,
    /** It has written a part of a file. Its thread goes on only after the test has acted. */
    WRITTEN,
    /**
     * It has answered a request. If the network holds replies back, the answer arrives even if the
     * server crashes now.
     */
    ANSWERED,
    /** Its service has taken something from Raft. */
    APPLIED,
    /** It has sent a request. What it is about to send to others has not left yet. */
    SENT
  }

  /** What a test does in the moment. */
  @FunctionalInterface
  public interface Action {

    /**
     * Does it.
     *
     * @param server has come to the moment
     */
    void at(int server) throws InterruptedException;
  }

  private final Supplier<Runnable> hostPause;
  private final AtomicInteger applied = new AtomicInteger();
  private volatile @Nullable Watch watch;

  /**
   * @param hostPause pauses the server of the calling thread, and returns what resumes it
   */
  public CrashPoints(Supplier<Runnable> hostPause) {
    this.hostPause = hostPause;
  }

  /**
   * Begins to wait for a moment.
   *
   * @param servers the servers to watch
   * @param nth how many times these servers must come to the moment: 1 for the first time
   */
  public Watch watch(Collection<Integer> servers, Moment moment, int nth) {
    Watch next = new Watch(Set.copyOf(servers), moment, nth);
    watch = next;
    return next;
  }

  /** How many things services have taken from their Rafts. */
  public int applied() {
    return applied.get();
  }

  /** Reports that a server has come to a moment. */
  public void happens(Moment moment, int server) {
    if (moment == Moment.APPLIED) {
      applied.incrementAndGet();
    }
    Watch current = watch;
    if (current != null) {
      current.happens(moment, server);
    }
  }

  /**
   * Reports that a server was stopped. Its thread that waits for the test goes on: it may hold a
   * lock that the server needs to stop.
   */
  public void isOver(int server) {
    Watch current = watch;
    if (current != null && current.reached.getNow(-1) == server) {
      current.acted.countDown();
    }
  }

  public final class Watch {

    private final Set<Integer> servers;
    private final Moment moment;
    private final AtomicInteger timesLeft;
    private final CompletableFuture<Integer> reached = new CompletableFuture<>();
    private final CountDownLatch acted = new CountDownLatch(1);
    private volatile Runnable resume = () -> {};

    private Watch(Set<Integer> servers, Moment moment, int nth) {
      this.servers = servers;
      this.moment = moment;
      timesLeft = new AtomicInteger(nth);
    }

    /**
     * Waits for the moment and does something in it.
     *
     * @return whether the moment has come; if not, the action was not called
     */
    public boolean await(Duration patience, Action action) throws InterruptedException {
      try {
        action.at(reached.get(patience.toNanos(), TimeUnit.NANOSECONDS));
        return true;
      } catch (TimeoutException _) {
        return false;
      } catch (ExecutionException e) {
        throw new IllegalStateException(e);
      } finally {
        watch = null;
        resume.run();
        acted.countDown();
      }
    }

    private void happens(Moment now, int server) {
      if (now != moment || !servers.contains(server) || timesLeft.decrementAndGet() != 0) {
        return;
      }
      resume = hostPause.get();
      reached.complete(server);
      if (moment == Moment.SAVED || moment == Moment.WRITTEN) {
        try {
          acted.await();
        } catch (InterruptedException _) {
          Thread.currentThread().interrupt(); // the server has crashed, or the test is over
        }
      }
    }
  }
}
