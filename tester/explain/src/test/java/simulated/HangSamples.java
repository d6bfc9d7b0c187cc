package simulated;

import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** Servers that hang. Each has a worker that should call {@code done} after {@code offer()}. */
public final class HangSamples {

  private HangSamples() {}

  public interface Server {
    void work(Runnable done) throws InterruptedException;

    void offer();
  }

  public static final class NoNotify implements Server {
    private int offered;
    private int taken;

    @Override
    public synchronized void work(Runnable done) throws InterruptedException {
      while (true) {
        while (taken == offered) {
          wait();
        }
        taken++;
        done.run();
      }
    }

    @Override
    public synchronized void offer() {
      offered++;
    }
  }

  /** Its timeout hides the missing signal, so it is only slow. */
  public static final class NoSignal implements Server {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private boolean hasWork;

    @Override
    public void work(Runnable done) throws InterruptedException {
      lock.lock();
      try {
        while (true) {
          while (!hasWork) {
            long _ = changed.awaitNanos(60_000_000_000L);
          }
          hasWork = false;
          done.run();
        }
      } finally {
        lock.unlock();
      }
    }

    @Override
    public void offer() {
      lock.lock();
      try {
        hasWork = true;
      } finally {
        lock.unlock();
      }
    }
  }

  /** Signals correctly, but never gives the worker anything to do. */
  public static final class WrongCondition implements Server {
    private int offered;

    @Override
    public synchronized void work(Runnable done) throws InterruptedException {
      while (offered < 100) {
        wait();
      }
      done.run();
    }

    @Override
    public synchronized void offer() {
      offered++;
      notifyAll();
    }
  }

  public static final class LeakedLock implements Server {
    public int passes;
    private final ReentrantLock lock = new ReentrantLock();

    @Override
    public void work(Runnable done) throws InterruptedException {
      while (true) {
        lock.lock();
        try {
          passes++;
        } finally {
          lock.unlock();
        }
        Thread.sleep(10);
      }
    }

    @Override
    @SuppressWarnings("LockNotBeforeTry") // the bug
    public void offer() {
      lock.lock();
    }
  }

  public static final class LockedTwice implements Server {
    private final LeakedLock worker = new LeakedLock();
    private final ReentrantLock lock = worker.lock;

    @Override
    public void work(Runnable done) throws InterruptedException {
      worker.work(done);
    }

    @Override
    @SuppressWarnings("LockNotBeforeTry") // the bug
    public void offer() {
      lock.lock();
      lock.lock();
      lock.unlock();
      finish();
    }

    @SuppressWarnings("LockNotBeforeTry")
    private void finish() {
      lock.lock();
    }
  }

  public static final class EarlyExit implements Server {
    private final LeakedLock worker = new LeakedLock();
    public boolean isClosed = true;

    @Override
    public void work(Runnable done) throws InterruptedException {
      worker.work(done);
    }

    @Override
    @SuppressWarnings("LockNotBeforeTry") // the bug
    public void offer() {
      worker.lock.lock();
      if (isClosed) {
        return;
      }
      worker.lock.unlock();
    }
  }

  /** Tests its condition outside the monitor. */
  public static final class EarlyNotify implements Server {
    private volatile boolean hasWork;

    @Override
    public void work(Runnable done) throws InterruptedException {
      while (!hasWork) {
        Thread.sleep(200);
        await();
      }
      done.run();
    }

    @SuppressWarnings("WaitNotInLoop") // the bug
    private synchronized void await() throws InterruptedException {
      wait();
    }

    @Override
    public synchronized void offer() {
      hasWork = true;
      notifyAll();
    }
  }

  public static final class WrongMonitor implements Server {
    private final Object other = new Object();
    private int offered;

    @Override
    public synchronized void work(Runnable done) throws InterruptedException {
      while (offered == 0) {
        wait();
      }
      done.run();
    }

    @Override
    public synchronized void offer() {
      offered++;
      synchronized (other) {
        other.notifyAll();
      }
    }
  }

  public static final class BlockedInMonitor implements Server {
    private final Semaphore never = new Semaphore(0);
    public int passes;

    @Override
    public void work(Runnable done) throws InterruptedException {
      while (true) {
        synchronized (this) {
          passes++;
        }
        Thread.sleep(10);
      }
    }

    @Override
    public synchronized void offer() {
      block();
    }

    private void block() {
      never.acquireUninterruptibly();
    }
  }

  /** Starts the worker on the calling thread's machine. */
  public static void startWorker(Server server, Runnable done) {
    Thread.startVirtualThread(() -> {
      try {
        server.work(done);
      } catch (InterruptedException _) {
        // Nobody interrupts it.
      }
    });
  }
}
