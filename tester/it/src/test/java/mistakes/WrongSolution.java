package mistakes;

import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import labkit.FileTree;
import labkit.Lab;
import labkit.solution.KitFiles;

/** Writes submissions for tests of other packages: right and wrong ones. */
public final class WrongSolution {

  private WrongSolution() {}

  /**
   * Writes the source files of a solution with a mistake.
   *
   * @param title the mistake's
   * @param sourceRoot gets the packages
   */
  public static void write(String title, Path sourceRoot) throws IOException {
    Catalogue.mistake(title).write(sourceRoot);
  }

  /** Writes the source files of the reference solution. */
  public static void writeReference(Path sourceRoot) throws IOException {
    for (Path file : studentsFiles()) {
      FileTree.copy(
          Lab.MAIN.resolve(file), sourceRoot.resolve(file), StandardCopyOption.REPLACE_EXISTING);
    }
  }

  /** The files of src/main/java that the kit does not bring. */
  public static List<Path> studentsFiles() throws IOException {
    return FileTree.files(Lab.MAIN).stream()
        .map(Lab.MAIN::relativize)
        .filter(file -> !KitFiles.isContract(file))
        .toList();
  }
}
