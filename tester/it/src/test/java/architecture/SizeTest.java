package architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.TesterSources;
import org.junit.jupiter.api.Test;

/** Limits the size of a package, so that one that outgrows a single idea gets split. */
class SizeTest {

  private static final long MAX_LINES = 4_500;

  @Test
  void noTesterPackageExceedsTheLineLimit() throws IOException {
    Map<String, Long> lines = new TreeMap<>();
    for (Path root : TesterSources.roots()) {
      linesByPackage(root).forEach((name, count) -> lines.merge(name, count, Long::sum));
    }
    assertThat(lines).containsKeys("labkit/cluster", "labkit/checker");
    assertThat(lines)
        .allSatisfy((name, found) -> assertThat(found).as(name).isLessThanOrEqualTo(MAX_LINES));
  }

  /** Counts the lines of Java in each package, excluding its subpackages. */
  private static Map<String, Long> linesByPackage(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      return files
          .filter(file -> file.toString().endsWith(".java"))
          .collect(
              Collectors.groupingBy(
                  file -> root.relativize(file.getParent()).toString(),
                  TreeMap::new,
                  Collectors.summingLong(SizeTest::countLines)));
    }
  }

  private static long countLines(Path file) {
    try (Stream<String> lines = Files.lines(file)) {
      return lines.count();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
