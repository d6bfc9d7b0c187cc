package labkit.solution;

import com.sun.source.util.JavacTask;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.tools.ForwardingJavaFileObject;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import labkit.Lab;
import labkit.SourceText;

/**
 * Runs the compiler in this process, with the kit first on its class path. The compiler finds
 * further files of the tests by itself.
 *
 * @param solution files whose declarations are checked
 * @param libraries jars and folders besides the kit
 */
public record Compilation(
    Collection<Path> solution, List<Path> tests, List<Path> libraries, List<String> flags) {

  /** The Java release that the kit was compiled for; a newer compiler is as strict as its own. */
  private static final int RELEASE = classFileVersion() - 44;

  /** The flags for everything that a run needs. */
  static final List<String> FLAGS = flags("-g");

  /** The flags for packages that students get compiled: without the names of local variables. */
  static final List<String> WITHOUT_NAMES = flags("-g:source,lines");

  private static List<String> flags(String debug) {
    List<String> flags = new ArrayList<>();
    if (Runtime.version().feature() != RELEASE) {
      flags.addAll(List.of("--release", Integer.toString(RELEASE)));
    }
    flags.addAll(List.of(debug, "-parameters", "-proc:none", "-encoding", "UTF-8"));
    return List.copyOf(flags);
  }

  private static int classFileVersion() {
    try (InputStream file = Compilation.class.getResourceAsStream("Compilation.class")) {
      return ByteBuffer.wrap(file.readNBytes(8)).getShort(6);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Compiles, and prints errors as javac does.
   *
   * @param notes gets more lines; if there were errors, they are the exception's message
   */
  void into(Path folder, List<String> notes) throws SolutionRejectedException, IOException {
    if (solution.isEmpty() && tests.isEmpty()) {
      return; // a lab of Raft alone, with a compiled Raft
    }
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, null)) {
      List<JavaFileObject> files =
          Stream.concat(solution.stream(), tests.stream())
              .map(file -> source(manager, file))
              .toList();
      JavacTask task =
          (JavacTask) compiler.getTask(null, manager, null, options(folder), null, files);
      DeclarationCheck declarations = new DeclarationCheck(solution, task);
      task.addTaskListener(declarations);
      if (!task.call()) {
        throw new SolutionRejectedException(notes);
      }
      solution.stream()
          .filter(file -> !SourceText.of(file).isUtf())
          .map(
              ("note: %s is not encoded in UTF-8, so characters such as ä may be misread;"
                      + " save it as UTF-8")
                  ::formatted)
          .forEach(notes::add);
      notes.addAll(declarations.notes());
    }
  }

  /** A file for the compiler, which by itself reads only UTF-8 without a byte-order mark. */
  private static JavaFileObject source(StandardJavaFileManager manager, Path file) {
    JavaFileObject source = manager.getJavaFileObjects(file).iterator().next();
    SourceText read = SourceText.of(file);
    return read.isPlain()
        ? source
        : new ForwardingJavaFileObject<>(source) {
          @Override
          public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return read.text();
          }
        };
  }

  private List<String> options(Path folder) {
    List<Path> classes = Stream.concat(Stream.of(folder), libraries.stream()).toList();
    List<String> options = new ArrayList<>(flags);
    // A solution of an earlier release may use what is deprecated now, which needs no note.
    options.add("-XDsuppressNotes");
    options.addAll(List.of("-d", folder.toString(), "-cp", classPath(classes)));
    options.addAll(List.of("-sourcepath", Lab.TESTS.toString()));
    return options;
  }

  /** Compiles files of the kit, and prints nothing. Returns the errors; empty if there are none. */
  public static Optional<String> errorsIn(
      List<Path> files, List<Path> libraries, List<String> options) {
    List<String> arguments = new ArrayList<>(options);
    arguments.addAll(List.of("-cp", classPath(libraries)));
    files.forEach(file -> arguments.add(file.toString()));
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, output, output, arguments.toArray(String[]::new));
    return status == 0 ? Optional.empty() : Optional.of(output.toString(StandardCharsets.UTF_8));
  }

  /** The class path of this JVM, and then these jars and folders. */
  public static String classPath(List<Path> more) {
    List<String> entries = new ArrayList<>(List.of(System.getProperty("java.class.path")));
    more.forEach(entry -> entries.add(entry.toString()));
    return String.join(File.pathSeparator, entries);
  }
}
