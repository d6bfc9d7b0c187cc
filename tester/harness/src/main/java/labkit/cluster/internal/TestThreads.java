package labkit.cluster.internal;

import java.time.Duration;
import java.util.Deque;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import labkit.cluster.CheckFailedError;
import labkit.cluster.TestRun;
import labkit.cluster.TestRun.Body;
import labkit.cluster.environment.ClusterControl;
import labkit.cluster.environment.DataRaces;
import labrpc.NetworkClosedException;

/** Starts a test's own threads, and stops them and cleans up when the test ends. Thread-safe. */
public final class TestThreads {

  /** How long the body may take to end after the test has failed. */
  private static final Duration BODY_EXIT_TIMEOUT = Duration.ofMillis(500);

  private final TestRun run;
  private final ClusterControl control;
  private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();
  private final Deque<Runnable> endActions = new ConcurrentLinkedDeque<>();
  private volatile boolean isOver;

  public TestThreads(TestRun run, ClusterControl control) {
    this.run = run;
    this.control = control;
  }

  boolean contains(Thread thread) {
    return threads.contains(thread);
  }

  public void atEnd(Runnable action) {
    endActions.addFirst(action);
  }

  public boolean isOver() {
    return isOver;
  }

  Thread startBody(Thread.Builder builder, Body body) {
    return start(
        builder,
        run.name(),
        () -> {
          body.run();
          control.checkHeld(); // throws if targeted fault injection has taken over
          DataRaces.found().ifPresentOrElse(run::fail, run.parts().verdict()::pass);
        });
  }

  /** Starts a thread whose failure fails the test. */
  public Thread start(Thread.Builder builder, String threadName, Body body) {
    Thread thread = Ownership.newThread(run, builder, threadName, () -> runOrFail(body));
    threads.add(thread);
    thread.start();
    return thread;
  }

  private void runOrFail(Body body) {
    try {
      body.run();
    } catch (NetworkClosedException | ClusterControl.LostError _) {
      // The test is over, or targeted fault injection has taken over.
    } catch (InterruptedException e) {
      run.fail(CheckFailedError.interrupted(e)); // ignored if the test is over
    } catch (Throwable failure) {
      run.fail(failure);
    }
  }

  void markOver() {
    isOver = true;
  }

  /** Interrupts the test's threads, waits briefly for the body, and runs the cleanup actions. */
  void stop(Thread bodyThread) throws InterruptedException {
    markOver();
    threads.forEach(Thread::interrupt);
    bodyThread.join(BODY_EXIT_TIMEOUT);
    Ownership.callAs(
        run,
        () -> {
          endActions.forEach(Runnable::run);
          return this;
        });
  }
}
