package mutants;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import labkit.FileTree;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An instructor's mutants are found in every folder that a release has documented. */
class CatalogFoldersTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "src/test/java/mistakes",
        "tester/it/src/test/resources/mistakes",
        "tester/it/src/test/resources/mutants",
        "tester/mutation/catalog/mutants"
      })
  void findsMutants(String folder, @TempDir Path project) throws IOException {
    Path file = FileTree.withParents(project.resolve(folder).resolve("mine.txt"));
    Files.writeString(file, "[mine]\r\n    a bug\r\ntest: raft1 TestReElection3A\r\n", UTF_16);
    Files.writeString(file.resolveSibling("._mine.txt"), "Mac OS X");

    assertThat(Catalog.mutantsIn(project)).map(PatchedSolution::title).containsExactly("mine");
  }
}
