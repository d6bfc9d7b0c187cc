package labkit;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import labkit.files.FileTree;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Logs each test class's CPU time, including that of the processes that it starts. While several
 * classes run in one JVM, they get equal shares. This works only on Linux.
 */
public final class CpuTimeLog implements BeforeAllCallback, AfterAllCallback {

  /** Each line has the seconds, the module and the class. Several JVMs append to it. */
  private static final String LOG_FROM_MODULE = "../../target/surefire-reports/cpu-times.txt";

  /** Surefire sets this property. Not every module's tests run in the project's root. */
  private static final String MODULE_FOLDER = "basedir";

  private static final Duration SAMPLING_INTERVAL = Duration.ofMillis(500);

  // Guarded by this.
  private final ProcessTreeClock clock = new ProcessTreeClock();
  private final Map<Class<?>, Double> secondsOfRunning = new HashMap<>();
  private boolean isSampling;

  @Override
  public synchronized void beforeAll(ExtensionContext context) {
    if (isLogged(context)) {
      startSampling();
      sample();
      secondsOfRunning.put(context.getRequiredTestClass(), 0.0);
    }
  }

  @Override
  public synchronized void afterAll(ExtensionContext context) throws IOException {
    if (isLogged(context)) {
      sample();
      Class<?> test = context.getRequiredTestClass();
      Path module = Path.of(System.getProperty(MODULE_FOLDER, ""));
      double seconds = Objects.requireNonNullElse(secondsOfRunning.remove(test), 0.0);
      String line =
          String.format(Locale.ROOT, "%.2f %s %s%n", seconds, module.getFileName(), test.getName());
      Files.writeString(
          FileTree.withParents(module.resolve(LOG_FROM_MODULE).normalize()), line, CREATE, APPEND);
    }
  }

  /** A nested class counts as part of the outer one. */
  private static boolean isLogged(ExtensionContext context) {
    return ProcessTreeClock.isSupported()
        && System.getProperty(MODULE_FOLDER) != null
        && context.getEnclosingTestClasses().isEmpty();
  }

  private void startSampling() {
    if (!isSampling) {
      isSampling = true;
      long intervalMs = SAMPLING_INTERVAL.toMillis();
      Executors.newSingleThreadScheduledExecutor(
              Thread.ofPlatform().name("cpu-time-log").daemon().factory())
          .scheduleWithFixedDelay(this::sample, intervalMs, intervalMs, TimeUnit.MILLISECONDS);
    }
  }

  private synchronized void sample() {
    double seconds = clock.secondsSinceLastSample();
    secondsOfRunning.replaceAll((_, soFar) -> soFar + seconds / secondsOfRunning.size());
  }
}
