package labkit.handout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;
import labkit.files.FileTree;
import labkit.handout.git.KitCheckout;
import labkit.packaging.Archive;

/** Lists the files that a handout is made from. */
final class SourceFiles {

  /** Files that editors, merges and compilers leave behind. They could leak a solution. */
  private static final Pattern LEFTOVER =
      Pattern.compile(".*(~|\\.(bak|class|orig|rej|sw[a-p]))|#.*#|\\.[#_].*|\\.DS_Store|\\.git");

  /** The kit's files that can shape a handout. */
  private static final Pattern INPUT =
      Pattern.compile(
          "LICENSE|lab|mvnw|pom\\.xml|(\\.mvn|build|scripts|docs(?!/instructors/|/contributors/)"
              + "|src/(handout|main|skeleton|test/java)|tester/(?!mutation)\\w+/src/main)/.*");

  private static final List<String> INPUT_ROOTS =
      List.of(
          "LICENSE", "lab", "mvnw", "pom.xml", ".mvn", "build", "scripts", "docs", "src", "tester");

  private SourceFiles() {}

  /** The files below a folder, if it exists, except leftovers and nested .git folders. */
  static List<Path> in(Path folder) throws IOException {
    return Files.notExists(folder)
        ? List.of()
        : FileTree.files(folder).stream()
            .filter(file -> !isLeftover(folder.relativize(file)))
            .toList();
  }

  static List<Path> markdownIn(Path folder) throws IOException {
    return in(folder).stream().filter(file -> file.toString().endsWith(".md")).toList();
  }

  /** The Java files below a source root, relative to it, except package-info.java. */
  static List<Path> javaIn(Path root) throws IOException {
    return in(root).stream()
        .filter(file -> file.toString().endsWith(".java") && !file.endsWith("package-info.java"))
        .map(root::relativize)
        .toList();
  }

  static KitCheckout ofKit(Path root) throws IOException {
    List<String> files = new ArrayList<>();
    for (String name : INPUT_ROOTS) {
      in(root.resolve(name)).forEach(file -> files.add(Archive.entryName(root, file)));
    }
    files.removeIf(file -> !isInput(file));
    return new KitCheckout(root, files, SourceFiles::isInput);
  }

  private static boolean isInput(String file) {
    return INPUT.matcher(file).matches() && !isLeftover(Path.of(file));
  }

  private static boolean isLeftover(Path path) {
    return StreamSupport.stream(path.spliterator(), false)
        .anyMatch(name -> LEFTOVER.matcher(name.toString()).matches());
  }
}
