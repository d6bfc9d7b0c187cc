package labkit.usercode;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import labkit.Resources;
import org.jspecify.annotations.Nullable;

/**
 * Finds the user's own code in stack traces. Frames in precompiled parts of a solution, such as a
 * Raft supplied as a jar, rank below those whose source the user has.
 */
public final class UserCode {

  /** A resource, written beside a solution's classes, with the path of its precompiled Raft. */
  public static final String RAFT_JAR_RESOURCE = "raft-jar.path";

  private static final String KIT_JAR = "kit.jar";

  private static final Map<String, String> JAR_BY_CLASS = new ConcurrentHashMap<>();

  private UserCode() {}

  /**
   * The file and line of the innermost call in the user's code. Under {@code @SimulatedTest}
   * ({@link Standalone} mode), the project's libraries count as user code too, so a call inside one
   * is described as {@code Pool.java:10 of pool.jar via MyTest.java:20}.
   */
  public static Optional<String> innermostLine(StackTraceElement[] frames) {
    Optional<String> lineWithSource = innermostLinePerFile(frames, 1).stream().findFirst();
    if (!Standalone.isOn() || lineWithSource.isEmpty()) {
      return lineWithSource;
    }
    return Arrays.stream(frames)
        .filter(UserCode::isUserFrame)
        .findFirst()
        .map(UserCode::describeLocation)
        .map(line ->
            line.equals(lineWithSource.get()) ? line : line + " via " + lineWithSource.get());
  }

  /**
   * A phrase that places a thread, such as {@code " in Rsm.submit (Rsm.java:135)"}, with at most
   * this many of the solution's frames. A test's own code gets only {@code " at ATest.java:20"}.
   * Empty if none of the user's code is on the stack.
   */
  public static String placeSuffix(StackTraceElement[] frames, int maxFrames) {
    List<StackTraceElement> own = preferFramesWithSource(solutionFrames(frames));
    Optional<String> line = innermostLine(frames);
    return !own.isEmpty() && line.equals(Optional.of(describeLocation(own.getFirst())))
        ? " in " + describeCalls(own, maxFrames)
        : line.map(" at "::concat).orElse("");
  }

  /** The innermost location in each of the user's files, from the top of the stack down. */
  public static List<String> innermostLinePerFile(StackTraceElement[] frames, int limit) {
    List<StackTraceElement> userFrames =
        Arrays.stream(frames).filter(UserCode::isUserFrame).toList();
    Set<String> files = new HashSet<>();
    return preferFramesWithSource(userFrames).stream()
        .filter(frame -> files.add(String.valueOf(frame.getFileName())))
        .limit(limit)
        .map(UserCode::describeLocation)
        .toList();
  }

  /**
   * The frames in a solution, innermost first, without those in the labs' tests and their helpers.
   */
  public static List<StackTraceElement> solutionFrames(StackTraceElement[] frames) {
    return Arrays.stream(frames)
        .filter(frame -> isUserFrame(frame) && isSolution(frame.getClassName(), ""))
        .toList();
  }

  public static boolean isRaftFrame(StackTraceElement frame) {
    return frame.getClassName().startsWith("raft.");
  }

  /** Such as {@code Rsm.submit (Rsm.java:135)}. */
  public static String describeMethod(StackTraceElement frame) {
    return methodName(frame) + " (" + describeLocation(frame) + ")";
  }

  /** Such as {@code Rsm.submit}. A lambda goes by the method that contains it. */
  public static String methodName(StackTraceElement frame) {
    String type =
        frame
            .getClassName()
            .substring(frame.getClassName().lastIndexOf('.') + 1)
            .replaceAll("\\$(?!\\d)", ".");
    return switch (ownName(frame)) {
      case "<init>", "new" -> type + "'s constructor";
      case "<clinit>", "static" -> type + "'s initializer";
      case String method -> type + "." + method;
    };
  }

  private static String ownName(StackTraceElement frame) {
    return frame.getMethodName().replaceFirst("^lambda\\$(.*)\\$\\d+$", "$1");
  }

  /** Such as {@code Raft.commit (Raft.java:90), called from append (line 31)}. */
  public static String describeCalls(List<StackTraceElement> frames, int maxFrames) {
    List<String> all = abbreviated(frames).stream().limit(maxFrames).toList();
    return all.size() < 2
        ? String.join("", all)
        : all.getFirst() + ", called from " + String.join(", ", all.subList(1, all.size()));
  }

  /** Names a class once for consecutive frames, and a line once for a lambda and its caller. */
  private static List<String> abbreviated(List<StackTraceElement> frames) {
    List<String> names = new ArrayList<>();
    for (int i = 0; i < frames.size(); i++) {
      StackTraceElement frame = frames.get(i);
      boolean isSameClass = i > 0 && frames.get(i - 1).getClassName().equals(frame.getClassName());
      if (isSameClass && frames.get(i - 1).getLineNumber() == frame.getLineNumber()) {
        continue;
      }
      boolean isShort = isSameClass && methodName(frame).endsWith("." + ownName(frame));
      names.add(
          isShort
              ? ownName(frame) + " (line " + frame.getLineNumber() + ")"
              : describeMethod(frame));
    }
    return names;
  }

  /** Whether a class is the solution's, rather than a lab test or one of its helpers. */
  public static boolean isSolution(String className, String testClass) {
    String topLevel = className.split("\\$", 2)[0];
    return CodeOrigin.of(className) == CodeOrigin.USER
        && !className.startsWith("labkit.")
        && !topLevel.endsWith("Test")
        && !topLevel.equals(testClass);
  }

  private static boolean isUserFrame(StackTraceElement frame) {
    return frame.getModuleName() == null
        && CodeOrigin.of(frame.getClassName()) == CodeOrigin.USER
        && frame.getLineNumber() > 0; // not compiler-generated
  }

  /** The frames whose source the user has, or all of them if there are none. */
  public static List<StackTraceElement> preferFramesWithSource(List<StackTraceElement> userFrames) {
    List<StackTraceElement> sourceFrames =
        userFrames.stream().filter(frame -> jarOf(frame.getClassName()).isEmpty()).toList();
    return sourceFrames.isEmpty() ? userFrames : sourceFrames;
  }

  /** A frame's file and line, plus its jar if it is precompiled. */
  public static String describeLocation(StackTraceElement frame) {
    return describeLocation(frame.getClassName(), frame.getFileName(), frame.getLineNumber());
  }

  public static String describeLocation(String className, String file, int line) {
    String jar = jarOf(className);
    return file + ":" + line + (jar.isEmpty() ? "" : " of " + jar);
  }

  /**
   * The name of the jar that a class comes from; empty if the user has its source.
   *
   * @param className a class outside the JDK and the kit's libraries
   */
  // Avoids computeIfAbsent, which may take a lock even if the class is already cached.
  public static String jarOf(String className) {
    String known = JAR_BY_CLASS.get(className);
    if (known == null) {
      String file = className.replace('.', '/') + ".class";
      known = findJar(file, UserCode.class.getClassLoader().getResource(file));
      JAR_BY_CLASS.put(className, known);
    }
    return known;
  }

  private static String findJar(String file, @Nullable URL classUrl) {
    if (classUrl == null || !classUrl.getProtocol().equals("jar")) {
      return PrecompiledRaft.IN_USE.files.contains(file) ? PrecompiledRaft.IN_USE.jarName : "";
    }
    String jar = classUrl.getPath().substring(0, classUrl.getPath().indexOf("!/"));
    String name = jar.substring(jar.lastIndexOf('/') + 1);
    return name.equals(KIT_JAR) ? "" : name;
  }

  /**
   * A precompiled Raft. Its classes are extracted next to the solution's, so their location does
   * not reveal the jar.
   */
  private record PrecompiledRaft(String jarName, Set<String> files) {

    static final PrecompiledRaft IN_USE = read();

    private static PrecompiledRaft read() {
      File jar = Resources.text(RAFT_JAR_RESOURCE).map(File::new).orElse(null);
      if (jar != null) {
        try (ZipFile zip = new ZipFile(jar)) {
          return new PrecompiledRaft(
              jar.getName(), zip.stream().map(ZipEntry::getName).collect(Collectors.toSet()));
        } catch (IOException _) {
          // The jar was deleted since the build, so messages won't name it.
        }
      }
      return new PrecompiledRaft("", Set.of());
    }
  }

  /** Whether the innermost of the user's frames belongs to Raft. */
  public static boolean isInRaft(StackTraceElement[] frames) {
    return Arrays.stream(frames)
        .filter(UserCode::isUserFrame)
        .limit(1)
        .anyMatch(UserCode::isRaftFrame);
  }
}
