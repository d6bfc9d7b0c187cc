package simulated;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.Lock;

/** Thread helpers for the samples. */
public final class Threads {

  @FunctionalInterface
  public interface Code {
    void run() throws Exception;
  }

  private Threads() {}

  /** Starts a virtual thread. A checked exception becomes an AssertionError. */
  public static Thread start(Code code) {
    return start(Thread.ofVirtual(), code);
  }

  public static Thread start(Thread.Builder builder, Code code) {
    return builder.start(() -> run(code));
  }

  static void startAndJoin(Thread thread) {
    thread.start();
    run(thread::join);
  }

  /** Runs the code while holding the lock. */
  public static void locked(Lock lock, Code code) {
    lock.lock();
    try {
      run(code);
    } finally {
      lock.unlock();
    }
  }

  private static void run(Code code) {
    try {
      code.run();
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  /** Runs each task on its own virtual thread, and waits for them all. */
  static void together(Code... all) throws InterruptedException {
    List<Thread> threads = new ArrayList<>();
    for (Code code : all) {
      threads.add(start(code));
    }
    for (Thread thread : threads) {
      thread.join();
    }
  }

  /** Runs the same code on several threads. */
  static void together(int count, Code code) throws InterruptedException {
    Code[] all = new Code[count];
    Arrays.fill(all, code);
    together(all);
  }

  /** Runs the code a hundred times on each of several threads. */
  static void hundredTimes(int threads, Code code) throws InterruptedException {
    together(
        threads,
        () -> {
          for (int i = 0; i < 100; i++) {
            code.run();
          }
        });
  }

  /** Interrupts a blocked thread, and reports whether it noticed and its status was cleared. */
  static String interrupt(Thread.Builder builder, Code waits) throws InterruptedException {
    StringBuffer found = new StringBuffer();
    Thread thread =
        builder.start(() -> {
          try {
            waits.run();
          } catch (InterruptedException _) {
            found.append("interrupted, ").append(Thread.interrupted() ? "still set" : "cleared");
          } catch (Exception e) {
            throw new AssertionError(e);
          }
        });
    Thread.sleep(10);
    thread.interrupt();
    thread.join();
    return found.toString();
  }

  /** Sleeps, and treats an interrupt as an error. */
  static void sleep(long millis) {
    run(() -> Thread.sleep(millis));
  }
}
