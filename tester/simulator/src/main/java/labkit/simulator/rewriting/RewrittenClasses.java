package labkit.simulator.rewriting;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import labkit.AtomicFile;
import labkit.KitJar;

/**
 * The classes of the JDK and the kit as each simulation needs them, in a file: a JVM that simulates
 * would spend a third of its start on rewriting them. Classes of a solution are not among them.
 */
public final class RewrittenClasses {

  private static final Path FILE = Path.of("target", "simulated.classes");
  private static final String CLASS = ".class";

  private RewrittenClasses() {}

  /** The classes by internal name; none if there is no file that fits this JDK and kit. */
  public static Map<String, byte[]> read() {
    return read(origin());
  }

  static Map<String, byte[]> read(String origin) {
    try (DataInputStream in =
        new DataInputStream(new ByteArrayInputStream(Files.readAllBytes(FILE)))) {
      Map<String, byte[]> classes = new HashMap<>();
      for (int left = in.readUTF().equals(origin) ? in.readInt() : 0; left > 0; left--) {
        classes.put(in.readUTF(), in.readNBytes(in.readInt()));
      }
      return classes;
    } catch (IOException _) { // there is none
      return Map.of();
    }
  }

  /**
   * The JDK and the kit. A newer kit can have an older time, as an archive keeps the times of its
   * files.
   */
  private static String origin() {
    File kit = KitJar.path().toFile();
    return "%s in %s, kit of %d bytes and time %d"
        .formatted(
            Runtime.version(), System.getProperty("java.home"), kit.length(), kit.lastModified());
  }

  /** Whether there is a file that fits. */
  public static boolean areKept() {
    return !read().isEmpty();
  }

  /** Writes the file if there is none that fits, which takes some seconds of processor time. */
  public static void keep() throws IOException {
    if (areKept()) {
      return;
    }
    Map<String, byte[]> classes = new TreeMap<>();
    addJdk(classes);
    addKit(classes);
    AtomicFile.write(FILE, out -> write(classes, new DataOutputStream(out)));
  }

  private static void write(Map<String, byte[]> classes, DataOutputStream out) throws IOException {
    out.writeUTF(origin());
    out.writeInt(classes.size());
    for (Map.Entry<String, byte[]> type : classes.entrySet()) {
      out.writeUTF(type.getKey());
      out.writeInt(type.getValue().length);
      out.write(type.getValue());
    }
  }

  private static void addJdk(Map<String, byte[]> classes) throws IOException {
    Path base = FileSystems.getFileSystem(URI.create("jrt:/")).getPath("modules", "java.base");
    for (String folder : List.of("java", "jdk", "sun")) {
      try (Stream<Path> files = Files.walk(base.resolve(folder))) {
        for (Path file : files.filter(file -> file.toString().endsWith(CLASS)).toList()) {
          String name = base.relativize(file).toString().replace(CLASS, "");
          if (JdkRewriter.rewrites(name)) {
            classes.put(name, JdkRewriter.rewrite(Files.readAllBytes(file)));
          }
        }
      }
    }
  }

  private static void addKit(Map<String, byte[]> classes) throws IOException {
    ClassLoader loader = RewrittenClasses.class.getClassLoader();
    try (JarFile jar = new JarFile(KitJar.path().toFile())) {
      for (JarEntry file : jar.stream().toList()) {
        String name = file.getName().replace(CLASS, "");
        if (file.getName().endsWith(CLASS) && CodeUnderTest.contains(loader, name)) {
          try (InputStream in = jar.getInputStream(file)) {
            classes.put(
                name, ClassRewriter.rewrite(in.readAllBytes(), loader, RewritingGoal.NOTHING));
          }
        }
      }
    }
  }
}
