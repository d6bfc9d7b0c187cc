package labkit.grader.submissions;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import labkit.files.FileTree;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;

/** Writes files and archives without checking names, so that tests can create invalid ones. */
public final class TestArchives {

  public static final byte[] RAFT = bytes("package raft; class Raft {}");

  private TestArchives() {}

  public static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** Each argument is {@code PATH = TEXT}, or just a path for a file containing {@link #RAFT}. */
  public static Map<String, byte[]> files(String... lines) {
    Map<String, byte[]> files = new LinkedHashMap<>();
    for (String line : lines) {
      String[] parts = line.split(" = ", 2);
      files.put(parts[0], parts.length == 1 ? RAFT : bytes(parts[1]));
    }
    return files;
  }

  public static Path put(Path folder, String path, byte[] bytes) throws IOException {
    return Files.write(FileTree.withParents(FileNames.resolve(folder, path)), bytes);
  }

  /** Writes a zip, a tar or a folder, depending on the name's extension. */
  public static Path put(Path folder, String name, Map<String, byte[]> files) throws IOException {
    if (ArchiveFormat.ofName(name).isSupported()) {
      return put(folder, name, name.endsWith(".zip") ? zip(files) : tar(files, name));
    }
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      put(folder, name + "/" + file.getKey(), file.getValue());
    }
    return FileNames.resolve(folder, name);
  }

  public static byte[] zip(Map<String, byte[]> files) throws IOException {
    return zip(files, 0100644);
  }

  /** A zip whose entries have this Unix mode. */
  public static byte[] zip(Map<String, byte[]> files, int mode) throws IOException {
    return zip(files, mode, _ -> 1);
  }

  /** A zip whose files were last edited on the given days of one month. */
  public static byte[] zip(Map<String, byte[]> files, ToIntFunction<String> day)
      throws IOException {
    return zip(files, 0100644, day);
  }

  private static byte[] zip(Map<String, byte[]> files, int mode, ToIntFunction<String> day)
      throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipArchiveOutputStream out = new ZipArchiveOutputStream(bytes)) {
      for (Map.Entry<String, byte[]> file : files.entrySet()) {
        ZipArchiveEntry entry = new ZipArchiveEntry(file.getKey());
        entry.setTime(
            Instant.parse("2026-11-%02dT12:00:00Z".formatted(day.applyAsInt(file.getKey())))
                .toEpochMilli());
        entry.setUnixMode(mode);
        out.putArchiveEntry(entry);
        out.write(file.getValue());
        out.closeArchiveEntry();
      }
    }
    return bytes.toByteArray();
  }

  /** Compresses the tar if its extension calls for that. */
  private static byte[] tar(Map<String, byte[]> files, String name) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    OutputStream packed = name.endsWith(".tar") ? bytes : new GZIPOutputStream(bytes);
    try (TarArchiveOutputStream out = new TarArchiveOutputStream(packed)) {
      for (Map.Entry<String, byte[]> file : files.entrySet()) {
        TarArchiveEntry entry = new TarArchiveEntry(file.getKey(), true);
        entry.setSize(file.getValue().length);
        out.putArchiveEntry(entry);
        out.write(file.getValue());
        out.closeArchiveEntry();
      }
    }
    return bytes.toByteArray();
  }

  /** Sets the modification time of a file, or of a folder and everything in it. */
  public static void setTimes(Path path, FileTime time) throws IOException {
    try (Stream<Path> all = Files.walk(path)) {
      for (Path file : all.toList()) {
        Files.setLastModifiedTime(file, time);
      }
    }
  }
}
