package labkit.course.uploads;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import labkit.course.uploads.SubmissionContent.Kind;
import labkit.grader.submissions.ArchiveFormat;
import labkit.grader.submissions.FileNames;
import labkit.grader.submissions.UploadContents;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.io.function.IOConsumer;
import org.apache.commons.io.function.IOSupplier;

/**
 * A file or folder in a batch, typically one student's upload.
 *
 * @param path within the batch, as the instructor or the learning management system (LMS) wrote it
 * @param isFolder also true for a link or special file, so that it is rejected, not ignored
 * @param format NONE for a folder
 * @param origin the file on disk, which is the enclosing zip for an entry inside one
 * @param modifiedMicros the origin's modification time
 * @param bytes opens the entry, unless it is a folder
 * @param children lists a folder's entries, sorted by name
 */
public record SubmissionEntry(
    String path,
    boolean isFolder,
    ArchiveFormat format,
    boolean isInsideZip,
    Path origin,
    long modifiedMicros,
    Reader reader,
    IOSupplier<InputStream> bytes,
    IOSupplier<List<SubmissionEntry>> children) {

  /** What our Gradescope and PrairieLearn scripts call the single submission that they grade. */
  private static final Set<String> HOSTED_NAMES = Set.of("submission", "submission.zip");

  public interface Reader {

    /** Adds the entry under this path, or adds its contents at the root if the path is empty. */
    void readInto(SubmissionContent content, String path) throws IOException;
  }

  public static SubmissionEntry of(Path file) throws IOException {
    String name = FileNames.fileName(file);
    Kind kind = Kind.of(file);
    IOSupplier<InputStream> bytes = () -> Files.newInputStream(file);
    Reader reader =
        (content, path) -> {
          if (kind == Kind.FOLDER) {
            content.addFolder(file, path.isEmpty() ? "" : path + "/");
          } else if (kind != Kind.FILE) {
            throw new SubmissionRejectedException(
                UploadContents.UNREADABLE
                    + "it is a link or a special file; replace it with a folder or an archive");
          } else if (path.isEmpty()) {
            ArchiveReader.read(name, () -> Files.newByteChannel(file), content, "");
          } else {
            content.add(path, kind, /* modifiedMillis= */ 0, bytes);
          }
        };
    return new SubmissionEntry(
        name,
        kind != Kind.FILE,
        kind == Kind.FILE ? ArchiveFormat.of(name, bytes) : ArchiveFormat.NONE,
        /* isInsideZip= */ false,
        file,
        modifiedMicros(file),
        reader,
        bytes,
        () -> kind == Kind.FOLDER ? allIn(file) : List.of());
  }

  /** An entry in a zip. {@code files} is the entry or the files below it, by path in the zip. */
  public static SubmissionEntry of(
      String name, Path zipPath, ZipFile zip, Map<String, ZipArchiveEntry> files)
      throws IOException {
    boolean isFolder = !files.containsKey(name);
    IOSupplier<InputStream> bytes = () -> zip.getInputStream(files.get(name));
    Reader reader =
        (content, path) -> {
          if (!isFolder && path.isEmpty()) {
            ArchiveReader.readNested(name, zip, Objects.requireNonNull(files.get(name)), content);
            return;
          }
          for (Map.Entry<String, ZipArchiveEntry> file : files.entrySet()) {
            String target =
                path + file.getKey().substring(name.length() + (path.isEmpty() ? 1 : 0));
            // The times in an export say when it was made, not when the student edited a file.
            ArchiveReader.addZipEntry(
                content, target, /* modifiedMillis= */ 0, zip, file.getValue());
          }
        };
    return new SubmissionEntry(
        name,
        isFolder,
        isFolder ? ArchiveFormat.NONE : ArchiveFormat.of(name, bytes),
        /* isInsideZip= */ true,
        zipPath,
        modifiedMicros(zipPath),
        reader,
        bytes,
        () -> isFolder ? allIn(name + "/", zipPath, zip, files) : List.of());
  }

  /** Receives the files of a folder that is not on disk. */
  public interface Visitor {

    void add(String path, boolean isRegularFile, IOSupplier<InputStream> bytes) throws IOException;
  }

  /** A folder that is not on disk, such as a commit's. Archives in it are not opened. */
  public static SubmissionEntry ofSources(String name, IOConsumer<Visitor> files) {
    Reader reader =
        (content, _) ->
            files.accept((path, isRegularFile, bytes) -> {
              if (isRegularFile && !path.endsWith(".java")) {
                content.budget().countEntry(path);
              } else {
                content.add(
                    path, isRegularFile ? Kind.FILE : Kind.LINK, /* modifiedMillis= */ 0, bytes);
              }
            });
    return new SubmissionEntry(
        name,
        /* isFolder= */ true,
        ArchiveFormat.NONE,
        /* isInsideZip= */ false,
        Path.of(name),
        /* modifiedMicros= */ 0,
        reader,
        InputStream::nullInputStream,
        List::of);
  }

  public static List<SubmissionEntry> allIn(Path folder) throws IOException {
    List<SubmissionEntry> all = new ArrayList<>();
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file :
          files.filter(it -> !SubmissionNames.isHidden(FileNames.fileName(it))).toList()) {
        all.add(of(file));
      }
    }
    all.sort(Comparator.comparing(SubmissionEntry::name));
    return all;
  }

  /** The entries of a folder in a zip. The paths of all {@code files} start with the prefix. */
  public static List<SubmissionEntry> allIn(
      String prefix, Path zipPath, ZipFile zip, Map<String, ZipArchiveEntry> files)
      throws IOException {
    Map<String, Map<String, ZipArchiveEntry>> byName = new TreeMap<>();
    files.forEach((fullPath, entry) -> {
      String path = fullPath.substring(prefix.length());
      String name = path.replaceFirst("(?s)/.*", "");
      byName.computeIfAbsent(name, _ -> new TreeMap<>()).put(path, entry);
    });
    List<SubmissionEntry> all = new ArrayList<>();
    for (Map.Entry<String, Map<String, ZipArchiveEntry>> each : byName.entrySet()) {
      all.add(of(each.getKey(), zipPath, zip, each.getValue()));
    }
    return all;
  }

  static long modifiedMicros(Path file) throws IOException {
    return Math.max(
        0, Files.getLastModifiedTime(file, LinkOption.NOFOLLOW_LINKS).to(TimeUnit.MICROSECONDS));
  }

  /** This entry, as seen from the batch that contains its parent. */
  public SubmissionEntry under(SubmissionEntry parent) {
    return new SubmissionEntry(
        parent.path + "/" + path,
        isFolder,
        format,
        isInsideZip,
        origin,
        modifiedMicros,
        reader,
        bytes,
        children);
  }

  public String name() {
    return FileNames.lastPart(path);
  }

  public String nameWithoutArchiveExtension() {
    return format == ArchiveFormat.NONE ? name() : ArchiveFormat.withoutSuffix(name());
  }

  public boolean isHosted() {
    return HOSTED_NAMES.contains(path);
  }

  /** Whether this could be a submission on its own, unlike an LMS receipt, a roster or a report. */
  public boolean isSubmission() {
    return isFolderOrArchive() || path.endsWith(".java");
  }

  /** Includes archive types that the grader cannot read. */
  public boolean isFolderOrArchive() {
    return isFolder || format != ArchiveFormat.NONE;
  }
}
