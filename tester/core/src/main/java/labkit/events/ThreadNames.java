package labkit.events;

import java.util.function.ToLongFunction;

/** Gives a thread the one name by which messages, the log and the timeline know it. */
public final class ThreadNames {

  private static volatile ToLongFunction<Thread> numbers = Thread::threadId;

  private ThreadNames() {}

  /** Lets the simulator number the threads, in the order in which a run starts them. */
  public static void setNumbers(ToLongFunction<Thread> newNumbers) {
    numbers = newNumbers;
  }

  public static String of(Thread thread) {
    return thread.getName().isEmpty() ? unnamed(numbers.applyAsLong(thread)) : thread.getName();
  }

  public static String unnamed(long number) {
    return "thread-" + number;
  }
}
