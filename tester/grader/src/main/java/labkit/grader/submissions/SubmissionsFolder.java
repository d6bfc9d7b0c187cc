package labkit.grader.submissions;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.grader.marks.StudentsFile.Student;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;

/**
 * The top-level entries of the folder or zip that holds a course's submissions, often an export
 * from a learning management system (LMS). If a folder's only submission is itself such a zip or
 * folder, the inner one is opened instead.
 *
 * @param labPackages the packages of all labs, which mark a folder as a solution
 * @param entries sorted by name
 * @param submitters maps each submission folder to its students, in a Gradescope export
 * @param zip empty for a folder; must stay open until the entries have been read
 */
record SubmissionsFolder(
    Set<String> labPackages,
    List<SubmissionEntry> entries,
    Map<String, List<Student>> submitters,
    Optional<ZipFile> zip)
    implements Closeable {

  /** What our Gradescope and PrairieLearn scripts call the single submission that they grade. */
  private static final Set<String> HOSTED_SUBMISSION_NAMES = Set.of("submission", "submission.zip");

  private static final Set<String> PROJECT_FILES =
      Set.of("src", "main", "test", "java", "pom.xml", "Makefile");

  private static final int MAX_METADATA_BYTES = 16 << 20;

  /** Lists the entries. A source that holds lab packages directly becomes the only entry. */
  static SubmissionsFolder open(ProjectLayout project, Path source) throws IOException {
    boolean isFolder = Files.isDirectory(source);
    if (!isFolder
        && !(Files.isRegularFile(source) && ArchiveReader.isZip(FileNames.fileName(source)))) {
      throw new NotDirectoryException(source.toString());
    }
    Set<String> labPackages = Lab.allPackages(project);
    SubmissionsFolder found = isFolder ? inFolder(source, labPackages) : inZip(source, labPackages);
    boolean isSingleSubmission =
        found.entries.stream().anyMatch(it -> it.isFolder() && labPackages.contains(it.name()));
    return isSingleSubmission
        ? new SubmissionsFolder(
            labPackages, List.of(SubmissionEntry.of(source)), found.submitters, found.zip)
        : found;
  }

  private static SubmissionsFolder inFolder(Path folder, Set<String> labPackages)
      throws IOException {
    List<SubmissionEntry> all = new ArrayList<>();
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file :
          files.filter(it -> !SubmissionNames.isHidden(FileNames.fileName(it))).toList()) {
        all.add(SubmissionEntry.of(file));
      }
    }
    all.sort(Comparator.comparing(SubmissionEntry::name));
    Path metadata = folder.resolve(GradescopeStudents.FILE);
    byte[] students = Files.exists(metadata) ? Files.readAllBytes(metadata) : new byte[0];
    SubmissionsFolder found =
        new SubmissionsFolder(
            labPackages, all, GradescopeStudents.parse(students), Optional.empty());
    List<SubmissionEntry> submissions = found.submissions();
    return submissions.size() == 1 ? found.unwrap(submissions.getFirst()).orElse(found) : found;
  }

  /** Opens a folder's only submission, if it actually holds the whole course's. */
  private Optional<SubmissionsFolder> unwrap(SubmissionEntry only) throws IOException {
    boolean isStudentUpload =
        LmsFileName.parse(only.name(), /* isCanvas= */ true).isPresent()
            || HOSTED_SUBMISSION_NAMES.contains(only.name());
    if (isStudentUpload || !(only.isFolder() || ArchiveReader.isZip(only.name()))) {
      return Optional.empty();
    }
    SubmissionsFolder inside;
    try {
      inside =
          only.isFolder()
              ? inFolder(only.origin(), labPackages)
              : inZip(only.origin(), labPackages);
    } catch (IOException _) {
      return Optional.empty(); // reported when the submission is read
    }
    if (inside.looksLikeWholeCourse()) {
      return Optional.of(inside);
    }
    inside.close();
    return Optional.empty();
  }

  private static SubmissionsFolder inZip(Path source, Set<String> labPackages) throws IOException {
    ZipFile zip = ZipFile.builder().setPath(source).get();
    SortedMap<String, ZipArchiveEntry> files = new TreeMap<>();
    for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
      String path = ArchiveReader.name(entry);
      if (!entry.isDirectory() && !SubmissionNames.isHidden(path)) {
        files.put(path, entry);
      }
    }
    String common = commonFolder(files, labPackages);
    Map<String, Map<String, ZipArchiveEntry>> byName = new LinkedHashMap<>();
    files.forEach((fullPath, entry) -> {
      String path = fullPath.substring(common.length());
      String name = path.replaceFirst("(?s)/.*", "");
      byName.computeIfAbsent(name, _ -> new LinkedHashMap<>()).put(path, entry);
    });
    List<SubmissionEntry> all = new ArrayList<>();
    byName.forEach((name, below) -> all.add(SubmissionEntry.of(name, source, zip, below)));
    ZipArchiveEntry metadata = files.get(common + GradescopeStudents.FILE);
    try (InputStream in =
        metadata == null ? InputStream.nullInputStream() : zip.getInputStream(metadata)) {
      byte[] students = in.readNBytes(MAX_METADATA_BYTES);
      return new SubmissionsFolder(
          labPackages, all, GradescopeStudents.parse(students), Optional.of(zip));
    }
  }

  /** The folder around all files, with a slash; empty if none, or if it is one student's upload. */
  private static String commonFolder(
      SortedMap<String, ZipArchiveEntry> files, Set<String> labPackages) {
    String name = files.isEmpty() ? "" : files.firstKey().replaceFirst("(?s)/.*", "");
    boolean isCommon = FileNames.filesUnder(name, files).size() == files.size();
    boolean isStudentUpload =
        LmsFileName.parse(name, /* isCanvas= */ true).isPresent() || labPackages.contains(name);
    return isCommon && !isStudentUpload ? name + "/" : "";
  }

  // ---- Telling a whole course's submissions from a single submission

  boolean hasSeveralSubmissions() {
    long foldersAndArchives = entries.stream().filter(SubmissionEntry::isFolderOrArchive).count();
    return looksLikeWholeCourse()
        || (zip.isEmpty() && foldersAndArchives > 1 && !isSingleProject());
  }

  private boolean looksLikeWholeCourse() {
    return isLmsExport() || (!isSingleProject() && hasDuplicateLabPackage());
  }

  private boolean isSingleProject() {
    return entries.stream()
        .anyMatch(it -> PROJECT_FILES.contains(it.name()) || labPackages.contains(it.name()));
  }

  /** Whether two entries contain the same lab package, which suggests two students. */
  private boolean hasDuplicateLabPackage() {
    Set<String> found = new HashSet<>();
    for (SubmissionEntry entry : submissions()) {
      // Skip archives in a plain folder, because they may be one student's successive versions.
      if (entry.isFolder() || zip.isPresent()) {
        SubmissionContent content = new SubmissionContent(labPackages);
        try {
          entry.reader().readInto(content, entry.name());
          if (!content.openNestedArchives().labPackagesPresent().stream().allMatch(found::add)) {
            return true;
          }
        } catch (IOException | RuntimeException _) {
          // Reported when the submission is read.
        }
      }
    }
    return false;
  }

  /** Whether Gradescope lists submitters, several entries are git clones, or all have LMS names. */
  private boolean isLmsExport() {
    boolean isCanvas = isCanvasExport();
    List<SubmissionEntry> submissions = submissions();
    long clones =
        submissions.stream().filter(it -> Files.isDirectory(it.origin().resolve(".git"))).count();
    return !submitters.isEmpty()
        || clones > 1
        || (!submissions.isEmpty()
            && submissions.stream()
                .allMatch(it -> LmsFileName.parse(it.name(), isCanvas).isPresent()));
  }

  boolean isCanvasExport() {
    return LmsFileName.isCanvasExport(entries.stream().map(SubmissionEntry::name).toList());
  }

  private List<SubmissionEntry> submissions() {
    return entries.stream().filter(SubmissionEntry::isSubmission).toList();
  }

  @Override
  public void close() throws IOException {
    if (zip.isPresent()) {
      zip.get().close();
    }
  }
}
