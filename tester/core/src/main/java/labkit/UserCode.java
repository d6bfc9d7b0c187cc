package labkit;

import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * Finds code that the reader of a message has written. A solution may have compiled parts, such as
 * the Raft in a jar: their lines are named only if no line of the reader's own led to them.
 */
public final class UserCode {

  private static final String KIT_JAR = "kit.jar";

  /** By class: the jar from which the user has it compiled; empty if the user has its source. */
  private static final Map<String, String> JARS = new ConcurrentHashMap<>();

  private UserCode() {}

  /**
   * File and line of the innermost call that is neither in the JDK nor in the kit. A standalone
   * test may well be testing a library, so the library's line is named as well.
   */
  public static Optional<String> innermostIn(StackTraceElement[] frames) {
    Optional<String> own = innermostIn(frames, 1).stream().findFirst();
    if (!Standalone.isOn() || own.isEmpty()) {
      return own;
    }
    return Arrays.stream(frames)
        .filter(UserCode::isUsers)
        .findFirst()
        .map(UserCode::place)
        .map(place -> place.equals(own.get()) ? place : place + " via " + own.get());
  }

  /** The method of the user's Raft that the service or a test has called, in these frames. */
  public static Optional<String> callOfRaft(StackTraceElement[] frames) {
    return Arrays.stream(frames)
        .filter(frame -> isUsers(frame) && frame.getClassName().startsWith("raft."))
        .reduce((_, outer) -> outer)
        .map(StackTraceElement::getMethodName);
  }

  /** The same for the calls that led there, of each file the innermost. */
  public static List<String> innermostIn(StackTraceElement[] frames, int most) {
    List<StackTraceElement> users = Arrays.stream(frames).filter(UserCode::isUsers).toList();
    Set<String> files = new HashSet<>();
    return withSource(users).stream()
        .filter(frame -> files.add(String.valueOf(frame.getFileName())))
        .limit(most)
        .map(UserCode::place)
        .toList();
  }

  private static boolean isUsers(StackTraceElement frame) {
    return frame.getModuleName() == null
        && CodeOrigin.of(frame.getClassName()) == CodeOrigin.USER
        && frame.getLineNumber() > 0; // not compiler-generated
  }

  /** Those of the user's frames whose source the user has; all if there are none. */
  public static List<StackTraceElement> withSource(List<StackTraceElement> users) {
    List<StackTraceElement> own =
        users.stream().filter(frame -> jarOf(frame.getClassName()).isEmpty()).toList();
    return own.isEmpty() ? users : own;
  }

  /** File and line of one of the user's frames, with its jar if it was compiled by others. */
  public static String place(StackTraceElement frame) {
    return place(frame.getClassName(), frame.getFileName(), frame.getLineNumber());
  }

  /** The same for the parts of a frame. */
  public static String place(String className, String file, int line) {
    String jar = jarOf(className);
    return file + ":" + line + (jar.isEmpty() ? "" : " of " + jar);
  }

  /**
   * The name of the jar from which the user has a class; empty if the user has its source.
   *
   * @param className a class that is neither the JDK's nor a library of the kit
   */
  // Not with computeIfAbsent, which may lock: most classes are already in the map.
  public static String jarOf(String className) {
    String known = JARS.get(className);
    if (known == null) {
      String file = className.replace('.', '/') + ".class";
      known = jarIn(className, UserCode.class.getClassLoader().getResource(file));
      JARS.put(className, known);
    }
    return known;
  }

  private static String jarIn(String className, @Nullable URL place) {
    if (place == null || !place.getProtocol().equals("jar")) {
      return CompiledRaft.CLASSES.contains(className) ? CompiledRaft.NAME : "";
    }
    String jar = place.getPath().substring(0, place.getPath().indexOf('!'));
    String name = jar.substring(jar.lastIndexOf('/') + 1);
    return name.equals(KIT_JAR) ? "" : name;
  }

  /**
   * The jar of a Raft. Its classes are copied beside those of the solution, so that their place
   * does not tell where they are from.
   */
  private static final class CompiledRaft {

    private static final String JAR = ".jar";
    private static final String CLASS = ".class";
    private static final Path SHIPPED = Path.of("lib", "raft" + JAR);

    static final String NAME;
    static final Set<String> CLASSES;

    static {
      Optional<Path> jar = chosen();
      NAME = jar.map(path -> String.valueOf(path.getFileName())).orElse("");
      CLASSES = jar.map(CompiledRaft::classes).orElse(Set.of());
    }

    /** The jar that RAFT names, or that of a handout whose students write no Raft. */
    private static Optional<Path> chosen() {
      String typed = System.getenv("RAFT");
      if (typed != null) {
        return Optional.of(typed).filter(name -> name.endsWith(JAR)).map(Path::of);
      }
      String solution = Objects.requireNonNullElse(System.getenv("SOLUTION"), "src/main/java");
      boolean hasSource = Files.exists(Path.of(solution, "raft", "Raft.java"));
      return Optional.of(SHIPPED).filter(shipped -> !hasSource && Files.exists(shipped));
    }

    private static Set<String> classes(Path jar) {
      try (ZipFile zip = new ZipFile(jar.toFile())) {
        return zip.stream()
            .map(ZipEntry::getName)
            .filter(name -> name.endsWith(CLASS))
            .map(name -> name.substring(0, name.length() - CLASS.length()).replace('/', '.'))
            .collect(Collectors.toUnmodifiableSet());
      } catch (IOException _) { // it is gone since the solution was compiled
        return Set.of();
      }
    }
  }
}
