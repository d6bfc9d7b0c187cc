package labkit.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KindCoverageTest {

  private static final List<String> FOLDERS =
      List.of(
          "tester/explain/src/test/java",
          "tester/explain/src/test/resources/runs",
          "tester/mutation/catalog/mutants");

  private static final Pattern CONSTANT = Pattern.compile("\\b[A-Z_]{4,}\\b");

  @Test
  void everyKindIsNamedByATestOrAMutantsLabel() throws IOException {
    Set<String> named = new HashSet<>();
    for (String folder : FOLDERS) {
      try (Stream<Path> files = Files.walk(Path.of(folder))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          CONSTANT
              .matcher(Files.readString(file))
              .results()
              .map(MatchResult::group)
              .forEach(named::add);
        }
      }
    }

    assertThat(ViolationKind.values())
        .as("kinds that need a synthetic run")
        .filteredOn(kind -> kind != ViolationKind.CUSTOM)
        .filteredOn(kind -> !named.contains(kind.name()))
        .isEmpty();
  }
}
