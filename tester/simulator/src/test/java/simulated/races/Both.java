package simulated.races;

import java.util.Map;
import java.util.concurrent.Callable;
import simulated.Threads;
import simulated.Threads.Code;

/** Two threads, and what they share. */
final class Both {

  /** A plain object. */
  static final class Box {
    int value;

    Box(int value) {
      this.value = value;
    }
  }

  /** Takes a box away. */
  interface Sink {
    void put(Box box) throws Exception;
  }

  private Both() {}

  /** Runs both to their ends. */
  static void run(Code one, Code other) throws InterruptedException {
    Thread first = Threads.start(Thread.ofVirtual().name("one"), one);
    Thread second = Threads.start(Thread.ofVirtual().name("other"), other);
    first.join();
    second.join();
  }

  /** The same as a program in a table. */
  static Map.Entry<String, Code> program(String name, Code one, Code other) {
    return Map.entry(name, () -> run(one, other));
  }

  /** Both do the same. */
  static void run(Code body) throws InterruptedException {
    run(body, body);
  }

  /** Both count, each after it has entered and before it leaves. */
  static void count(Code enter, Code leave) throws InterruptedException {
    Box box = new Box(0);
    run(() -> {
      enter.run();
      box.value++;
      leave.run();
    });
  }

  /** One writes and gives a sign; the other writes when it has seen the sign. */
  static void signal(Code sign, Callable<Boolean> isSeen) throws InterruptedException {
    Box box = new Box(0);
    run(
        () -> {
          box.value = 1;
          sign.run();
        },
        () -> {
          while (!isSeen.call()) {
            Thread.sleep(1);
          }
          box.value++;
        });
  }

  /** One makes a box and gives it away; the other writes into it when it has got it. */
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

  /** The other one begins when time has passed. */
  static void oneAfterOther(Code one, Code other) throws InterruptedException {
    run(
        one,
        () -> {
          later();
          other.run();
        });
  }

  /** Lets time pass, which is no edge. */
  static void later() throws InterruptedException {
    Thread.sleep(100);
  }
}
