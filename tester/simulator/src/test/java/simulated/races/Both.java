package simulated.races;

import java.util.Map;
import java.util.concurrent.Callable;
import simulated.Threads;
import simulated.Threads.Code;

/** Patterns for running two threads that share data. */
final class Both {

  /** An unsynchronized, mutable value. */
  static final class Box {
    int value;

    Box(int value) {
      this.value = value;
    }
  }

  /** Hands a box to the other thread. */
  interface Sink {
    void put(Box box) throws Exception;
  }

  private Both() {}

  /** Runs two threads, and waits for both. */
  static void run(Code one, Code other) throws InterruptedException {
    Thread first = Threads.start(Thread.ofVirtual().name("one"), one);
    Thread second = Threads.start(Thread.ofVirtual().name("other"), other);
    first.join();
    second.join();
  }

  /** An entry for a map of named programs. */
  static Map.Entry<String, Code> program(String name, Code one, Code other) {
    return Map.entry(name, () -> run(one, other));
  }

  /** Runs the same code on both threads. */
  static void run(Code body) throws InterruptedException {
    run(body, body);
  }

  /** Both threads increment a counter between {@code enter} and {@code leave}. */
  static void count(Code enter, Code leave) throws InterruptedException {
    Box box = new Box(0);
    run(() -> {
      enter.run();
      box.value++;
      leave.run();
    });
  }

  /** One thread writes and signals. The other writes after seeing the signal. */
  static void signal(Code signal, Callable<Boolean> isSeen) throws InterruptedException {
    Box box = new Box(0);
    run(
        () -> {
          box.value = 1;
          signal.run();
        },
        () -> {
          while (!isSeen.call()) {
            Thread.sleep(1);
          }
          box.value++;
        });
  }

  /** One thread fills a box and hands it over. The other then writes to it. */
  static void handOver(Sink to, Callable<Box> from) throws InterruptedException {
    run(
        () -> {
          Box box = new Box(1);
          box.value++;
          to.put(box);
        },
        () -> {
          Box box = from.call();
          while (box == null) {
            Thread.sleep(1);
            box = from.call();
          }
          box.value++;
        });
  }

  /** Delays the second thread, without synchronizing it with the first. */
  static void staggered(Code one, Code other) throws InterruptedException {
    run(
        one,
        () -> {
          letTimePass();
          other.run();
        });
  }

  /** Sleeping creates no happens-before edge. */
  static void letTimePass() throws InterruptedException {
    Thread.sleep(100);
  }
}
