package labkit.workers;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import labkit.KitJar;

/**
 * Loads the kit's classes while a worker waits for a student's next save, so that its first run is
 * quicker. It initializes none of them, because the order of initializers can affect a run.
 */
public final class WorkerPreloader {

  private static final String PROPERTY = "worker.preload";

  public static final String JVM_OPTION = "-D" + PROPERTY + "=true";

  /** What any run needs comes first, and then what explains a failure. */
  private static final List<String> PACKAGES =
      List.of(
          "labkit/simulator/",
          "labrpc/",
          "codec/json/",
          "labkit/cluster/",
          "labkit/events/",
          "labkit/execution/",
          "labkit/verdict/",
          "labkit/workers/",
          "labkit/script/",
          "labkit/checker/",
          "labkit/messages/",
          "labkit/monitors/",
          "labkit/index/",
          "labkit/hints/",
          "labkit/explain/",
          "labkit/timeline/",
          "labkit/report/");

  private static final String CLASS_SUFFIX = ".class";

  private WorkerPreloader() {}

  /** Does nothing without {@link #JVM_OPTION}. */
  static void runUntilReadable(InputStream requests) throws IOException {
    if (!Boolean.getBoolean(PROPERTY)) {
      return;
    }
    for (String name : classNames()) {
      if (requests.available() > 0) {
        return;
      }
      link(name.replace('/', '.'));
    }
  }

  /** The internal names of the kit's classes that a worker may need, the likeliest first. */
  static List<String> classNames() throws IOException {
    try (JarFile jar = new JarFile(KitJar.path().toFile())) {
      List<String> files =
          jar.stream().map(JarEntry::getName).filter(it -> it.endsWith(CLASS_SUFFIX)).toList();
      return PACKAGES.stream()
          .flatMap(prefix -> files.stream().filter(file -> file.startsWith(prefix)))
          .map(file -> file.substring(0, file.length() - CLASS_SUFFIX.length()))
          .toList();
    }
  }

  private static void link(String name) {
    try {
      Class<?> type = Class.forName(name, false, WorkerPreloader.class.getClassLoader());
      Object _ = type.getDeclaredConstructors(); // makes the JVM verify and link the class
    } catch (ClassNotFoundException | LinkageError _) {
      // The error will recur if the class is used.
    }
  }
}
