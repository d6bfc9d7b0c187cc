package mutants;

import static labkit.ProjectLayout.CURRENT;

import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import labkit.FileTree;
import labkit.solution.KitFiles;

/** Writes the sources of the reference or of a mutant, for tests that need a submission. */
public final class SolutionSources {

  private SolutionSources() {}

  /** Writes the source files of the catalog's mutant with this title. */
  public static void writeMutant(String title, Path sourceRoot) throws IOException {
    Catalog.mutant(title).write(sourceRoot);
  }

  /** Writes the source files of the reference solution. */
  public static void writeReference(Path sourceRoot) throws IOException {
    copy(studentFiles(), sourceRoot);
  }

  /** Writes only these packages of the reference solution. */
  public static void writePackages(Path sourceRoot, String... packages) throws IOException {
    copy(
        studentFiles().stream()
            .filter(file -> Stream.of(packages).anyMatch(file::startsWith))
            .toList(),
        sourceRoot);
  }

  /** Compiles and instruments a solution's own files, into the subfolder {@code classes}. */
  public static void compile(Path sourceRoot, Path into) throws IOException {
    List<Path> files =
        FileTree.files(sourceRoot).stream()
            .filter(file -> file.toString().endsWith(".java"))
            .filter(file -> !KitFiles.isContract(sourceRoot.relativize(file)))
            .toList();
    PatchedSolution.instrument(PatchedSolution.compileFiles(sourceRoot.toString(), files, into));
  }

  private static void copy(List<Path> files, Path sourceRoot) throws IOException {
    for (Path file : files) {
      FileTree.copy(
          CURRENT.mainSources().resolve(file),
          sourceRoot.resolve(file),
          StandardCopyOption.REPLACE_EXISTING);
    }
  }

  /** The files in src/main/java that students write, as opposed to the kit's contracts. */
  public static List<Path> studentFiles() throws IOException {
    return FileTree.files(CURRENT.mainSources()).stream()
        .map(CURRENT.mainSources()::relativize)
        .filter(file -> !KitFiles.isContract(file))
        .toList();
  }
}
