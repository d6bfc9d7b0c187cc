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

/**
 * The command that starts a node. It uses the JVM and class path of this process, unless this
 * process was given another command.
 */
public final class NodeCommand {

  /** The property that names a file with another command, as {@link #write} writes it. */
  private static final String GIVEN = "machines.command";

  /** Read once, so that the code under test cannot change it. */
  private static final @Nullable String GIVEN_FILE = System.getProperty(GIVEN);

  /**
   * The property with flags for nodes that have a lot to do. They override those below: a server of
   * a test needs little memory, and lives for seconds.
   */
  public static final String FOR_LONG_WORK = "nodes.flags";

  private static final List<String> MORE =
      Pattern.compile(" ")
          .splitAsStream(System.getProperty(FOR_LONG_WORK, ""))
          .filter(flag -> !flag.isEmpty())
          .toList();

  private static final String SEPARATOR = "\0"; // which no argument can contain

  /**
   * With these limits, seven servers and their clerks fit into 2 GB, since each needs 50 MB beside
   * its heap. And a server in an endless loop does not take all cores of a laptop.
   */
  private static final List<String> SHARE = List.of("-Xmx128m", "-XX:ActiveProcessorCount=2");

  private static final List<String> FLAGS =
      List.of(
          "-Xlog:aot=off",
          "-Xlog:cds=off",
          "-Xlog:disable",
          "-Xlog:all=error:stderr",
          // The standard output is for frames.
          "-XX:+DisplayVMOutputToStderr",
          // Without this flag, the error could hit any thread, such as the kit's reader.
          "-XX:+ExitOnOutOfMemoryError",
          "-XX:-UsePerfData",
          // Most processes live for seconds.
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:ErrorFile=target/hs_err_pid%p.log",
          "--add-exports=java.base/jdk.internal.vm=ALL-UNNAMED",
          // As in build/jvm.args.
          "-XX:+IgnoreUnrecognizedVMOptions",
          "--enable-final-field-mutation=ALL-UNNAMED",
          "-ea");

  /** The library that {@code codec} uses; see {@link #ordered}. */
  private static final String CODEC_LIBRARY = ".*[/\\\\]gson-[^/\\\\]*[.]jar";

  private static final Path CACHE = Path.of("target", "node.aot");

  private NodeCommand() {}

  /**
   * The command of a node.
   *
   * @param more more flags of its JVM
   */
  static List<String> with(List<String> more) {
    if (GIVEN_FILE != null) {
      return read(Path.of(GIVEN_FILE));
    }
    List<String> command = begin();
    if (more.isEmpty()) {
      command.addAll(cache());
    }
    command.addAll(more);
    return end(command, System.getProperty("java.class.path"));
  }

  /** The command of a node with another class path. */
  public static List<String> of(String classPath) {
    List<String> command = begin();
    command.addAll(cache());
    return end(command, classPath);
  }

  private static List<String> cache() {
    // An empty one stands for a JVM that cannot have a cache.
    return MORE.isEmpty() && KitJar.isOlderThan(CACHE) && CACHE.toFile().length() > 0
        ? List.of("-XX:AOTCache=" + CACHE)
        : List.of();
  }

  private static List<String> begin() {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(FLAGS);
    command.addAll(SHARE);
    command.addAll(MORE);
    return command;
  }

  private static List<String> end(List<String> command, String classPath) {
    command.addAll(List.of("-cp", ordered(classPath), "labkit.processes.NodeMain"));
    return List.copyOf(command);
  }

  /**
   * Puts the kit and its codec first, and then the folders of the code under test. So the other
   * libraries are opened only for classes that are in none of these, which saves a fifth of the
   * time to start a process.
   */
  private static String ordered(String classPath) {
    List<String> places = List.of(classPath.split(File.pathSeparator, -1));
    List<String> ordered = new ArrayList<>(ofTheKit(places));
    places.stream().filter(place -> !place.endsWith(".jar")).forEach(ordered::add);
    places.stream().filter(place -> !ordered.contains(place)).forEach(ordered::add);
    return String.join(File.pathSeparator, ordered);
  }

  /** The cache is valid for each class path that begins with these. */
  private static List<String> ofTheKit(List<String> places) {
    return places.stream()
        .filter(place -> place.endsWith(KitJar.path().toString()) || place.matches(CODEC_LIBRARY))
        .toList();
  }

  /**
   * Records the classes that a node loads in an AOT cache, so that later nodes start faster.
   *
   * @param arguments the JVM options that record the cache
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    List<String> command = begin();
    List<String> places =
        List.of(System.getProperty("java.class.path").split(File.pathSeparator, -1));
    command.addAll(List.of(arguments));
    command.addAll(
        List.of(
            "-cp",
            String.join(File.pathSeparator, ofTheKit(places)),
            "labkit.processes.NodeAotTraining"));
    System.exit(new ProcessBuilder(command).inheritIO().start().waitFor());
  }

  /**
   * Writes a command into a file.
   *
   * @return the flag that makes another JVM start its nodes with this command
   */
  public static String write(List<String> command, Path file) throws IOException {
    Files.writeString(file, String.join(SEPARATOR, command));
    return "-D" + GIVEN + "=" + file.toAbsolutePath();
  }

  private static List<String> read(Path file) {
    try {
      return List.of(Files.readString(file).split(SEPARATOR, -1));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot determine how to start server processes", e);
    }
  }
}
