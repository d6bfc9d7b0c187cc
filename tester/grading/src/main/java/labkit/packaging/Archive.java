package labkit.packaging;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.zip.CRC32;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import labkit.files.FileTree;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;

/**
 * Reads zip files, and writes reproducible ones.
 *
 * <p>Only files that start with {@code #!} are executable, and a key is private. Timestamps are
 * derived from the contents rather than fixed, because a JVM uses a jar's size and timestamp to
 * tell whether its class cache is stale.
 */
public final class Archive {

  private static final LocalDateTime LATEST_TIMESTAMP = LocalDateTime.of(2025, 12, 31, 0, 0);

  /**
   * The number of distinct timestamps. At a zip's two-second resolution they span 23 days, with no
   * daylight saving change.
   */
  private static final long TIMESTAMP_COUNT = 1_000_000;

  private static final int FILE_MODE = 0100644;
  private static final int SCRIPT_MODE = 0100755;
  private static final int KEY_MODE = 0100600;

  private Archive() {}

  public static void write(Path zip, Path root, Path folder) throws IOException {
    write(zip, entriesOf(root, folder));
  }

  /** The contents of a folder's files, by their names relative to the root. */
  public static Map<String, byte[]> entriesOf(Path root, Path folder) throws IOException {
    Map<String, byte[]> files = new TreeMap<>();
    for (Path file : FileTree.files(folder)) {
      files.put(entryName(root, file), Files.readAllBytes(file));
    }
    return files;
  }

  public static String entryName(Path root, Path file) {
    return root.relativize(file).toString().replace('\\', '/');
  }

  /** Writes the entries uncompressed, in the map's order. */
  public static void write(Path zip, Map<String, byte[]> files) throws IOException {
    write(new ZipArchiveOutputStream(zip), files, ZipArchiveEntry.STORED);
  }

  /** A compressed zip, for uploading. */
  public static byte[] compress(Map<String, byte[]> files) throws IOException {
    ByteArrayOutputStream zip = new ByteArrayOutputStream();
    write(new ZipArchiveOutputStream(zip), files, ZipArchiveEntry.DEFLATED);
    return zip.toByteArray();
  }

  private static void write(ZipArchiveOutputStream out, Map<String, byte[]> files, int method)
      throws IOException {
    try (out) {
      out.setMethod(method);
      for (Map.Entry<String, byte[]> file : files.entrySet()) {
        out.putArchiveEntry(entry(file.getKey(), file.getValue()));
        out.write(file.getValue());
        out.closeArchiveEntry();
      }
    }
  }

  /** The contents of the wanted files in a zip, sorted by name. */
  public static Map<String, byte[]> read(Path zip, Predicate<String> isWanted) throws IOException {
    Map<String, byte[]> files = new TreeMap<>();
    try (ZipFile file = new ZipFile(zip.toFile())) {
      for (var entry : file.stream().toList()) {
        if (!entry.isDirectory() && isWanted.test(entry.getName())) {
          files.put(entry.getName(), file.getInputStream(entry).readAllBytes());
        }
      }
    }
    return files;
  }

  /** Unpacks one of the kit's own archives, whose names can be trusted. */
  public static void extract(Path zip, Path folder) throws IOException {
    for (Map.Entry<String, byte[]> file : read(zip, _ -> true).entrySet()) {
      Files.write(FileTree.withParents(folder.resolve(file.getKey())), file.getValue());
    }
  }

  /**
   * Whether a file is a zip with nothing but entries that this class wrote. An entry that someone
   * has added or edited has a timestamp that does not match its contents.
   */
  public static boolean isOriginal(Path zip) throws IOException {
    if (!Files.isRegularFile(zip, LinkOption.NOFOLLOW_LINKS)) {
      return false;
    }
    try (ZipFile file = new ZipFile(zip.toFile())) {
      return file.stream()
          .allMatch(entry -> timestamp(entry.getCrc()).equals(entry.getTimeLocal()));
    } catch (ZipException | DateTimeException _) {
      return false;
    }
  }

  private static LocalDateTime timestamp(long checksum) {
    return LATEST_TIMESTAMP.minusSeconds(2 * (checksum % TIMESTAMP_COUNT));
  }

  private static ZipArchiveEntry entry(String name, byte[] content) {
    CRC32 checksum = new CRC32();
    checksum.update(content);
    ZipArchiveEntry entry = new ZipArchiveEntry(name);
    entry.setSize(content.length);
    entry.setCrc(checksum.getValue());
    LocalDateTime date = timestamp(checksum.getValue());
    // Zip timestamps are in local time.
    entry.setTime(date.atZone(ZoneId.systemDefault()).toInstant().toEpochMilli());
    boolean isScript = content.length > 1 && content[0] == '#' && content[1] == '!';
    entry.setUnixMode(name.endsWith(".key") ? KEY_MODE : isScript ? SCRIPT_MODE : FILE_MODE);
    return entry;
  }
}
