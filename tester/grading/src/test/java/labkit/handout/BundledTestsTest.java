package labkit.handout;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import labkit.GoldenFile;
import labkit.ProjectLayout;
import labkit.solution.PrivateTests;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@link PrivateTests} tells an instructor's tests from the kit's by a generated list. */
@Tag("golden")
class BundledTestsTest {

  @Test
  void theListHasEveryTestOfTheKit() throws IOException {
    GoldenFile.assertMatches(
        Path.of("tester/engine/src/main/resources/labkit/solution/bundled-tests.txt"),
        SourceFiles.javaIn(ProjectLayout.CURRENT.testSources()).stream()
            .map(Path::toString)
            .collect(Collectors.joining("\n")));
  }
}
