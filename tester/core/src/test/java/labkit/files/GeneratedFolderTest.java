package labkit.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GeneratedFolderTest {

  @TempDir private Path folder;

  private Path write(String name, String text) throws IOException {
    return Files.writeString(FileTree.withParents(folder.resolve(name)), text);
  }

  private boolean tryWrite(Path file, String text) throws IOException {
    return GeneratedFolder.open(folder).tryWrite(file, text.getBytes(UTF_8));
  }

  @Test
  void findsEditsCopiesAndLinksButNotDeletions() throws IOException {
    write("a/edited", "one");
    Path kept = write("kept", "two");
    Path deleted = write("deleted", "three");
    GeneratedFolder.open(folder).recordAll();
    Files.delete(deleted);
    write("a/.DS_Store", "");
    assertThat(GeneratedFolder.open(folder).changes()).isEmpty();

    Path edited = write("a/edited", "uno");
    Path copy = write("copy", "two");
    Path link = Files.createSymbolicLink(folder.resolve("link"), kept);
    assertThat(GeneratedFolder.open(folder).changes()).containsExactly(edited, copy, link);
  }

  @Test
  void replacesOnlyItsOwnFiles() throws IOException {
    Path file = folder.resolve("a/script");
    assertThat(tryWrite(file, "first")).isTrue();
    assertThat(tryWrite(file, "second")).isTrue();
    assertThat(file).hasContent("second");

    Files.writeString(file, "mine");
    assertThat(tryWrite(file, "third")).isFalse();
    assertThat(file).hasContent("mine");
  }

  @Test
  void adoptsAnUnrecordedFileOnlyIfItHasTheSameContents() throws IOException {
    assertThat(tryWrite(write("same", "text"), "text")).isTrue();
    assertThat(tryWrite(write("other", "mine"), "text")).isFalse();
  }
}
