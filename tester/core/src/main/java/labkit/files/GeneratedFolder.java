package labkit.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A folder that the kit writes and that people may also work in. It tells the kit's files from
 * theirs, so that a command can avoid deleting or replacing anyone's work.
 *
 * <p>A hidden file lists a checksum of the name and contents of each file that the kit has written.
 * The list is append-only, so several processes can share a folder. An instance is not thread-safe,
 * and does not see what other instances record after it was opened.
 */
public final class GeneratedFolder {

  public static final String CHECKSUMS = ".checksums";

  /** File managers create these when someone merely looks at a folder. */
  private static final Set<String> IGNORED_NAMES = Set.of(".DS_Store", "Thumbs.db", CHECKSUMS);

  private final Path folder;
  private final Path ownList;
  private final Set<String> checksums = new HashSet<>();

  private GeneratedFolder(Path folder, Path ownList) {
    this.folder = folder;
    this.ownList = ownList;
  }

  /** Opens a folder, which need not exist yet. */
  public static GeneratedFolder open(Path folder) throws IOException {
    return open(folder, List.of(), folder.resolve(CHECKSUMS));
  }

  /** Opens a folder that has further lists of checksums. New ones go to {@code ownList}. */
  public static GeneratedFolder open(Path folder, List<Path> otherLists, Path ownList)
      throws IOException {
    GeneratedFolder opened = new GeneratedFolder(folder, ownList);
    for (Path list :
        Stream.concat(Stream.of(folder.resolve(CHECKSUMS)), otherLists.stream()).toList()) {
      if (Files.isRegularFile(list)) {
        opened.checksums.addAll(Files.readAllLines(list, ISO_8859_1));
      }
    }
    return opened;
  }

  public int checksumCount() {
    return checksums.size();
  }

  /** Whether the kit has ever written these contents to the file. */
  public boolean hasRecorded(Path file, byte[] contents) {
    return checksums.contains(checksumOf(file, contents));
  }

  /** Records that the kit wrote everything that is now in the folder. */
  public void recordAll() throws IOException {
    for (Path file : files()) {
      record(file);
    }
  }

  /** Records that the kit wrote a file's current contents. It may lie outside the folder. */
  public void record(Path file) throws IOException {
    append(checksumOf(file));
  }

  /**
   * Records contents that the kit is about to write. Recording them first means that a crash cannot
   * leave a file that looks like a person's.
   */
  public void record(Path file, byte[] contents) throws IOException {
    append(checksumOf(file, contents));
  }

  /**
   * Writes a file atomically, unless that would replace someone's work.
   *
   * @return whether the file now has these contents
   */
  public boolean tryWrite(Path file, byte[] contents) throws IOException {
    Files.createDirectories(file.toAbsolutePath().getParent());
    record(file, contents);
    if (isChanged(file)) {
      return false;
    }
    AtomicFile.write(file, out -> out.write(contents));
    return true;
  }

  /** The file itself or, if writing it would replace someone's work, a name such as run.2.log. */
  public Path writableName(Path file) throws IOException {
    String name = file.getFileName().toString();
    Path candidate = file;
    for (int number = 2; isChanged(candidate); number++) {
      candidate = file.resolveSibling(name.replaceFirst("(\\.[^.]*)?$", "." + number + "$0"));
    }
    return candidate;
  }

  /** Whether something exists at this path, other than a file exactly as the kit wrote it. */
  public boolean isChanged(Path file) throws IOException {
    return Files.isRegularFile(file, NOFOLLOW_LINKS)
        ? !checksums.contains(checksumOf(file))
        : Files.exists(file, NOFOLLOW_LINKS);
  }

  /** The files and links that someone has added or edited, sorted. Deletions do not count. */
  public List<Path> changes() throws IOException {
    List<Path> changes = new ArrayList<>();
    for (Path file : files()) {
      if (isChanged(file)) {
        changes.add(file);
      }
    }
    return changes;
  }

  private List<Path> files() throws IOException {
    if (!Files.exists(folder, NOFOLLOW_LINKS)) {
      return List.of();
    }
    try (Stream<Path> paths = Files.walk(folder)) {
      return paths
          .filter(path -> !Files.isDirectory(path, NOFOLLOW_LINKS))
          .filter(path -> !IGNORED_NAMES.contains(path.getFileName().toString()))
          .sorted()
          .toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private void append(String checksum) throws IOException {
    if (checksums.add(checksum)) {
      Files.createDirectories(ownList.toAbsolutePath().getParent());
      Files.writeString(ownList, checksum + "\n", CREATE, APPEND);
    }
  }

  private String checksumOf(Path file) throws IOException {
    MessageDigest digest = digestOfName(file);
    try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest)) {
      in.transferTo(OutputStream.nullOutputStream());
    }
    return HexFormat.of().formatHex(digest.digest());
  }

  private String checksumOf(Path file, byte[] contents) {
    return HexFormat.of().formatHex(digestOfName(file).digest(contents));
  }

  private MessageDigest digestOfName(Path file) {
    Path name = folder.toAbsolutePath().relativize(file.toAbsolutePath());
    MessageDigest digest = Sha256.newDigest();
    digest.update((name.toString().replace(File.separatorChar, '/') + "\0").getBytes(UTF_8));
    return digest;
  }
}
