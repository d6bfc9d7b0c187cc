package labkit.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CacheFolderTest {

  @TempDir private Path parent;
  private int fillings;

  private Path filled() throws IOException {
    Path folder = parent.resolve("cache");
    CacheFolder.ensureFilled(
        folder,
        into -> {
          fillings++;
          Files.writeString(FileTree.withParents(into.resolve("a/A.class")), "code");
        });
    return folder;
  }

  @Test
  void reusesAnIntactFolderWhateverItsHiddenFiles() throws IOException {
    Files.writeString(filled().resolve(".DS_Store"), "");
    filled();
    assertThat(fillings).isOne();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a", "a/A.class", ".seal"})
  void refillsAFolderAfterAnyDamage(String name) throws IOException {
    Path damaged = filled().resolve(name);

    FileTree.delete(damaged);
    assertThat(filled().resolve("a/A.class")).hasContent("code");
    FileTree.delete(damaged);
    Files.writeString(damaged, "edoc");
    assertThat(filled().resolve("a/A.class")).hasContent("code");
    FileTree.delete(damaged);
    Files.createDirectory(damaged);
    assertThat(filled().resolve("a/A.class")).hasContent("code");

    assertThat(fillings).isEqualTo(4);
  }

  @Test
  void writesOverWhateverIsInTheWay() throws IOException {
    Path file = Files.writeString(parent.resolve("folder"), "").resolve("file");
    assertThat(CacheFolder.read(file)).isEmpty();
    CacheFolder.write(file, "one");
    assertThat(CacheFolder.read(file)).contains("one");

    CacheFolder.write(parent.resolve("folder"), "two");
    assertThat(CacheFolder.read(parent.resolve("folder"))).contains("two");
  }

  @Test
  void keepsOnlyTheMostRecentlyUsedEntries() throws IOException {
    for (int hours = 1; hours <= 4; hours++) {
      Files.setLastModifiedTime(
          Files.createDirectory(parent.resolve("entry-" + hours)),
          FileTime.from(Instant.now().minus(Duration.ofHours(hours))));
    }
    Files.setLastModifiedTime(Files.createFile(parent.resolve("other")), FileTime.fromMillis(0));
    CacheFolder.markUsed(parent.resolve("entry-4"));

    CacheFolder.trim(parent, "entry-*", Duration.ofDays(1), 2);
    assertThat(parent.toFile().list()).containsOnly("entry-1", "entry-4", "other");
    CacheFolder.trim(parent, "entry-*", Duration.ofMinutes(30), 2);
    assertThat(parent.toFile().list()).containsOnly("entry-4", "other");
  }
}
