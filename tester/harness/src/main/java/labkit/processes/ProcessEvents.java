package labkit.processes;

import java.util.Arrays;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import labkit.RemoteThrowable;
import labrpc.NetworkClosedException;

/**
 * Reports to the test when an exception ends a thread of the code under test, and when that code
 * calls System.exit or starts a process. Runtime.halt is not noticed.
 */
final class ProcessEvents {

  // The JDK logs these calls, with the stack in a throwable. A logger that is garbage-collected
  // would lose its filter.
  private static final Logger EXITS = Logger.getLogger("java.lang.Runtime");
  private static final Logger STARTS = Logger.getLogger("java.lang.ProcessBuilder");

  private static volatile boolean hasChildren;

  private ProcessEvents() {}

  static void report(Reports test) {
    reportUncaught(test);
    listen(EXITS, stack -> exits(test, stack));
    listen(
        STARTS,
        _ -> {
          hasChildren = true;
          boolean _ = test.startsProcess();
        });
  }

  private static void listen(Logger logger, Consumer<Throwable> listener) {
    logger.setLevel(Level.FINE);
    logger.setFilter(call -> {
      if (call.getThrown() != null) {
        listener.accept(call.getThrown());
      }
      return false;
    });
  }

  /** The throwable says {@code Runtime.exit(3)}. */
  private static void exits(Reports test, Throwable stack) {
    boolean isSignal =
        Arrays.stream(stack.getStackTrace())
            .anyMatch(frame -> frame.getClassName().startsWith("java.lang.Terminator"));
    if (!isSignal) {
      String call = String.valueOf(stack.getMessage()).replace("Runtime", "System");
      test.exits(call, RemoteThrowable.of(stack));
    }
  }

  /** Ends all processes that the code under test has started. */
  static void endChildren() {
    if (hasChildren) {
      ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
    }
  }

  /** Sets the default handler again, in case the code under test has set its own. */
  static void reportUncaught(Reports test) {
    if (!(Thread.getDefaultUncaughtExceptionHandler() instanceof Uncaught)) {
      Thread.setDefaultUncaughtExceptionHandler(new Uncaught(test));
    }
  }

  private record Uncaught(Reports test) implements Thread.UncaughtExceptionHandler {

    @Override
    public void uncaughtException(Thread thread, Throwable thrown) {
      if (!(thrown instanceof NetworkClosedException)) {
        test.died(thread.getName(), RemoteThrowable.of(thrown));
      }
    }
  }
}
