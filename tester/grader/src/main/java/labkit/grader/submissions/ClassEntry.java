package labkit.grader.submissions;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import labkit.grader.submissions.SubmissionContent.Kind;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;

/**
 * A file or folder in the folder or archive of a class.
 *
 * @param name as the teacher or the learning system wrote it
 * @param source the file on the disk: the class's archive if it is in one
 * @param time when it was changed, for files that do not tell which attempt they are
 */
record ClassEntry(String name, boolean isFolder, Path source, String time, Reader reader) {

  interface Reader {

    /** Adds the entry at a path. If that is empty, adds what is in the folder or archive. */
    void readInto(SubmissionContent content, String path) throws IOException;
  }

  /** An entry of a folder, or a file or folder that was named alone. */
  static ClassEntry of(Path file) throws IOException {
    String name = FileNames.of(file);
    Kind kind = Kind.of(file);
    Reader reader =
        (content, path) -> {
          if (kind == Kind.FOLDER) {
            content.addFolder(file, path.isEmpty() ? "" : path + "/");
          } else if (kind != Kind.FILE) {
            throw new SubmissionRejectedException(
                "is a link or a special file; submit a folder or an archive");
          } else if (path.isEmpty()) {
            ArchiveReader.read(name, () -> Files.newByteChannel(file), content, "");
          } else {
            content.add(path, kind, 0, () -> Files.newInputStream(file));
          }
        };
    long time = Files.getLastModifiedTime(file, LinkOption.NOFOLLOW_LINKS).toMillis();
    // A link counts as a folder, so that it is refused with a reason.
    return new ClassEntry(name, kind != Kind.FILE, file, "%020d".formatted(time), reader);
  }

  /**
   * An entry of a class's zip.
   *
   * @param files itself or the files below it, by their paths, which begin with its name
   */
  static ClassEntry of(String name, Path source, ZipFile zip, Map<String, ZipArchiveEntry> files) {
    boolean isFolder = !files.containsKey(name);
    Reader reader =
        (content, path) -> {
          for (Map.Entry<String, ZipArchiveEntry> file : files.entrySet()) {
            String below = file.getKey().replaceFirst("(?s)^[^/]*/?", "");
            String place = isFolder ? (path.isEmpty() ? below : path + "/" + below) : path;
            ArchiveReader.add(
                content, place.isEmpty() ? file.getKey() : place, zip, file.getValue());
          }
        };
    return new ClassEntry(name, isFolder, source, "", reader);
  }

  /** Its name without the suffix of an archive. */
  String bareName() {
    return isFolder ? name : ArchiveReader.withoutSuffix(name);
  }

  /** Whether it can be a submission by itself, unlike a receipt, a list or a report. */
  boolean isSubmission() {
    return isPacked() || name.endsWith(".java");
  }

  /** Whether it is a folder or an archive, even one that cannot be read. */
  boolean isPacked() {
    return isFolder || ArchiveReader.isNamed(name) || ArchiveReader.isOfUnknownKind(name);
  }
}
