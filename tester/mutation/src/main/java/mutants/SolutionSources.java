package mutants;

import static labkit.ProjectLayout.CURRENT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import labkit.KitJar;
import labkit.Lab;
import labkit.files.FileTree;
import labkit.solution.Build;
import labkit.solution.Compilation;
import labkit.solution.KitFiles;
import org.apache.commons.io.function.IOFunction;
import org.apache.commons.lang3.Validate;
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
  public static Path compile(Path sourceRoot, Path into) throws IOException {
    List<Path> files =
        FileTree.files(sourceRoot).stream()
            .filter(file -> file.toString().endsWith(".java"))
            .filter(file -> !KitFiles.isContract(sourceRoot.relativize(file)))
            .toList();
    return compileFiles(files, into);
  }

  /** Makes a copy that is compiled and instrumented as by make, and returns its class folder. */
  static Path compile(Map<Path, String> sources, Path copy) {
    return Failable.get(() -> compileFiles(write(sources, sourcesIn(copy)), copy));
  }

  /**
   * Skips other labs' packages and keeps what the suspect lines need, as a student's build does.
   *
   * @param verifier given the class folder, returns the reasons to refuse it
   */
  static Path compileForLab(
      Map<Path, String> sources, Lab lab, Path copy, IOFunction<Path, List<?>> verifier)
      throws IOException {
    FileTree.delete(copy);
    Map<Path, String> needed = new TreeMap<>(sources);
    needed.keySet().removeIf(file -> lab.otherPackages().contains(file.getName(0).toString()));
    List<Path> files = write(needed, sourcesIn(copy));
    Path classes = build(files, copy, verifier);
    Build.writeOrigins(classes, _ -> true, files, Optional.empty(), classes);
    return classes;
  }

  /** Returns the copy's class folder. */
  static Path compileFiles(List<Path> files, Path copy) throws IOException {
    return build(files, copy, _ -> List.of());
  }

  private static Path build(List<Path> files, Path copy, IOFunction<Path, List<?>> verifier)
      throws IOException {
    Path folder = Files.createDirectories(copy.resolve("classes"));
    Optional<Build.Rejection> rejection =
        new Build(folder, List.of(), KitJar.classPath()) {
          @Override
          protected Optional<String> compile(Set<String> omitted) {
            return Compilation.compileSilently(
                files, List.of(), List.of("-nowarn", "-d", folder.toString()));
          }

          @Override
          protected List<String> verify() throws IOException {
            return verifier.apply(folder).stream().map(String::valueOf).toList();
          }
        }.run();
    Validate.validState(rejection.isEmpty(), "cannot build %s: %s", copy, rejection.orElse(null));
    return folder;
  }
}
