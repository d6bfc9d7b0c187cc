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
import labkit.KitJar;
import labkit.files.AtomicFile;

/**
 * A disk cache of the rewritten JDK and kit classes. Rewriting them would take a third of a
 * simulator JVM's startup time. Solution classes are never cached.
 */
public final class RewrittenClassCache {

  public static final Path CACHE_FILE = Path.of("target", "simulated.classes");
  private static final String CLASS_SUFFIX = ".class";

  private RewrittenClassCache() {}

  /** The cached classes by internal name; empty if the cache is missing or stale. */
  public static Map<String, byte[]> read() {
    return read(fingerprint());
  }

  static Map<String, byte[]> read(String fingerprint) {
    try (DataInputStream in =
        new DataInputStream(new ByteArrayInputStream(Files.readAllBytes(CACHE_FILE)))) {
      Map<String, byte[]> classes = new HashMap<>();
      int count = in.readUTF().equals(fingerprint) ? in.readInt() : 0;
      for (int i = 0; i < count; i++) {
        classes.put(in.readUTF(), in.readNBytes(in.readInt()));
      }
      return classes;
    } catch (IOException _) { // no cache yet
      return Map.of();
    }
  }

  /**
   * Identifies the JDK and kit. Checking that the cache is newer would not do, because a kit
   * unpacked from an archive can have an older timestamp.
   */
  private static String fingerprint() {
    File kit = KitJar.path().toFile();
    return "%s in %s, kit of %d bytes and time %d"
        .formatted(
            Runtime.version(), System.getProperty("java.home"), kit.length(), kit.lastModified());
  }

  /** Whether the cache exists and matches this JDK and kit. */
  public static boolean isCached() {
    return !read().isEmpty();
  }

  /** Rebuilds the cache if it is missing or stale, which takes a few seconds of CPU time. */
  public static void ensureCached() throws IOException {
    if (isCached()) {
      return;
    }
    Map<String, byte[]> classes = new TreeMap<>();
    addJdk(classes);
    addKit(classes);
    AtomicFile.write(CACHE_FILE, out -> write(classes, new DataOutputStream(out)));
  }

  private static void write(Map<String, byte[]> classes, DataOutputStream out) throws IOException {
    out.writeUTF(fingerprint());
    out.writeInt(classes.size());
    for (Map.Entry<String, byte[]> type : classes.entrySet()) {
      out.writeUTF(type.getKey());
      out.writeInt(type.getValue().length);
      out.write(type.getValue());
    }
  }

  private static void addJdk(Map<String, byte[]> classes) throws IOException {
    Path base = FileSystems.getFileSystem(URI.create("jrt:/")).getPath("modules", "java.base");
    for (String directory : List.of("java", "jdk", "sun")) {
      try (Stream<Path> files = Files.walk(base.resolve(directory))) {
        for (Path file : files.filter(file -> file.toString().endsWith(CLASS_SUFFIX)).toList()) {
          String name = base.relativize(file).toString().replace(CLASS_SUFFIX, "");
          if (JdkRewriter.rewrites(name)) {
            classes.put(name, JdkRewriter.rewrite(Files.readAllBytes(file)));
          }
        }
      }
    }
  }

  private static void addKit(Map<String, byte[]> classes) throws IOException {
    ClassLoader loader = RewrittenClassCache.class.getClassLoader();
    try (JarFile jar = new JarFile(KitJar.path().toFile())) {
      for (JarEntry file : jar.stream().toList()) {
        String name = file.getName().replace(CLASS_SUFFIX, "");
        if (file.getName().endsWith(CLASS_SUFFIX) && CodeUnderTest.contains(loader, name)) {
          try (InputStream in = jar.getInputStream(file)) {
            classes.put(
                name, ClassRewriter.rewrite(in.readAllBytes(), loader, RaceInstrumentation.NONE));
          }
        }
      }
    }
  }
}
