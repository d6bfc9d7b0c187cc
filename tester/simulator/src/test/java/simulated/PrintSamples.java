package simulated;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Threads that print to one destination, which is guarded by a real JVM monitor. */
public final class PrintSamples {

  private static final int THREADS = 3;
  private static final int LINES = 20;

  private int printed;

  private PrintSamples() {}

  /** A preemption point in the middle of printing a line. */
  @Override
  public synchronized String toString() {
    printed++;
    return "line %d%n".formatted(printed);
  }

  /** Prints lines that are built lazily, while the destination is locked. */
  public static void print(Consumer<Object> to) throws InterruptedException {
    PrintSamples counter = new PrintSamples();
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < THREADS; i++) {
      threads.add(Thread.ofPlatform().start(() -> counter.printLines(to)));
    }
    for (Thread thread : threads) {
      thread.join();
    }
  }

  private void printLines(Consumer<Object> to) {
    for (int i = 0; i < LINES; i++) {
      to.accept(this);
    }
  }
}
