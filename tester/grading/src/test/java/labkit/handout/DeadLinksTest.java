package labkit.handout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeadLinksTest {

  @TempDir private Path folder;

  @Test
  void reportsALinkToAPageOutsideTheHandout() throws IOException {
    Files.createDirectory(folder.resolve("docs"));
    Files.writeString(folder.resolve("docs/our rules.md"), "[up](../README.md#labs)");
    Files.writeString(
        folder.resolve("README.md"),
        "[a](https://example.edu/a.md) [b](#labs) [c](docs/our%20rules.md) [d](docs/dates.md#lab-3)");

    assertThat(LabPages.deadLinks(folder))
        .singleElement()
        .asString()
        .startsWith("note: README.md ")
        .contains("docs/dates.md");
  }
}
