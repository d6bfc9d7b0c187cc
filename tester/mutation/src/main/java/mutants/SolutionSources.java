package mutants;

import static labkit.ProjectLayout.CURRENT;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import labkit.KitJar;
import labkit.Lab;
import labkit.files.FileTree;
import labkit.solution.KitFiles;
import labkit.solution.TaskInstrumenter;
import labkit.usercode.ClassList;
import labkit.usercode.SolutionSource;
import org.apache.commons.lang3.function.Failable;

/** Writes and compiles sources. A solution's copy is a folder with src and classes in it. */
public final class SolutionSources {

  private SolutionSources() {}

  /** Writes the source files of the catalog's mutant with this title. */
  public static void writeMutant(String title, Path sourceRoot) throws IOException {
    Catalog.mutant(title).write(sourceRoot);
  }

  /** Writes the source files of the reference solution. */
  public static void writeReference(Path sourceRoot) throws IOException {
    copyReference(sourceRoot, _ -> true);
  }

  /** Writes only these packages of the reference solution. */
  public static void writePackages(Path sourceRoot, String... packages) throws IOException {
    copyReference(sourceRoot, file -> Stream.of(packages).anyMatch(file::startsWith));
  }

  private static void copyReference(Path sourceRoot, Predicate<Path> isWanted) throws IOException {
    for (Path file : studentFiles().stream().filter(isWanted).toList()) {
      FileTree.copy(
          CURRENT.mainSources().resolve(file),
          sourceRoot.resolve(file),
          StandardCopyOption.REPLACE_EXISTING);
    }
  }

  /** The files in src/main/java that students write, as opposed to the kit's contracts. */
  public static List<Path> studentFiles() {
    return BaseSolution.REFERENCE.files();
  }

  /** Writes texts by their paths below the source root, and returns the files. */
  static List<Path> write(Map<Path, String> sources, Path sourceRoot) throws IOException {
    List<Path> files = new ArrayList<>();
    for (Map.Entry<Path, String> source : sources.entrySet()) {
      Path file = FileTree.withParents(sourceRoot.resolve(source.getKey()));
      files.add(Files.writeString(file, source.getValue()));
    }
    return files;
  }

  static Path sourcesIn(Path copy) {
    return copy.resolve("src");
  }

  /** Compiles and instruments a solution's own files, into the subfolder {@code classes}. */
  public static void compile(Path sourceRoot, Path into) throws IOException {
    List<Path> files =
        FileTree.files(sourceRoot).stream()
            .filter(file -> file.toString().endsWith(".java"))
            .filter(file -> !KitFiles.isContract(sourceRoot.relativize(file)))
            .toList();
    instrument(compileFiles(files, into));
  }

  /** Makes a copy that is compiled and instrumented as by make, and returns its class folder. */
  static Path compile(Map<Path, String> sources, Path copy) {
    return Failable.get(() -> instrument(compileFiles(write(sources, sourcesIn(copy)), copy)));
  }

  /**
   * Skips other labs' packages and keeps what the suspect lines need, as a student's build does.
   * Returns the class folder, which is not yet instrumented.
   */
  static Path compileForLab(Map<Path, String> sources, Lab lab, Path copy) throws IOException {
    FileTree.delete(copy);
    Set<String> unused = lab.otherPackages();
    Map<Path, String> needed = new TreeMap<>(sources);
    needed.keySet().removeIf(file -> unused.contains(file.getName(0).toString()));
    List<Path> files = write(needed, sourcesIn(copy));
    Path classes = compileFiles(files, copy);
    ClassList.SOLUTION.write(classes, ClassList.namesIn(classes));
    SolutionSource.copy(files, classes);
    return classes;
  }

  /** Returns the copy's class folder. */
  static Path compileFiles(List<Path> sourceFiles, Path copy) throws IOException {
    Path classes = Files.createDirectories(copy.resolve("classes"));
    StringWriter messages = new StringWriter();
    List<String> options =
        List.of("-g", "-parameters", "-proc:none", "-nowarn", "-d", classes.toString());
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
      var sources = files.getJavaFileObjectsFromPaths(sourceFiles);
      if (!compiler.getTask(messages, files, null, options, null, sources).call()) {
        throw new IllegalStateException(copy + " does not compile:\n" + messages);
      }
    }
    return classes;
  }

  /** Instruments a class folder in place, and returns it. */
  static Path instrument(Path classes) throws IOException {
    TaskInstrumenter.instrumentFolder(classes, KitJar.classPath());
    return classes;
  }
}
