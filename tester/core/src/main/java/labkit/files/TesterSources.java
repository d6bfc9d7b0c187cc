package labkit.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Where the sources of kit.jar's modules are in the kit's repository. */
public final class TesterSources {

  private static final Path MODULES = Path.of("tester");

  private TesterSources() {}

  /** Each module's source and resource folders. Empty in a handout or an autograder export. */
  public static List<Path> roots() throws IOException {

    return FileTree.entries(MODULES).stream()
        .filter(module -> !module.endsWith("mutation")) // which is not in kit.jar
        .flatMap(module -> Stream.of("src/main/java", "src/main/resources").map(module::resolve))
        .filter(Files::isDirectory)
        .toList();
  }
}
