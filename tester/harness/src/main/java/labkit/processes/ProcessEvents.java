package labkit.processes;

import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import labkit.ProcessTree;
import labkit.events.ThreadNames;
import labkit.usercode.RemoteThrowable;
import labrpc.NetworkClosedException;

/**
 * Runs in a child JVM, and tells the test's process when the code under test throws an uncaught
 * exception, calls System.exit or starts a process. Runtime.halt goes unnoticed.
 */
final class ProcessEvents {

  // The JDK logs these calls with a stack trace. The fields keep the loggers, and hence their
  // filters, from being garbage-collected.
  private static final Logger EXIT_LOGGER = Logger.getLogger("java.lang.Runtime");
  private static final Logger PROCESS_START_LOGGER = Logger.getLogger("java.lang.ProcessBuilder");

  private static volatile boolean hasChildren;

  private ProcessEvents() {}

  static void install(Reports test) {
    installExceptionHandler(test);
    listen(EXIT_LOGGER, stack -> reportExit(test, stack));
    listen(
        PROCESS_START_LOGGER,
        _ -> {
          hasChildren = true;
          boolean _ = test.processStarting(); // having a result makes the remote call wait
        });
  }

  private static void listen(Logger logger, Consumer<Throwable> listener) {
    logger.setLevel(Level.FINE);
    logger.setFilter(call -> {
      if (call.getThrown() != null) {
        listener.accept(call.getThrown());
      }
      return false; // never print the record
    });
  }

  /** Runs on the exiting thread. {@code stack} has a message such as {@code Runtime.exit(3)}. */
  private static void reportExit(Reports test, Throwable stack) {
    // The JDK also logs an exit on SIGTERM or SIGINT, which does not go through Runtime.exit().
    if (StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
        .walk(frames -> frames.anyMatch(frame -> frame.getDeclaringClass() == Runtime.class))) {
      String call = String.valueOf(stack.getMessage()).replace("Runtime", "System");
      test.exitCalled(call, RemoteThrowable.of(stack));
    }
  }

  static void killChildren() {
    if (hasChildren) {
      ProcessTree.killDescendants(ProcessHandle.current());
    }
  }

  /** Sets the default handler, replacing any that the code under test has set. */
  static void installExceptionHandler(Reports test) {
    if (!(Thread.getDefaultUncaughtExceptionHandler() instanceof ExceptionReporter)) {
      Thread.setDefaultUncaughtExceptionHandler(new ExceptionReporter(test));
    }
  }

  private record ExceptionReporter(Reports test) implements Thread.UncaughtExceptionHandler {

    @Override
    public void uncaughtException(Thread thread, Throwable thrown) {
      if (!(thrown instanceof NetworkClosedException)) {
        test.threadDied(ThreadNames.of(thread), RemoteThrowable.of(thrown));
      }
    }
  }
}
