package labkit.grader.submissions;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import labkit.FileTree;
import labkit.KitJar;
import labkit.grader.submissions.SandboxedProgram.End;

/**
 * Compiles the files of a submission in a sandbox. The class path has only the kit and JSpecify's
 * annotations. There are no tests and no annotation processors, and javac finds no other sources.
 * File names are passed in an argument file, not on the command line.
 */
public final class SandboxedCompiler {

  /** Options for code of the kit and of submissions. */
  static final List<String> OPTIONS =
      List.of("-g", "-parameters", "-proc:none", "-implicit:none", "-nowarn", "-encoding", "UTF-8");

  private static final String ANNOTATIONS = "jspecify";
  private static final int MOST_CLASSES = 5_000;
  private static final long MOST_BYTES = 32L << 20;

  private final Sandbox sandbox;
  private final Duration limit;

  /** Creates a compiler with a limit of one minute. */
  public SandboxedCompiler(Sandbox sandbox) {
    this(sandbox, SandboxedProgram.USUAL_LIMIT);
  }

  SandboxedCompiler(Sandbox sandbox, Duration limit) {
    this.sandbox = sandbox;
    this.limit = limit;
  }

  /**
   * Compiles all Java files in a folder, and replaces the classes if they compile. Returns the
   * compiler's errors, or a sentence about another problem; empty if there is none.
   */
  public Optional<String> compile(Path sources, Path classes) throws IOException {
    return compile(sources, classes, Set.of());
  }

  /** The same without the files in and below some packages. */
  Optional<String> compile(Path sources, Path classes, Set<String> leftOut) throws IOException {
    try (var javac = new SandboxedProgram(sandbox, sandbox.newFolder(), limit)) {
      Path copies = javac.folder().resolve("src");
      Path written = Files.createDirectory(javac.folder().resolve("classes"));
      ReadableFiles.copy(sources, copies);
      Files.setPosixFilePermissions(written, PosixFilePermissions.fromString("rwxrwxrwx"));
      End end =
          javac.run(arguments(javac.folder(), listed(copies, leftOut), written), List.of(), copies);
      return switch (end.status()) {
        case 0 -> copyClasses(written, classes);
        case 1 -> Optional.of(end.output());
        case End.STOPPED -> Optional.of("the compiler " + end.output());
        default ->
            Optional.of(
                "the compiler crashed with exit status %d: %s"
                    .formatted(end.status(), firstLine(end.output())));
      };
    }
  }

  private static String firstLine(String text) {
    return text.lines().filter(line -> !line.isBlank()).findFirst().orElse("no output");
  }

  private static List<String> arguments(Path folder, List<String> sources, Path classes)
      throws IOException {
    Path noSources = folder.resolve("nothing");
    ReadableFiles.createFolder(noSources);
    Path files = folder.resolve("files.args");
    Files.write(files, sources);
    Files.setPosixFilePermissions(files, PosixFilePermissions.fromString("r--r--r--"));
    List<String> arguments = new ArrayList<>(List.of("com.sun.tools.javac.Main"));
    arguments.addAll(OPTIONS);
    arguments.addAll(List.of("-cp", classPath(), "-sourcepath", noSources.toString()));
    arguments.addAll(List.of("-d", classes.toString(), "@" + files));
    return arguments;
  }

  /** The Java files in a folder, quoted for an argument file. */
  private static List<String> listed(Path folder, Set<String> leftOut) throws IOException {
    return FileTree.files(folder).stream()
        .map(file -> FileNames.below(folder, file))
        .filter(path -> path.endsWith(".java") && !leftOut.contains(path.replaceFirst("/.*", "")))
        .map(path -> (folder + "/" + path).replace("\\", "\\\\").replace("\"", "\\\""))
        .map(file -> "\"" + file + "\"")
        .sorted()
        .toList();
  }

  /** The kit comes first, so that nothing can replace its classes. */
  private static String classPath() {
    return KitJar.classPath().stream()
        .filter(jar -> jar.getFileName().toString().startsWith(ANNOTATIONS))
        .map(jar -> File.pathSeparator + jar.toAbsolutePath().normalize())
        .collect(Collectors.joining("", Sandbox.KIT_JAR, ""));
  }

  /**
   * Copies the classes that javac has written. Returns a sentence if they are too many or too
   * large.
   */
  private static Optional<String> copyClasses(Path from, Path to) throws IOException {
    List<Path> files = FileTree.files(from, LinkOption.NOFOLLOW_LINKS);
    if (files.size() > MOST_CLASSES) {
      return Optional.of("the code compiles to more than %,d classes".formatted(MOST_CLASSES));
    }
    if (SandboxedProgram.bytesIn(from) > MOST_BYTES) {
      return Optional.of("the compiled classes take more than %d MB".formatted(MOST_BYTES >> 20));
    }
    FileTree.delete(to);
    Files.createDirectories(to);
    for (Path file : files) {
      Files.copy(file, FileTree.withParents(to.resolve(from.relativize(file))));
    }
    return Optional.empty();
  }
}
