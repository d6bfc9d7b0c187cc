package labkit.course.copies;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.files.FileChecksum;
import labkit.solution.SourceFingerprint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cache never changes an answer. */
class FingerprintCacheTest {

  @Test
  void followsAnEditAndSurvivesDamage(@TempDir Path folder) throws IOException {
    Path source = folder.resolve("A.java");
    for (String code : List.of("class A {}", "class A {}", "class B {}")) {
      Files.writeString(source, code);
      FingerprintCache cache = FingerprintCache.read(folder);
      assertThat(cache.fingerprintOf(source)).isEqualTo(SourceFingerprint.of(code));
      cache.write(folder);
    }
    assertThat(folder.resolve(".cache.json")).content().contains(FileChecksum.of(source));

    Files.writeString(folder.resolve(".cache.json"), "{\"form");
    assertThat(FingerprintCache.read(folder).fingerprintOf(source))
        .isEqualTo(SourceFingerprint.of("class B {}"));
  }
}
