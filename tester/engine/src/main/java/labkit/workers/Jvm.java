package labkit.workers;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import labkit.KitJar;
import org.apache.commons.lang3.StringUtils;

/** Builds the command line of every JVM that the runner starts, using the current JDK. */
public final class Jvm {

  /** The ahead-of-time (AOT) caches (JEP 483), which spare a JVM loading and linking classes. */
  public enum Cache {
    /** For the JVM that runs the user's command. The shell script {@code lab} uses it, too. */
    LAB,
    /** For the worker processes that run tests in real time. */
    RUN,
    /** For servers and clerks that run in their own processes. */
    NODE,
    /** For the worker processes that simulate; see {@link SimulationArchive}. */
    SIM;

    public Path file() {
      return KitJar.HOME.target().resolve(name().toLowerCase(Locale.ROOT) + ".aot");
    }

    /** A cache that is older than the kit may hold outdated classes. */
    public boolean isUpToDate() {
      return KitJar.isCacheFresh(file());
    }

    /** The options that make a JVM use this cache; none if it is missing or outdated. */
    public List<String> options() {
      String option = this == SIM ? "-XX:SharedArchiveFile=" : "-XX:AOTCache=";
      return isUpToDate() ? List.of(option + file()) : List.of();
    }
  }

  private static final Set<String> OPTION_VARIABLES =
      Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  private Jvm() {}

  /** Ignores JVM options in the environment, since an agent or a collector would change runs. */
  public static ProcessBuilder processBuilder(List<String> command) {
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().keySet().removeAll(OPTION_VARIABLES);
    return builder;
  }

  public static List<String> command(List<String> options, String classPath, Class<?> main) {
    return command(options, List.of("-cp", classPath, main.getName()));
  }

  /** A command whose {@code program} is a jar or a main class, followed by its arguments. */
  public static List<String> command(List<String> options, List<String> program) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xlog:aot=off", "-Xlog:cds=off")); // silently ignore an unusable cache
    command.addAll(options);
    command.addAll(program);
    return command;
  }

  public static String classPath(List<Path> entries) {
    return entries.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
  }

  /** Loads the classes on a class path, except for those that this JVM already has. */
  public static URLClassLoader classLoader(String classPath) throws IOException {
    List<URL> urls = new ArrayList<>();
    for (String entry : StringUtils.split(classPath, File.pathSeparator)) {
      urls.add(Path.of(entry).toUri().toURL());
    }
    return new URLClassLoader(urls.toArray(URL[]::new));
  }
}
