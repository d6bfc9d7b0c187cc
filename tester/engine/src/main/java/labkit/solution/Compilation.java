package labkit.solution;

import com.sun.source.util.JavacTask;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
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

  /** Every compilation needs these, so that all JDKs accept the same language and API. */
  public static final List<String> RELEASE_FLAGS =
      Runtime.version().feature() == RELEASE
          ? List.of()
          : List.of("--release", Integer.toString(RELEASE));

  public static final List<String> FLAGS = flags("-g");

  /** Omits local variable names, which would give away a package that students get precompiled. */
  static final List<String> FLAGS_FOR_HANDOUT = flags("-g:source,lines");

  private static List<String> flags(String debugFlag) {
    List<String> flags = new ArrayList<>(RELEASE_FLAGS);
    flags.addAll(List.of(debugFlag, "-parameters", "-proc:none", "-encoding", "UTF-8"));
    return List.copyOf(flags);
  }

  /**
   * Compiles, and prints errors as javac does.
   *
   * @param notes collects notes for the user; if compilation fails, they become the exception's
   *     message
   */
  void compileInto(Path folder, List<String> notes) throws SolutionRejectedException, IOException {
    compileInto(folder, notes, new PrintWriter(System.err, true, System.err.charset()));
  }

  /** The same, but javac's messages go to {@code output}. */
  void compileInto(Path folder, List<String> notes, Writer output)
      throws SolutionRejectedException, IOException {
    if (solution.isEmpty() && tests.isEmpty()) {
      return; // a Raft-only lab with a precompiled Raft
    }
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
      for (Path file : solution) { // first, because the encoding may be the cause of an error
        if (!SourceText.of(file).isValid()) {
          notes.add("note: " + file + SourceText.PROBLEM);
        }
      }
      if (!task.call()) {
        throw new SolutionRejectedException(notes);
      }
      notes.addAll(declarations.notes());
    }
  }

  /** Decodes the file for javac, which rejects a byte order mark and invalid bytes. */
  private static JavaFileObject source(StandardJavaFileManager manager, Path file) {
    String text = SourceText.of(file).text();
    return new ForwardingJavaFileObject<>(manager.getJavaFileObjects(file).iterator().next()) {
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

  /** Compiles without printing; returns the compiler's output if there were errors. */
  public static Optional<String> compileSilently(
      List<Path> files, List<Path> libraries, List<String> options) {
    List<String> arguments = new ArrayList<>(RELEASE_FLAGS);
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
