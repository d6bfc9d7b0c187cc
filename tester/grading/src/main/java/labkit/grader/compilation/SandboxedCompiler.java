package labkit.grader.compilation;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.KitJar;
import labkit.files.FileTree;
import labkit.grader.grades.InvalidatesStoredRunsIfChanged;
import labkit.grader.submissions.FileNames;
import labkit.packaging.Archive;
import labkit.sandbox.InconclusiveException;
import labkit.sandbox.ReadableFiles;
import labkit.sandbox.Sandbox;
import labkit.sandbox.SandboxedProgram;
import labkit.sandbox.SandboxedProgram.Result;
import labkit.solution.Compilation;
import labkit.solution.CompilerErrors;

/**
 * Compiles a submission in a sandbox, with only the kit and JSpecify on the class path. Javac sees
 * no tests, annotation processors or other sources. File names go in an argument file rather than
 * on the command line.
 */
@InvalidatesStoredRunsIfChanged
public final class SandboxedCompiler {

  private static final String ANNOTATIONS_JAR_PREFIX = "jspecify";

  /**
   * Javac reports a full disk as a compile error. Only a long name, or a class that exceeds the
   * sandbox's limit on files, is the submission's fault.
   */
  private static final Pattern WRITE_ERROR =
      Pattern.compile(
          "(?m)^\\S.*: error: error while writing \\S+: (?!.*(?:name too long|File too large))(.+)$");

  private static final int MAX_CLASSES = 5_000;
  private static final long MAX_BYTES = 32L << 20;

  private final Sandbox sandbox;
  private final Duration cpuLimit;
  private boolean wasCutShort;
  private List<String> warnings = List.of();

  public SandboxedCompiler(Sandbox sandbox) {
    this(sandbox, SandboxedProgram.DEFAULT_CPU_LIMIT);
  }

  SandboxedCompiler(Sandbox sandbox, Duration cpuLimit) {
    this.sandbox = sandbox;
    this.cpuLimit = cpuLimit;
  }

  /**
   * Compiles the Java files in a folder, and on success replaces the contents of the classes
   * folder. Returns the compiler's errors or another failure message; empty on success.
   *
   * @param givenJars their classes are added to the compiled ones
   */
  public Optional<String> compile(
      Path sources, Path classes, Set<String> excludedPackages, List<Path> givenJars)
      throws IOException {
    try (var javac = new SandboxedProgram(sandbox, sandbox.newFolder(), cpuLimit)) {
      Path sourceCopy = javac.folder().resolve("src");
      Path output = Files.createDirectory(javac.folder().resolve("classes"));
      ReadableFiles.copy(sources, sourceCopy);
      ReadableFiles.setPermissions(output, "rwxrwxrwx");
      for (Path jar : givenJars) {
        Archive.extract(jar, output);
      }
      Result result =
          javac.run(
              arguments(javac.folder(), quotedSources(sourceCopy, excludedPackages), output),
              /* readOnly= */ List.of(),
              /* strippedPath= */ sourceCopy); // removed from paths in error messages
      Matcher unwritten = WRITE_ERROR.matcher(result.output());
      if (result.status() != 0 && unwritten.find()) {
        throw new InconclusiveException(
            "compiling the submission",
            "javac could not write its classes to the disk: " + unwritten.group(1));
      }
      wasCutShort |= result.status() != 0 && result.status() != 1;
      warnings = result.status() == 0 ? CompilerErrors.warningsIn(result.output()) : warnings;
      return switch (result.status()) {
        case 0 -> copyClasses(output, classes);
        case 1 -> Optional.of(result.output());
        case Result.LIMIT_EXCEEDED -> Optional.of("the compiler " + result.output());
        default ->
            Optional.of(
                "the compiler crashed with exit status %d: %s"
                    .formatted(result.status(), firstLine(result.output())));
      };
    }
  }

  /** Those of the last compilation that succeeded. */
  List<String> warnings() {
    return warnings;
  }

  /** Whether javac has ever crashed or reached a limit, which may be the machine's doing. */
  boolean wasCutShort() {
    return wasCutShort;
  }

  private static String firstLine(String text) {
    return text.lines().filter(line -> !line.isBlank()).findFirst().orElse("no output");
  }

  private static List<String> arguments(Path folder, List<String> sources, Path classes)
      throws IOException {
    Path emptySourcePath = folder.resolve("nothing");
    ReadableFiles.createFolder(emptySourcePath);
    Path files = folder.resolve("files.args");
    Files.write(files, sources);
    ReadableFiles.setPermissions(files, "r--r--r--");
    List<String> arguments = new ArrayList<>(List.of("com.sun.tools.javac.Main"));
    arguments.addAll(Compilation.FLAGS);
    arguments.addAll(List.of("-implicit:none", "-Xmaxwarns", "5"));
    arguments.addAll(
        List.of(
            "-cp",
            classPath() + File.pathSeparator + classes,
            "-sourcepath",
            emptySourcePath.toString()));
    arguments.addAll(List.of("-d", classes.toString(), "@" + files));
    return arguments;
  }

  /** The Java files outside the excluded top-level packages, quoted for an argument file. */
  private static List<String> quotedSources(Path folder, Set<String> excludedPackages)
      throws IOException {
    return FileTree.files(folder).stream()
        .map(file -> FileNames.relativePath(folder, file))
        .filter(path ->
            path.endsWith(".java") && !excludedPackages.contains(path.replaceFirst("/.*", "")))
        .map(path -> (folder + "/" + path).replace("\\", "\\\\").replace("\"", "\\\""))
        .map(file -> "\"" + file + "\"")
        .sorted()
        .toList();
  }

  /** The kit comes first, so that nothing can replace its classes. */
  private static String classPath() {
    return KitJar.classPath().stream()
        .filter(jar -> jar.getFileName().toString().startsWith(ANNOTATIONS_JAR_PREFIX))
        .map(jar -> File.pathSeparator + jar.toAbsolutePath().normalize())
        .collect(Collectors.joining("", Sandbox.KIT_JAR, ""));
  }

  /** Copies javac's output, or returns an error if it is too large. */
  private static Optional<String> copyClasses(Path from, Path to) throws IOException {
    List<Path> files = FileTree.files(from, LinkOption.NOFOLLOW_LINKS);
    if (files.size() > MAX_CLASSES) {
      return Optional.of("the code compiles to more than %,d classes".formatted(MAX_CLASSES));
    }
    if (SandboxedProgram.bytesIn(from) > MAX_BYTES) {
      return Optional.of("the compiled classes take more than %d MB".formatted(MAX_BYTES >> 20));
    }
    FileTree.delete(to);
    Files.createDirectories(to);
    for (Path file : files) {
      Files.copy(file, FileTree.withParents(to.resolve(from.relativize(file))));
    }
    return Optional.empty();
  }
}
