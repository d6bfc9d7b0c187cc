package labkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;

/**
 * The system class loader of a JVM that an editor or Maven starts to run a handout's tests; see
 * build/editor.args. It prefers the classes that make would run to the editor's own, because an
 * editor may use another compiler, and the same seed would then give a different run.
 *
 * <p>The JVM loads this class from the editor's class path, so it must use no other class of the
 * kit.
 */
public final class EditorClassLoader extends URLClassLoader {

  /**
   * The system property that holds the solution's class path. It is set only in an editor's JVM,
   * whose other jars must not be simulated.
   */
  public static final String SOLUTION_PROPERTY = "labkit.editor.solution";

  private static final String KIT_JAR = "lib/kit.jar";

  static {
    registerAsParallelCapable();
  }

  private final String editorsClassPath = System.getProperty("java.class.path");
  private volatile boolean isCoverageRecorded;
  private volatile boolean isBuilt;

  /** The JVM passes its usual loader, which must not be the parent: it has the editor's classes. */
  public EditorClassLoader(ClassLoader unused) {
    super(new URL[0], getPlatformClassLoader());
    System.setProperty(SOLUTION_PROPERTY, "");
    add(KIT_JAR);
  }

  /** The JVM calls this for each {@code -javaagent}. */
  void appendToClassPathForInstrumentation(String jar) {
    if (new File(jar).getName().contains("jacoco")) {
      isCoverageRecorded = true;
    }
    add(jar);
  }

  /** Builds when the main class is needed. The constructor is too early to start a process. */
  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    if (!isBuilt && findResource(name.replace('.', '/').concat(".class")) == null) {
      addSolutionAndTests();
    }
    return super.findClass(name);
  }

  private synchronized void addSolutionAndTests() {
    if (isBuilt) {
      return;
    }
    String solution = build();
    System.setProperty(SOLUTION_PROPERTY, solution);
    if (isCoverageRecorded) { // JaCoCo's report recognizes only the editor's own class files
      add("target/classes");
    }
    add(solution);
    add(editorsClassPath);
    isBuilt = true;
  }

  /** Returns the class path, or exits after the compiler has printed its errors. */
  private static String build() {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    ProcessBuilder command =
        new ProcessBuilder(
                java,
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dstdout.encoding=UTF-8",
                "-jar",
                KIT_JAR,
                "class-path")
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    // These are meant for this JVM, and may name a debugger's agent.
    command
        .environment()
        .keySet()
        .removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
    try {
      Process process = command.start();
      String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
      if (process.waitFor() == 0) {
        return output.substring(output.lastIndexOf('\n') + 1); // a JVM may print warnings first
      }
    } catch (IOException | InterruptedException e) {
      System.err.println("Cannot compile the tests: " + e);
    }
    System.exit(1);
    throw new IllegalStateException("System.exit has returned");
  }

  private void add(String classPath) {
    for (String entry : classPath.split(File.pathSeparator, -1)) {
      try {
        addURL(new File(entry).getAbsoluteFile().toURI().toURL());
      } catch (MalformedURLException e) {
        throw new IllegalArgumentException(entry, e);
      }
    }
  }
}
