package labkit.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.LocalDateTime;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An archive marks scripts as executable, and depends only on file names and contents. */
class ArchiveTest {

  @TempDir private Path root;

  @Test
  void scriptsAreExecutableRegardlessOfFileModes() throws IOException {
    Path first = pack("first.zip", "rw-------");
    Path second = pack("second.zip", "rwxrwxrwx");

    assertThat(Files.mismatch(first, second)).isEqualTo(-1);
    try (ZipFile zip = ZipFile.builder().setPath(first).get()) {
      List<ZipArchiveEntry> entries = Collections.list(zip.getEntriesInPhysicalOrder());
      assertThat(entries)
          .extracting(entry -> Integer.toOctalString(entry.getUnixMode()) + " " + entry.getName())
          .containsExactly("100644 kit/README", "100755 kit/build/lab", "100644 kit/empty");
      assertThat(entries)
          .allSatisfy(entry -> {
            assertThat(entry.getMethod()).isEqualTo(ZipArchiveEntry.STORED);
            assertThat(entry.getTimeLocal().toString()).startsWith("2025-12-");
            assertThat(entry.getExtra()).isNullOrEmpty();
          });
    }
  }

  // The JVM's class cache identifies a jar by its size and timestamp.
  @Test
  void differentContentsGetDifferentTimestamps() throws IOException {
    assertThat(timestampFor("old kit"))
        .isEqualTo(timestampFor("old kit"))
        .isNotEqualTo(timestampFor("new kit"));
  }

  private LocalDateTime timestampFor(String text) throws IOException {
    Path zip = root.resolve("dated.zip");
    Archive.write(zip, Map.of("kit.jar", text.getBytes(UTF_8)));
    try (ZipFile file = ZipFile.builder().setPath(zip).get()) {
      return file.getEntry("kit.jar").getTimeLocal();
    }
  }

  private Path pack(String name, String modes) throws IOException {
    write("kit/build/lab", "#!/bin/sh\nmake\n", modes);
    write("kit/README", "# Labs\n", modes);
    write("kit/empty", "", modes);
    write("other", "not in it", modes);
    Path zip = root.resolve(name);
    Archive.write(zip, root, root.resolve("kit"));
    return zip;
  }

  private void write(String name, String text, String modes) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(modes));
  }
}
