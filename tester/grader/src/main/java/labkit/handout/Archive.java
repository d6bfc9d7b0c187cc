package labkit.handout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32;
import labkit.FileTree;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;

/**
 * Packs files: {@code labkit.handout.Archive ZIP ROOT FOLDER} packs all that is in a folder below
 * the root, with names relative to the root.
 *
 * <p>The same files give the same bytes at any time and on any machine: they are sorted and not
 * compressed, and are executable if they are scripts, whatever their modes here. Their dates depend
 * on their contents: JVMs know a jar of which they have cached classes by its size and date.
 */
public final class Archive {

  private static final LocalDateTime LATEST = LocalDateTime.of(2025, 12, 31, 0, 0);

  /** A zip has times of two seconds. These are 23 days, in which no clock is changed. */
  private static final long TIMES = 1_000_000;

  private static final int FILE = 0100644;
  private static final int SCRIPT = 0100755;

  private Archive() {}

  /** Takes the name of the archive, the root and the folder. */
  public static void main(String[] arguments) throws IOException {
    Path root = Path.of(arguments[1]);
    write(Path.of(arguments[0]), root, root.resolve(arguments[2]));
  }

  static void write(Path zip, Path root, Path folder) throws IOException {
    Map<String, byte[]> files = new TreeMap<>();
    for (Path file : FileTree.files(folder)) {
      files.put(root.relativize(file).toString().replace('\\', '/'), Files.readAllBytes(file));
    }
    write(zip, files);
  }

  /** Packs files by their names, in this order. */
  static void write(Path zip, Map<String, byte[]> files) throws IOException {
    try (ZipArchiveOutputStream out = new ZipArchiveOutputStream(zip)) {
      for (Map.Entry<String, byte[]> file : files.entrySet()) {
        out.putArchiveEntry(entry(file.getKey(), file.getValue()));
        out.write(file.getValue());
        out.closeArchiveEntry();
      }
    }
  }

  private static ZipArchiveEntry entry(String name, byte[] content) {
    CRC32 sum = new CRC32();
    sum.update(content);
    ZipArchiveEntry entry = new ZipArchiveEntry(name);
    entry.setMethod(ZipArchiveEntry.STORED);
    entry.setSize(content.length);
    entry.setCrc(sum.getValue());
    LocalDateTime date = LATEST.minusSeconds(2 * (sum.getValue() % TIMES));
    // A zip has local times.
    entry.setTime(date.atZone(ZoneId.systemDefault()).toInstant().toEpochMilli());
    boolean isScript = content.length > 1 && content[0] == '#' && content[1] == '!';
    entry.setUnixMode(isScript ? SCRIPT : FILE);
    return entry;
  }
}
