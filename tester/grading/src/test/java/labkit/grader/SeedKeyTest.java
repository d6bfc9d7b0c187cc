package labkit.grader;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeedKeyTest {

  @TempDir Path folder;

  @Test
  void createsTheKeyOnceWithOwnerOnlyPermissions() throws IOException {
    Path file = folder.resolve("keys").resolve("key");
    SeedKey made = SeedKey.readOrCreate(file);

    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    SeedKey read = SeedKey.readOrCreate(file);
    assertThat(read.hash()).isEqualTo(made.hash());
    assertThat(read.seed("plan", "TestX", 1)).isEqualTo(made.seed("plan", "TestX", 1));
    assertThat(Files.readString(file)).doesNotContain(made.hash());
    assertThat(file.getParent()).isDirectoryContaining(file::equals);
    assertThat(requireNonNull(file.getParent()).toFile().list())
        .containsOnly("key", GitIgnore.NAME);
  }

  @Test
  void createsTheKeyOnAFileSystemWithoutHardLinks() throws IOException {
    try (FileSystem zip =
        FileSystems.newFileSystem(folder.resolve("a.zip"), Map.of("create", true))) {
      Path file = zip.getPath("/keys/key");
      assertThat(SeedKey.readOrCreate(file).hash()).isEqualTo(SeedKey.readOrCreate(file).hash());
    }
  }

  @Test
  void seedsDependOnKeyPlanTestAndIndex() throws IOException {
    Set<Long> seeds = new HashSet<>();
    for (String name : new String[] {"one", "two"}) {
      SeedKey key = SeedKey.readOrCreate(folder.resolve(name));
      for (String plan : new String[] {"lab3", "lab4"}) {
        for (String test : new String[] {"TestX", "TestY"}) {
          for (int k = 1; k <= 200; k++) {
            seeds.add(key.seed(plan, test, k));
          }
        }
      }
    }

    assertThat(seeds).hasSize(2 * 2 * 2 * 200);
    // Larger than what students try, and small enough for make and JSON.
    assertThat(seeds).allSatisfy(seed -> assertThat(seed).isBetween(1L << 40, (1L << 53)));
  }

  @Test
  void aKnownKeyGivesKnownSeeds() throws IOException {
    Path file = folder.resolve("key");
    Files.writeString(file, "00".repeat(32) + "\n");

    assertThat(SeedKey.readOrCreate(file).seed("lab4", "TestBasic4A", 1)).isEqualTo(expectedSeed());
  }

  // The last 6 of the first 8 bytes that `openssl dgst -sha256 -mac HMAC` prints for
  // lab4/TestBasic4A/1.
  private static long expectedSeed() {
    return (1L << 40) + 0xb6ccf6fc9b8dL;
  }

  @Test
  void rejectsAnInvalidKeyFile() throws IOException {
    Path file = folder.resolve("key");
    Files.writeString(file, "abc");

    assertThatThrownBy(() -> SeedKey.readOrCreate(file)).isInstanceOf(IOException.class);
  }
}
