package labkit.solution;

import com.sun.source.util.JavacTask;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.lang.classfile.ClassFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ForwardingJavaFileObject;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import labkit.KitJar;
import labkit.ProjectLayout;
import labkit.Resources;
import labkit.files.SourceText;

/**
 * Runs javac in this process, with the kit first on the class path. Javac finds the tests' helper
 * classes on the source path.
 *
 * @param solution the solution's files, whose declarations {@link DeclarationCheck} also checks
 * @param libraries jars and class folders to add to the class path
 */
public record Compilation(
    ProjectLayout project,
    Collection<Path> solution,
    List<Path> tests,
    List<Path> libraries,
    List<String> flags) {

  /** The Java release that the kit was built for, which is its class file version minus 44. */
  private static final int RELEASE =
      ClassFile.of()
              .parse(Resources.bytes("labkit/solution/Compilation.class").orElseThrow())
              .majorVersion()
          - 44;

  public static final List<String> FLAGS = flags("-g");

  /** Omits local variable names, which would give away a package that students get precompiled. */
  static final List<String> FLAGS_FOR_HANDOUT = flags("-g:source,lines");

  private static List<String> flags(String debugFlag) {
    List<String> flags = new ArrayList<>();
    if (Runtime.version().feature() != RELEASE) { // all JDKs must accept the same language and API
      flags.addAll(List.of("--release", Integer.toString(RELEASE)));
    }
    flags.addAll(List.of(debugFlag, "-parameters", "-proc:none", "-encoding", "UTF-8"));
    return List.copyOf(flags);
  }

  /**
   * Returns javac's errors, if any. Otherwise adds its warnings and the kit's remarks to the notes.
   */
  Optional<String> compileInto(Path folder, List<String> notes) throws IOException {
    if (solution.isEmpty() && tests.isEmpty()) {
      return Optional.empty(); // a Raft-only lab with a precompiled Raft
    }
    StringWriter output = new StringWriter();
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, null)) {
      List<JavaFileObject> files =
          Stream.concat(solution.stream(), tests.stream())
              .map(file -> source(manager, file))
              .toList();
      JavacTask task =
          (JavacTask) compiler.getTask(output, manager, null, options(folder), null, files);
      DeclarationCheck declarations = new DeclarationCheck(solution, task);
      task.addTaskListener(declarations);
      List<String> undecodable =
          solution.stream()
              .filter(file -> !SourceText.of(file).isValid())
              .map(file -> "note: " + file + SourceText.PROBLEM)
              .toList();
      if (!task.call()) { // the encoding may be the cause
        return Optional.of((output + String.join("\n", undecodable)).stripTrailing());
      }
      notes.addAll(undecodable);
      notes.addAll(declarations.notes());
      notes.addAll(output.toString().lines().toList());
      return Optional.empty();
    }
  }

  /** The same, but prints the notes. */
  void compileOrThrow(Path folder) throws SolutionRejectedException, IOException {
    List<String> notes = new ArrayList<>();
    Optional<String> errors = compileInto(folder, notes);
    if (errors.isPresent()) {
      throw new SolutionRejectedException(List.of(errors.get()));
    }
    notes.forEach(System.err::println);
  }

  /** Decodes the file for javac, which rejects a byte order mark and invalid bytes. */
  private static JavaFileObject source(StandardJavaFileManager manager, Path file) {
    String text = SourceText.of(file).text();
    JavaFileObject onDisk = manager.getJavaFileObjects(file).iterator().next();
    return new ForwardingJavaFileObject<>(onDisk) {
      @Override
      public CharSequence getCharContent(boolean ignoreEncodingErrors) {
        return text;
      }
    };
  }

  private List<String> options(Path folder) {
    List<Path> classes = Stream.concat(Stream.of(folder), libraries.stream()).toList();
    List<String> options = new ArrayList<>(flags);
    // Notes about unchecked or deprecated calls would only distract from the tests' output.
    options.add("-XDsuppressNotes");
    options.addAll(List.of("-d", folder.toString(), "-cp", classPath(classes)));
    options.addAll(List.of("-sourcepath", classPath(project.testSourceRoots())));
    return options;
  }

  /**
   * Compiles with {@link #FLAGS} and more options, and returns the compiler's output if there were
   * errors.
   */
  public static Optional<String> compileSilently(
      List<Path> files, List<Path> libraries, List<String> options) {
    List<String> arguments = new ArrayList<>(FLAGS);
    arguments.addAll(options);
    arguments.addAll(List.of("-cp", classPath(libraries)));
    files.forEach(file -> arguments.add(file.toString()));
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, output, output, arguments.toArray(String[]::new));
    return status == 0 ? Optional.empty() : Optional.of(output.toString(StandardCharsets.UTF_8));
  }

  /** The kit's class path, in the order that the JVM caches need, and then the extra entries. */
  public static String classPath(List<Path> extraEntries) {
    return Stream.concat(KitJar.classPath().stream(), extraEntries.stream())
        .map(Path::toString)
        .collect(Collectors.joining(File.pathSeparator));
  }
}
