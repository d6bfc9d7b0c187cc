package labkit.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Where the sources of kit.jar's modules are in the kit's repository. */
public final class TesterSources {

  private static final Path MODULES = Path.of("tester");

  /** The modules that students do not get. No other module depends on them. */
  private static final List<String> FOR_INSTRUCTORS = List.of("course", "handout");

  private TesterSources() {}

  /** Each module's source and resource folders. Empty in a handout or an autograder export. */
  public static List<Path> roots() throws IOException {
    return rootsOf(module -> !module.equals("mutation")); // which is not in kit.jar
  }

  /** The source and resource folders of the modules that a handout leaves out. */
  public static List<Path> instructorRoots() throws IOException {
    return rootsOf(FOR_INSTRUCTORS::contains);
  }

  private static List<Path> rootsOf(Predicate<String> isWanted) throws IOException {
    return FileTree.entries(MODULES).stream()
        .filter(module -> isWanted.test(module.getFileName().toString()))
        .flatMap(module -> Stream.of("src/main/java", "src/main/resources").map(module::resolve))
        .filter(Files::isDirectory)
        .toList();
  }
}
