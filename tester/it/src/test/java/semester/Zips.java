package semester;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import labkit.files.FileTree;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;

/** Unpacks a zip as {@code unzip} would, which a machine may lack. */
final class Zips {

  private Zips() {}

  static void extract(Path zip, Path to) throws IOException {
    try (ZipFile read = ZipFile.builder().setPath(zip).get()) {
      for (ZipArchiveEntry entry : Collections.list(read.getEntries())) {
        Path file = FileTree.withParents(to.resolve(entry.getName()));
        try (InputStream in = read.getInputStream(entry)) {
          Files.copy(in, file);
        }
        assertThat(file.toFile().setExecutable((entry.getUnixMode() & 0100) != 0)).isTrue();
      }
    }
  }
}
