package simulated;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;

/** Solutions in which one particular call fails. In each, the line with the bug is marked. */
public final class FailedCalls {

  private FailedCalls() {}

  public static final class Undead {
    public volatile boolean isDead;
    private boolean isLeader = true;

    public void kill() {
      isDead = true;
    }

    public void stepDown() {
      isLeader = false;
    }

    public int start() {
      if (!isLeader) { // the bug
        return -1;
      }
      return 1;
    }
  }

  public static final class Waiters {
    private final Map<Integer, boolean[]> waiters = new HashMap<>();

    public synchronized void submit(int index) throws InterruptedException {
      boolean[] isDone = {false};
      waiters.put(index, isDone);
      while (!isDone[0]) {
        wait(100);
      }
    }

    public synchronized void giveUp(int index) {
      waiters.remove(index); // the bug: the entry may be a newer call's
    }

    public synchronized void dropUpTo(int last) {
      waiters.keySet().removeIf(index -> index <= last);
    }

    public synchronized void apply(int index) {
      boolean[] isDone = waiters.remove(index);
      if (isDone != null) {
        isDone[0] = true;
      }
    }
  }

  /** Keeps its waiters on the thread of an event loop. */
  public static final class EventLoop {
    private final Map<Integer, CountDownLatch> waiters = new HashMap<>();
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();

    public void run() throws InterruptedException {
      while (true) {
        tasks.take().run();
      }
    }

    public void submit(int index) throws InterruptedException {
      CountDownLatch done = new CountDownLatch(1);
      tasks.add(() -> waiters.put(index % 10, done)); // one bug: two indexes can share a slot
      done.await();
    }

    public void stop() {
      tasks.add(() -> {
        waiters.clear(); // another: this comes too early
        waiters.values().forEach(CountDownLatch::countDown);
      });
    }
  }

  public static final class Watcher {
    private final List<Integer> open = new ArrayList<>(List.of(1, 2, 3));
    private int applied;

    public synchronized void submit() throws InterruptedException {
      while (applied < 9) {
        wait(100);
      }
    }

    public synchronized void apply() {
      applied++;
      notifyAll();
    }

    public void watch() {
      synchronized (open) {
        for (Integer index : open) {
          fail(index);
        }
      }
    }

    private void fail(Integer index) {
      open.remove(index); // the bug
    }
  }

  public static final class Forgetful {
    private int version;

    public int put(Wire wire) throws InterruptedException {
      int code = wire.call(this::store);
      return code; // the bug: after a retry, a conflict may be with its own request
    }

    private int store() {
      return ++version > 0 ? 409 : 200;
    }
  }

  public static final class Stubborn {
    public int get(Wire wire) throws InterruptedException {
      for (int server = 0; ; server = 1 - server) {
        int code = wire.call(server == 0 ? this::noKey : this::wrongLeader);
        if (code == 200) { // the bug: 404 is final too
          return code;
        }
      }
    }

    private int noKey() {
      return 404;
    }

    private int wrongLeader() {
      return 421;
    }
  }
}
