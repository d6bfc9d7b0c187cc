package labkit.workers;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import org.apache.commons.lang3.ObjectUtils;
import org.apache.commons.lang3.ThreadUtils;

/**
 * The CPU time of this JVM. On macOS, the JDK does not report it for any other process, so each JVM
 * that the kit starts measures its own. A worker sends it to its parent, and any other program runs
 * under {@link #main}.
 */
public final class OwnCpuTime {
  /** As if the process had died of SIGXCPU. */
  public static final int EXIT_LIMIT_EXCEEDED = 152;

  private static final Duration MIN_CHECK_INTERVAL = Duration.ofMillis(100);

  private OwnCpuTime() {}

  static Duration used() {
    var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    return Duration.ofNanos(system.getProcessCpuTime());
  }

  /**
   * Takes the limit in milliseconds, a main class, and that class's arguments. At the limit, the
   * JVM exits with {@link #EXIT_LIMIT_EXCEEDED}.
   */
  public static void main(String[] arguments) throws Throwable {
    Duration limit = Duration.ofMillis(Long.parseLong(arguments[0]));
    Thread.ofPlatform().daemon().name("cpu-limit").start(() -> enforce(limit));
    var main = Class.forName(arguments[1]).getMethod("main", String[].class);
    main.setAccessible(true); // its class need not be public
    try {
      main.invoke(null, (Object) Arrays.copyOfRange(arguments, 2, arguments.length));
    } catch (InvocationTargetException e) {
      throw Objects.requireNonNullElse(e.getCause(), e);
    }
  }

  // Sleeps for as long as the limit cannot be reached, so most programs never pay for a check.
  private static void enforce(Duration limit) {
    int cores = Runtime.getRuntime().availableProcessors();
    for (Duration left = limit; left.isPositive(); left = limit.minus(used())) {
      ThreadUtils.sleepQuietly(ObjectUtils.max(left.dividedBy(cores), MIN_CHECK_INTERVAL));
    }
    Runtime.getRuntime().halt(EXIT_LIMIT_EXCEEDED);
  }
}
