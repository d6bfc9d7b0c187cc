package labkit.grader.grades;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import labkit.UsageException;
import labkit.files.FileTree;
import labkit.files.GeneratedFolder;

/**
 * Writes the files that an instructor might also edit, such as tables and feedback pages, and
 * refuses to replace or delete one that the grader did not write. The results folder and each
 * submission's folder have separate checksums, so a submission's folder can be moved. Not
 * thread-safe.
 */
public final class GraderFiles {

  /** Holds copies of files from a kit that recorded no checksums, in case someone edited them. */
  public static final String BACKUP_FOLDER = ".earlier";

  private static final String LIST_PREFIX = "checksums-";
  private static final String PROCESS = UUID.randomUUID().toString();

  private final Path folder;
  private GeneratedFolder generated;

  public GraderFiles(Path folder) throws IOException {
    this.folder = folder;
    generated = open();
  }

  /** Like facts, each process's checksums get a file of their own, so that no copy replaces any. */
  private GeneratedFolder open() throws IOException {
    Facts facts = new Facts(folder);
    if (!facts.exist()) {
      return GeneratedFolder.open(folder);
    }
    List<Path> lists =
        FileTree.entries(facts.folder()).stream()
            .filter(file -> file.getFileName().toString().startsWith(LIST_PREFIX))
            .toList();
    String own = LIST_PREFIX + ShortHash.of(PROCESS + folder.toAbsolutePath());
    return GeneratedFolder.open(folder, lists, facts.folder().resolve(own));
  }

  public boolean hasChecksums() {
    return new Facts(folder).exist()
        || folder.resolve(GeneratedFolder.CHECKSUMS).toFile().length() > 0;
  }

  public static UsageException refusal(Path file) {
    return new UsageException(
        "cannot replace %s, because someone has added or edited it; move or delete it, then rerun the command"
            .formatted(file));
  }

  /** Whether the file exists, with exactly this text. */
  public static boolean holds(Path file, String text) throws IOException {
    return Files.isRegularFile(file)
        && Arrays.equals(Files.readAllBytes(file), text.getBytes(UTF_8));
  }

  /** Whether the file exists, but not as the grader wrote it. */
  public boolean isEdited(Path file) throws IOException {
    while (generated.isChanged(file)) {
      // Another grader may have written the file since the checksums were read.
      GeneratedFolder before = generated;
      generated = open();
      if (generated.checksumCount() == before.checksumCount()) {
        return true;
      }
    }
    return false;
  }

  /** Whether the grader has ever written this text to the file. */
  public boolean hasWritten(Path file, String text) {
    return generated.hasRecorded(file, text.getBytes(UTF_8));
  }

  public void requireUnedited(Path file) throws IOException {
    if (isEdited(file)) {
      throw refusal(file);
    }
  }

  /** The files below a subfolder that someone has added or edited. */
  public List<Path> editsIn(Path subfolder) throws IOException {
    // A subfolder has no checksums of its own, so all of its files count as changes.
    List<Path> edited = new ArrayList<>();
    for (Path file : GeneratedFolder.open(subfolder).changes()) {
      if (isEdited(file)) {
        edited.add(file);
      }
    }
    return edited;
  }

  public void write(Path file, String text) throws IOException {
    if (holds(file, text)) {
      record(file, text.getBytes(UTF_8));
      return;
    }
    while (!generated.tryWrite(file, text.getBytes(UTF_8))) {
      requireUnedited(file);
    }
  }

  /** Records contents that the grader is about to write. */
  public void record(Path file, byte[] contents) throws IOException {
    generated.record(file, contents);
  }

  public void delete(Path file) throws IOException {
    requireUnedited(file);
    Files.deleteIfExists(file);
  }

  public void deleteUneditedIn(Path subfolder) throws IOException {
    for (Path file : FileTree.entries(subfolder)) {
      if (!isEdited(file)) {
        Files.delete(file);
      }
    }
  }

  /** Records that the grader wrote a file, or all files in a folder, if it exists. */
  public void record(Path path) throws IOException {
    if (Files.exists(path)) {
      for (Path file : FileTree.files(path)) {
        generated.record(file);
      }
    }
  }

  /** Takes over a file or folder that has no checksums, after saving a copy of it. */
  public void adopt(Path path) throws IOException {
    if (Files.exists(path)) {
      GeneratedFolder backups = GeneratedFolder.open(folder.resolve(BACKUP_FOLDER));
      FileTree.copy(
          path, backups.writableName(folder.resolve(BACKUP_FOLDER).resolve(path.getFileName())));
      record(path);
    }
  }
}
