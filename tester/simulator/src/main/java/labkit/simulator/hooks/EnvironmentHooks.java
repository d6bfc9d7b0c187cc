package labkit.simulator.hooks;

import java.lang.reflect.Executable;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Hooks that hide the machine, the JVM, their system properties and environment variables, so that
 * simulated code sees the same values everywhere. Most replace the JDK method of the same name, and
 * behave like it outside a simulation.
 */
public final class EnvironmentHooks {

  private static final int PROCESSORS = 4;
  private static final long MEMORY_BYTES = 1L << 30;

  private static final Map<String, String> PROPERTIES =
      Map.ofEntries(
          Map.entry("file.encoding", "UTF-8"),
          Map.entry("file.separator", "/"),
          Map.entry("java.io.tmpdir", "/tmp"),
          Map.entry("java.vendor", "simulated"),
          Map.entry("java.version", "25"),
          Map.entry("java.specification.version", "25"),
          Map.entry("line.separator", "\n"),
          Map.entry("os.arch", "amd64"),
          Map.entry("os.name", "Linux"),
          Map.entry("os.version", "1"),
          Map.entry("path.separator", ":"),
          Map.entry("stderr.encoding", "UTF-8"),
          Map.entry("stdin.encoding", "UTF-8"),
          Map.entry("stdout.encoding", "UTF-8"),
          Map.entry("user.country", "US"),
          Map.entry("user.dir", "/"),
          Map.entry("user.home", "/home/student"),
          Map.entry("user.language", "en"),
          Map.entry("user.name", "student"),
          Map.entry("user.timezone", "UTC"));

  /** A property with one of these prefixes comes only from PROPERTIES. Others are read normally. */
  private static final List<String> MACHINE_SPECIFIC_PREFIXES =
      List.of(
          "file.", "java.", "jdk.", "line.", "native.", "os.", "path.", "stderr.", "stdin.",
          "stdout.", "sun.", "user.");

  private EnvironmentHooks() {}

  public static int availableProcessors(Runtime runtime) {
    return Hooks.isActive() ? PROCESSORS : runtime.availableProcessors();
  }

  public static long freeMemory(Runtime runtime) {
    return Hooks.isActive() ? MEMORY_BYTES / 2 : runtime.freeMemory();
  }

  public static long totalMemory(Runtime runtime) {
    return Hooks.isActive() ? MEMORY_BYTES : runtime.totalMemory();
  }

  public static long maxMemory(Runtime runtime) {
    return Hooks.isActive() ? MEMORY_BYTES : runtime.maxMemory();
  }

  public static @Nullable String getProperty(String key) {
    return Hooks.isActive() && MACHINE_SPECIFIC_PREFIXES.stream().anyMatch(key::startsWith)
        ? PROPERTIES.get(key)
        : System.getProperty(key);
  }

  public static @Nullable String getProperty(String key, String fallback) {
    String value = getProperty(key);
    return value == null ? fallback : value;
  }

  public static boolean getBoolean(String key) {
    return Boolean.parseBoolean(getProperty(key));
  }

  public static @Nullable Integer getInteger(String key) {
    return getInteger(key, null);
  }

  public static Integer getInteger(String key, int fallback) {
    return numericProperty(key, Integer::decode, fallback);
  }

  public static @Nullable Integer getInteger(String key, @Nullable Integer fallback) {
    return EnvironmentHooks.<@Nullable Integer>numericProperty(key, Integer::decode, fallback);
  }

  public static @Nullable Long getLong(String key) {
    return getLong(key, null);
  }

  public static Long getLong(String key, long fallback) {
    return numericProperty(key, Long::decode, fallback);
  }

  public static @Nullable Long getLong(String key, @Nullable Long fallback) {
    return EnvironmentHooks.<@Nullable Long>numericProperty(key, Long::decode, fallback);
  }

  /** Parses a property the way {@link Integer#getInteger} does. */
  private static <T extends @Nullable Object> T numericProperty(
      String key, Function<String, T> decode, T fallback) {
    String value = getProperty(key);
    try {
      return value == null ? fallback : decode.apply(value);
    } catch (NumberFormatException _) {
      return fallback;
    }
  }

  public static @Nullable String getenv(String name) {
    return Hooks.isActive() ? null : System.getenv(name);
  }

  public static Map<String, String> getenv() {
    return Hooks.isActive() ? Map.of() : System.getenv();
  }

  /** Sorts methods or constructors, whose order depends on what else the JVM has loaded. */
  public static void sortMembers(Executable[] members) {
    Arrays.sort(
        members, Comparator.comparing(Executable::getName).thenComparing(Executable::toString));
  }

  /** A simulation must not depend on when the garbage collector runs. */
  public static void gc() {
    if (!Hooks.isActive()) {
      System.gc();
    }
  }

  public static void gc(Runtime runtime) {
    gc();
  }
}
