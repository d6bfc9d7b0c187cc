package labkit.handout.leaks;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import labkit.files.FileTree;
import labkit.packaging.Archive;
import org.apache.commons.compress.archivers.ArchiveEntry;
import org.apache.commons.compress.archivers.ArchiveException;
import org.apache.commons.compress.archivers.ArchiveInputStream;
import org.apache.commons.compress.archivers.ArchiveStreamFactory;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.compressors.CompressorException;
import org.apache.commons.compress.compressors.CompressorStreamFactory;

/**
 * Everything that can be unpacked from some files, for a search for leaks. Archives are recognized
 * by their contents, whatever their names, and are opened at any depth.
 */
public final class UnpackedFiles {

  /** Only an archive that contains itself gets this deep. */
  private static final int MAX_DEPTH = 100;

  /** A zip is identified by its end, so it may follow other data, such as a script. */
  private static final String ZIP_END = "PK\5\6";

  private static final int MAX_ZIP_END_BYTES = 22 + 0xFFFF;

  /** How RAR archives, git's packs and bundles, and pointers to git's large files begin. */
  private static final List<String> UNSUPPORTED =
      List.of(
          "Rar!\032\007",
          "PACK\0\0\0",
          "# v2 git bundle",
          "# v3 git bundle",
          "version https://git-lfs");

  /** A timeline's code is embedded in this form. */
  private static final Pattern GZIP_IN_BASE64 = Pattern.compile("H4sI[A-Za-z0-9+/]{40,}+");

  /** For all the archives together. Anything beyond it is unreadable. */
  private static final int MAX_UNPACKED_BYTES = 512 << 20;

  /** A file. Its name has the archives that contain it, as in {@code a.zip!/b.jar!/C.java}. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record Entry(String name, byte[] bytes) {

    boolean isClass() {
      return bytes.length >= Long.BYTES
          && ByteBuffer.wrap(bytes).getInt() == ClassFile.MAGIC_NUMBER;
    }
  }

  private final List<Entry> entries = new ArrayList<>();
  private final List<Entry> plainFiles = new ArrayList<>();
  private final List<String> unreadable = new ArrayList<>();
  private int unpackedBytes;

  private UnpackedFiles() {}

  public static UnpackedFiles below(Path folder) throws IOException {
    UnpackedFiles files = new UnpackedFiles();
    for (Path file : FileTree.files(folder)) {
      files.add(new Entry(Archive.entryName(folder, file), Files.readAllBytes(file)), 0);
    }
    return files;
  }

  public static UnpackedFiles of(Entry file) {
    UnpackedFiles files = new UnpackedFiles();
    files.add(file, 0);
    return files;
  }

  /** Includes the archives themselves. */
  public List<Entry> entries() {
    return List.copyOf(entries);
  }

  /** The entries that are more than just an archive, and so have to be searched. */
  List<Entry> plainFiles() {
    return List.copyOf(plainFiles);
  }

  /** The archives that are damaged, encrypted or too large, or in an unsupported format. */
  public List<String> unreadable() {
    return List.copyOf(unreadable);
  }

  private void add(Entry file, int depth) {
    entries.add(file);
    try {
      if (depth == MAX_DEPTH
          || UNSUPPORTED.stream().anyMatch(it -> text(file.bytes, 0, it.length()).equals(it))) {
        unreadable.add(file.name);
      } else {
        contentsOf(file).forEach(inner -> add(inner, depth + 1));
      }
    } catch (IOException | RuntimeException | NoClassDefFoundError _) { // XZ needs another library
      unreadable.add(file.name);
    }
  }

  private List<Entry> contentsOf(Entry file) throws IOException {
    if (file.isClass()) { // most are, and detecting a format is slow
      plainFiles.add(file);
      return List.of();
    }
    InputStream in = new ByteArrayInputStream(file.bytes);
    Optional<String> format = archiveFormat(in);
    if (format.isPresent()) {
      return format.get().equals(ArchiveStreamFactory.ZIP)
          ? unzip(file)
          : unpack(file, new ArchiveStreamFactory().createArchiveInputStream(format.get(), in));
    }
    if (isCompressed(in)) {
      try (InputStream inner =
          new CompressorStreamFactory(/* decompressUntilEOF= */ true)
              .createCompressorInputStream(in)) {
        return List.of(new Entry(file.name, read(inner)));
      }
    }
    plainFiles.add(file);
    int end = file.bytes.length;
    if (text(file.bytes, Math.max(0, end - MAX_ZIP_END_BYTES), end).contains(ZIP_END)) {
      try {
        return unzip(file);
      } catch (IOException _) {
        // Any binary file may have those bytes.
      }
    }
    return GZIP_IN_BASE64
        .matcher(text(file.bytes, 0, end))
        .results()
        .map(data -> new Entry(file.name, Base64.getDecoder().decode(data.group())))
        .toList();
  }

  private byte[] read(InputStream in) throws IOException {
    byte[] bytes = in.readNBytes(MAX_UNPACKED_BYTES - unpackedBytes);
    unpackedBytes += bytes.length;
    if (in.read() >= 0) {
      throw new IOException("too large");
    }
    return bytes;
  }

  private static String text(byte[] bytes, int from, int to) {
    return new String(bytes, from, Math.min(to, bytes.length) - from, StandardCharsets.ISO_8859_1);
  }

  private static Optional<String> archiveFormat(InputStream in) {
    try {
      return Optional.of(ArchiveStreamFactory.detect(in));
    } catch (ArchiveException _) {
      return Optional.empty();
    }
  }

  /** Leaves out raw deflate, whose signature ordinary text can have. */
  private static boolean isCompressed(InputStream in) {
    try {
      return !CompressorStreamFactory.detect(in).equals(CompressorStreamFactory.DEFLATE);
    } catch (CompressorException _) {
      return false;
    }
  }

  private List<Entry> unzip(Entry file) throws IOException {
    List<Entry> contents = new ArrayList<>();
    try (ZipFile zip = ZipFile.builder().setByteArray(file.bytes).get()) {
      for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
        try (InputStream in = zip.getInputStream(entry)) {
          contents.add(new Entry(file.name + "!/" + entry.getName(), read(in)));
        }
      }
    }
    return contents;
  }

  private List<Entry> unpack(Entry file, ArchiveInputStream<?> archive) throws IOException {
    List<Entry> contents = new ArrayList<>();
    try (archive) {
      for (ArchiveEntry entry = archive.getNextEntry();
          entry != null;
          entry = archive.getNextEntry()) {
        contents.add(new Entry(file.name + "!/" + entry.getName(), read(archive)));
      }
    }
    return contents;
  }
}
