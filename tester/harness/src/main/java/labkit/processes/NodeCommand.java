package labkit.processes;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import labkit.KitJar;
import org.jspecify.annotations.Nullable;

/** Builds the command that starts a {@link Node}: a server's or clerk's own process. */
public final class NodeCommand {

  /** Names a file that holds a replacement command; see {@link #write}. */
  private static final String OVERRIDE_PROPERTY = "machines.command";

  /** Read once, so that the code under test cannot change it. */
  private static final @Nullable String OVERRIDE_FILE = System.getProperty(OVERRIDE_PROPERTY);

  /**
   * The property with extra JVM flags for long-running nodes. They override the defaults below,
   * which suit small servers that live for seconds.
   */
  public static final String EXTRA_FLAGS_PROPERTY = "nodes.flags";

  private static final List<String> EXTRA_FLAGS =
      Pattern.compile(" ")
          .splitAsStream(System.getProperty(EXTRA_FLAGS_PROPERTY, ""))
          .filter(flag -> !flag.isEmpty())
          .toList();

  private static final String SEPARATOR = "\0"; // no argument can contain it

  /**
   * Seven servers and their clerks fit in 2 GB, allowing 50 MB each beyond the heap. The CPU limit
   * keeps a spinning server from taking over a laptop.
   */
  private static final List<String> RESOURCE_LIMITS =
      List.of("-Xmx128m", "-XX:ActiveProcessorCount=2");

  private static final List<String> FLAGS =
      List.of(
          "-Xlog:disable",
          "-Xlog:all=error,aot*=off,cds*=off:stderr", // an unusable cache is no error
          // Standard output carries the connection to the test.
          "-XX:+DisplayVMOutputToStderr",
          // Without this flag, an OutOfMemoryError could kill any thread, such as the kit's reader.
          "-XX:+ExitOnOutOfMemoryError",
          "-XX:-UsePerfData",
          // Most processes live for seconds.
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:ErrorFile=target/hs_err_pid%p.log",
          "--add-exports=java.base/jdk.internal.vm=ALL-UNNAMED",
          // As in build/jvm.args. Only newer JDKs know the second flag.
          "-XX:+IgnoreUnrecognizedVMOptions",
          "--enable-final-field-mutation=ALL-UNNAMED",
          "-ea");

  private static final String GSON_JAR = ".*[/\\\\]gson-[^/\\\\]*[.]jar";

  /** The JVM's ahead-of-time cache of loaded classes, which {@link #main} creates. */
  private static final Path AOT_CACHE = KitJar.HOME.target().resolve("node.aot");

  private NodeCommand() {}

  /** Whether the grader has replaced the command, using {@link #write}. */
  static boolean isForGrader() {
    return OVERRIDE_FILE != null;
  }

  /** A node's command, unless {@link #write} replaced it. Extra flags turn off the AOT cache. */
  static List<String> withFlags(List<String> moreFlags) {
    if (OVERRIDE_FILE != null) {
      return read(Path.of(OVERRIDE_FILE));
    }
    List<String> flags = moreFlags.isEmpty() ? cacheFlags() : moreFlags;
    return javaCommand(
        flags, orderForStartup(System.getProperty("java.class.path")), NodeMain.class);
  }

  /** A node's command for the grader. */
  public static List<String> withClassPath(String classPath) {
    return javaCommand(cacheFlags(), orderForStartup(classPath), NodeMain.class);
  }

  private static List<String> cacheFlags() {
    // An empty file means that this JVM cannot use a cache.
    return EXTRA_FLAGS.isEmpty()
            && KitJar.isCacheFresh(AOT_CACHE)
            && AOT_CACHE.toFile().length() > 0
        ? List.of("-XX:AOTCache=" + AOT_CACHE)
        : List.of();
  }

  private static List<String> javaCommand(
      List<String> flags, List<String> classPath, Class<?> main) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(FLAGS);
    command.addAll(RESOURCE_LIMITS);
    command.addAll(EXTRA_FLAGS);
    command.addAll(flags);
    command.addAll(List.of("-cp", String.join(File.pathSeparator, classPath), main.getName()));
    return List.copyOf(command);
  }

  /**
   * Puts the kit and Gson (its codec) first, then the code under test. Other libraries are then
   * opened only on a miss, which cuts startup time by a fifth.
   */
  private static List<String> orderForStartup(String classPath) {
    List<String> entries = List.of(classPath.split(File.pathSeparator, -1));
    List<String> ordered = new ArrayList<>(kitJars(entries));
    entries.stream().filter(entry -> !entry.endsWith(".jar")).forEach(ordered::add);
    entries.stream().filter(entry -> !ordered.contains(entry)).forEach(ordered::add);
    return ordered;
  }

  /** The kit's and Gson's jars. The AOT cache suits any class path that starts with them. */
  private static List<String> kitJars(List<String> entries) {
    return entries.stream()
        .filter(entry -> entry.endsWith(KitJar.path().toString()) || entry.matches(GSON_JAR))
        .toList();
  }

  /** Records an AOT cache, which speeds up later nodes. The arguments are JVM options. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    List<String> entries =
        List.of(System.getProperty("java.class.path").split(File.pathSeparator, -1));
    List<String> command = javaCommand(List.of(arguments), kitJars(entries), NodeAotTraining.class);
    System.exit(new ProcessBuilder(command).inheritIO().start().waitFor());
  }

  /** Saves a command, and returns the JVM flag that makes a process start its nodes with it. */
  public static String write(List<String> command, Path file) throws IOException {
    Files.writeString(file, String.join(SEPARATOR, command));
    return "-D" + OVERRIDE_PROPERTY + "=" + file.toAbsolutePath();
  }

  private static List<String> read(Path file) {
    try {
      return List.of(Files.readString(file).split(SEPARATOR, -1));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot determine how to start server processes", e);
    }
  }
}
