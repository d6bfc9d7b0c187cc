package handout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Lets a kit.jar use the JVM caches of another, because recording them takes as long as ten
 * commands. The caches know a jar only by its size and time, so this changes those, but none of its
 * entries. The jars may differ in their scripts and in added contracts, but not in the kit's code.
 */
public final class BorrowedCaches {

  /** Where a zip without a comment stores the offset of its directory, counted from its end. */
  private static final int DIRECTORY_OFFSET_FROM_END = 6;

  private BorrowedCaches() {}

  /** Makes the caches that were recorded with {@code recordedJar} apply to {@code jar}. */
  public static void adopt(Path jar, Path recordedJar) throws IOException {
    assertThat(kitClasses(jar).equals(kitClasses(recordedJar)))
        .as("%s has the same kit as %s, so that the caches hide no difference", jar, recordedJar)
        .isTrue();
    int size = Math.toIntExact(Files.size(recordedJar));
    if (Files.size(jar) != size) {
      Files.write(jar, pad(compressResources(jar), size));
    }
    Files.setLastModifiedTime(jar, Files.getLastModifiedTime(recordedJar));
  }

  /** Their checksums, by name. */
  private static Map<String, Long> kitClasses(Path jar) throws IOException {
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      return zip.stream()
          .filter(it -> it.getName().startsWith("labkit/") && it.getName().endsWith(".class"))
          .collect(Collectors.toMap(ZipEntry::getName, ZipEntry::getCrc));
    }
  }

  /** Makes room for the entries that the other jar lacks. */
  private static byte[] compressResources(Path jar) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipFile zip = new ZipFile(jar.toFile());
        ZipOutputStream out = new ZipOutputStream(bytes)) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        boolean isResource = !entry.isDirectory() && !entry.getName().endsWith(".class");
        out.putNextEntry(isResource ? new ZipEntry(entry.getName()) : new ZipEntry(entry));
        try (InputStream in = zip.getInputStream(entry)) {
          in.transferTo(out);
        }
      }
    }
    return bytes.toByteArray();
  }

  /** Leaves a gap between a zip's last entry and its directory. */
  private static byte[] pad(byte[] zip, int size) {
    int gap = size - zip.length;
    assertThat(gap).as("the room that is left in the jar").isNotNegative();
    int directory = littleEndian(zip).getInt(zip.length - DIRECTORY_OFFSET_FROM_END);
    return littleEndian(new byte[size])
        .put(0, zip, 0, directory)
        .put(directory + gap, zip, directory, zip.length - directory)
        .putInt(size - DIRECTORY_OFFSET_FROM_END, directory + gap)
        .array();
  }

  private static ByteBuffer littleEndian(byte[] bytes) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }
}
