package labkit.grader.grades;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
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

  private final Path folder;
  private GeneratedFolder generated;
  private long checksumBytes;

  public GraderFiles(Path folder) throws IOException {
    this.folder = folder;
    checksumBytes = currentChecksumBytes();
    generated = GeneratedFolder.open(folder);
  }

  private long currentChecksumBytes() {
    return folder.resolve(GeneratedFolder.CHECKSUMS).toFile().length();
  }

  public boolean hasChecksums() {
    return currentChecksumBytes() > 0;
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
      long current = currentChecksumBytes();
      if (current == checksumBytes) {
        return true;
      }
      // Another grader may have written the file since the checksums were read.
      checksumBytes = current;
      generated = GeneratedFolder.open(folder);
    }
    return false;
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
    while (!generated.tryWrite(file, text.getBytes(UTF_8))) {
      requireUnedited(file);
    }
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
