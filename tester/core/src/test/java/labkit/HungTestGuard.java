package labkit;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.PreInterruptCallback;
import org.junit.jupiter.api.extension.PreInterruptContext;

/**
 * Halts the JVM if a test keeps running after its time limit. JUnit only interrupts the test's
 * thread, which does not stop a busy loop or a simulation, so the build would otherwise never end.
 */
public final class HungTestGuard implements PreInterruptCallback {

  /** The configuration parameter that says how long a test may take to stop, such as "PT1M". */
  public static final String GRACE = "labkit.grace";

  private static final Duration DEFAULT_GRACE = Duration.ofMinutes(1);
  private static final int MAX_FRAMES = 25;

  @Override
  public void beforeThreadInterrupt(PreInterruptContext interrupt, ExtensionContext test) {
    Duration grace = test.getConfigurationParameter(GRACE, Duration::parse).orElse(DEFAULT_GRACE);
    Executor afterGrace =
        CompletableFuture.delayedExecutor(grace.toMillis(), TimeUnit.MILLISECONDS);
    Future<?> halt =
        CompletableFuture.runAsync(() -> halt(test, interrupt.getThreadToInterrupt()), afterGrace);
    // JUnit closes what is in a test's store when the test ends.
    AutoCloseable cancelHalt = () -> halt.cancel(false);
    test.getStore(Namespace.create(HungTestGuard.class)).put(halt, cancelHalt);
  }

  private static void halt(ExtensionContext test, Thread thread) {
    // Surefire sends System.err to a file, and tests may have replaced it.
    PrintStream err =
        new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);
    err.printf(
        "FAIL\t%s: %s did not stop at its time limit%n",
        test.getRequiredTestClass().getName(), test.getDisplayName());
    Arrays.stream(thread.getStackTrace())
        .limit(MAX_FRAMES)
        .forEach(frame -> err.println("    at " + frame));
    ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
    Runtime.getRuntime().halt(1);
  }
}
