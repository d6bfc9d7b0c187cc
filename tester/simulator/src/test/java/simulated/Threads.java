package simulated;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.Lock;

/** What the samples need often. */
public final class Threads {

  /** What a thread does. */
  @FunctionalInterface
  public interface Code {
    void run() throws Exception;
  }

  private Threads() {}

  /** Starts a virtual thread; a checked exception is an error. */
  public static Thread start(Code code) {
    return start(Thread.ofVirtual(), code);
  }

  public static Thread start(Thread.Builder builder, Code code) {
    return builder.start(() -> run(code));
  }

  /** Starts a thread and waits for its end. */
  static void startAndJoin(Thread thread) {
    thread.start();
    run(thread::join);
  }

  /** Runs the code while it holds a lock. */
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

  /** Runs each on a virtual thread, and waits for them. */
  static void together(Code... all) throws InterruptedException {
    List<Thread> threads = new ArrayList<>();
    for (Code code : all) {
      threads.add(start(code));
    }
    for (Thread thread : threads) {
      thread.join();
    }
  }

  /** The same with one code for all threads. */
  static void together(int count, Code code) throws InterruptedException {
    Code[] all = new Code[count];
    Arrays.fill(all, code);
    together(all);
  }

  /** The same, a hundred times on each thread. */
  static void hundredTimes(int threads, Code code) throws InterruptedException {
    together(
        threads,
        () -> {
          for (int i = 0; i < 100; i++) {
            code.run();
          }
        });
  }

  /** Interrupts a thread that waits; says whether it notices, and whether its status is cleared. */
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

  /** Sleeps; an interrupt is an error. */
  static void sleep(long millis) {
    run(() -> Thread.sleep(millis));
  }
}
