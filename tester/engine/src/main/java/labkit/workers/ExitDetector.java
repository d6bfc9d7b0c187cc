package labkit.workers;

import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.commons.lang3.ThreadUtils;
import org.jspecify.annotations.Nullable;

/** Reports {@code System.exit} and signals, but not Runtime.halt, before they end the process. */
public final class ExitDetector {

  /** Called on the exiting thread. The process ends when the method returns. */
  public interface Listener {

    /** The code under test made a call such as {@code System.exit(3)}. */
    void exitCalled(String call, Throwable stack);

    /** The status is 128 plus the signal's number. */
    void signalReceived(int status, String name);

    /**
     * The fallback for any other exit. Exit calls are detected through the JDK's log of them, so
     * they end up here too if the solution has reset the loggers.
     */
    void shuttingDown();
  }

  private static final Map<Integer, String> SIGNAL_NAMES_BY_STATUS =
      Map.of(129, "hangup", 130, "interrupt", 143, "terminated");

  // The JDK logs every System.exit here, including its own after a signal, on the calling thread
  // and with a throwable such as "Runtime.exit(3)". Kept in a field because an unreferenced logger
  // loses its filter.
  private static final Logger EXIT_LOGGER = Logger.getLogger("java.lang.Runtime");

  /** Enough to write a large flight recording. */
  static final Duration MAX_TIME_TO_EXIT = Duration.ofSeconds(20);

  private static volatile boolean isExpected;
  private static volatile boolean isShuttingDown;

  private ExitDetector() {}

  public static void install(Listener listener) {
    EXIT_LOGGER.setLevel(Level.FINE);
    EXIT_LOGGER.setFilter(call -> {
      report(call.getThrown(), listener);
      return false; // never print the record
    });
    Runnable onShutdown =
        () -> {
          isShuttingDown = true;
          if (!isExpected) {
            listener.shuttingDown();
          }
        };
    Runtime.getRuntime().addShutdownHook(new Thread(onShutdown));
  }

  /**
   * Exits without telling a listener. Shutdown hooks run, so that a profiler can write its file.
   */
  static void exitUnnoticed(int status) {
    if (isShuttingDown) {
      Runtime.getRuntime().halt(status); // exit would never return
    }
    isExpected = true;
    System.setOut(
        new PrintStream(OutputStream.nullOutputStream())); // it may need the caller's lock
    System.setErr(System.out);
    Thread.ofPlatform()
        .daemon()
        .name("exit-limit")
        .start(() -> {
          ThreadUtils.sleepQuietly(MAX_TIME_TO_EXIT);
          Runtime.getRuntime().halt(status);
        });
    System.exit(status);
  }

  private static void report(@Nullable Throwable stack, Listener listener) {
    if (stack == null || isExpected) {
      return;
    }
    String message = String.valueOf(stack.getMessage());
    boolean isSignal =
        Arrays.stream(stack.getStackTrace())
            .anyMatch(frame -> frame.getClassName().startsWith("java.lang.Terminator"));
    if (isSignal) {
      int status = Integer.parseInt(message.replaceAll("\\D", ""));
      listener.signalReceived(status, SIGNAL_NAMES_BY_STATUS.getOrDefault(status, message));
    } else {
      listener.exitCalled(message.replace("Runtime", "System"), stack);
    }
  }
}
