package labkit.simulator.hooks;

import java.lang.reflect.Executable;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The hooks for what a program asks about the computer, the JVM, the system properties and the
 * environment. In a simulation they are the same everywhere.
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

  /** Properties that differ from computer to computer. All others keep their real values. */
  private static final List<String> OF_THE_COMPUTER =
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
    return Hooks.isActive() && OF_THE_COMPUTER.stream().anyMatch(key::startsWith)
        ? PROPERTIES.get(key)
        : System.getProperty(key);
  }

  public static @Nullable String getProperty(String key, String otherwise) {
    String value = getProperty(key);
    return value == null ? otherwise : value;
  }

  public static boolean getBoolean(String key) {
    return Boolean.parseBoolean(getProperty(key));
  }

  public static @Nullable Integer getInteger(String key) {
    return getInteger(key, null);
  }

  public static Integer getInteger(String key, int otherwise) {
    return number(key, Integer::decode, otherwise);
  }

  public static @Nullable Integer getInteger(String key, @Nullable Integer otherwise) {
    return EnvironmentHooks.<@Nullable Integer>number(key, Integer::decode, otherwise);
  }

  public static @Nullable Long getLong(String key) {
    return getLong(key, null);
  }

  public static Long getLong(String key, long otherwise) {
    return number(key, Long::decode, otherwise);
  }

  public static @Nullable Long getLong(String key, @Nullable Long otherwise) {
    return EnvironmentHooks.<@Nullable Long>number(key, Long::decode, otherwise);
  }

  /** The number that a property has, as {@link Integer#getInteger} and its like read it. */
  private static <T extends @Nullable Object> T number(
      String key, Function<String, T> decode, T otherwise) {
    String value = getProperty(key);
    try {
      return value == null ? otherwise : decode.apply(value);
    } catch (NumberFormatException _) {
      return otherwise;
    }
  }

  public static @Nullable String getenv(String name) {
    return Hooks.isActive() ? null : System.getenv(name);
  }

  public static Map<String, String> getenv() {
    return Hooks.isActive() ? Map.of() : System.getenv();
  }

  /** Reflection lists methods in an order that depends on what else the JVM has loaded. */
  public static void sortMembers(Executable[] members) {
    Arrays.sort(
        members, Comparator.comparing(Executable::getName).thenComparing(Executable::toString));
  }

  /** Nothing in a simulation depends on what the collector does, or when. */
  public static void gc() {
    if (!Hooks.isActive()) {
      System.gc();
    }
  }

  public static void gc(Runtime runtime) {
    gc();
  }
}
