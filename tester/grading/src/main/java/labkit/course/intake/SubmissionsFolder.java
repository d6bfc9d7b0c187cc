package labkit.course.intake;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.course.uploads.ArchiveReader;
import labkit.course.uploads.LmsFileName;
import labkit.course.uploads.SubmissionContent;
import labkit.course.uploads.SubmissionEntry;
import labkit.course.uploads.SubmissionNames;
import labkit.course.uploads.Upload;
import labkit.grader.grades.StudentsFile.Student;
import labkit.grader.submissions.ArchiveFormat;
import labkit.grader.submissions.FileNames;
import labkit.grader.submissions.Lms;
import labkit.grader.submissions.SourceOutline;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.io.IOUtils;
import org.apache.commons.lang3.StringUtils;

/**
 * The top-level entries of the folder or zip that holds a course's submissions, often an export
 * from a learning management system (LMS). If a folder's only submission is itself such a zip or
 * folder, the inner one is opened instead.
 *
 * @param labPackages the packages of all labs, which mark a folder as a solution
 * @param submitters maps each submission folder to its students, in a Gradescope export
 * @param wrapper the folder in the zip that contains all entries, if there is one
 * @param zips must stay open until the entries have been read
 */
record SubmissionsFolder(
    Set<String> labPackages,
    List<SubmissionEntry> entries,
    Map<String, List<Student>> submitters,
    Optional<SubmissionEntry> wrapper,
    List<ZipFile> zips)
    implements Closeable {

  private static final Set<String> PROJECT_FILES =
      Set.of("src", "main", "test", "java", "pom.xml", "Makefile");

  /** Names that students give to their work, and which therefore identify nobody. */
  private static final Pattern GENERIC_NAME =
      Pattern.compile(
          "(?i)(?:raft[-_ ]?)?(?:labs?|hw|assignment|project|solution|submission)[-_ ]?\\d{0,2}[a-d]?"
              + "(?:-\\d| ?\\(\\d+\\))?"
              + "|src|main|java|code|6\\.?(?:5840|824)");

  /** Lists the entries. A source that is itself a solution becomes the only entry. */
  static SubmissionsFolder open(ProjectLayout project, Path source) throws IOException {
    boolean isFolder = Files.isDirectory(source);
    if (!isFolder && !isZip(source)) {
      throw new NotDirectoryException(source.toString());
    }
    Set<String> labPackages = Lab.allPackages(project);
    SubmissionsFolder found = isFolder ? inFolder(source, labPackages) : inZip(source, labPackages);
    Optional<SubmissionEntry> only = found.onlyStudentFolder();
    if (only.isEmpty() && found.isOneSolution()) {
      only = Optional.of(SubmissionEntry.of(source));
    }
    return only.isPresent()
        ? new SubmissionsFolder(
            labPackages, List.of(only.get()), found.submitters, Optional.empty(), found.zips)
        : NestedBatches.flatten(found);
  }

  private static boolean isZip(Path file) {
    return Files.isRegularFile(file)
        && ArchiveFormat.of(FileNames.fileName(file), () -> Files.newInputStream(file))
            == ArchiveFormat.ZIP;
  }

  private static SubmissionsFolder inFolder(Path folder, Set<String> labPackages)
      throws IOException {
    return of(SubmissionEntry.allIn(folder), labPackages).unwrap();
  }

  private static SubmissionsFolder of(List<SubmissionEntry> entries, Set<String> labPackages)
      throws IOException {
    return new SubmissionsFolder(
        labPackages, entries, readSubmitters(entries), Optional.empty(), List.of());
  }

  private static Map<String, List<Student>> readSubmitters(List<SubmissionEntry> entries)
      throws IOException {
    // Without the folders that it describes, the file is just something that a student included.
    boolean hasFolders = entries.stream().anyMatch(it -> Upload.isGradescopeFolder(it.name()));
    for (SubmissionEntry entry : entries) {
      if (hasFolders && entry.name().equals(GradescopeStudents.FILE)) {
        try (InputStream in = entry.bytes().get()) {
          return GradescopeStudents.parse(in);
        }
      }
    }
    return Map.of();
  }

  /** Opens a folder's only submission instead, if that actually holds the whole course's. */
  private SubmissionsFolder unwrap() throws IOException {
    List<SubmissionEntry> submissions = submissions();
    Optional<SubmissionsFolder> opened =
        submissions.size() == 1 ? openEntry(submissions.getFirst()) : Optional.empty();
    if (opened.isEmpty()) {
      return this;
    }
    SubmissionsFolder inside = opened.get().zips.isEmpty() ? opened.get().unwrap() : opened.get();
    if (inside.looksLikeWholeCourse()) {
      return inside;
    }
    inside.close();
    return this;
  }

  /** Lists a folder or zip among the entries, unless it is known to be one student's upload. */
  Optional<SubmissionsFolder> openEntry(SubmissionEntry entry) {
    if (Upload.of(entry, submitters).rawName().lms() != Lms.NONE || entry.isHosted()) {
      return Optional.empty();
    }
    try {
      if (entry.isFolder()) {
        return Optional.of(of(entry.children().get(), labPackages));
      }
      return entry.format() == ArchiveFormat.ZIP && !entry.isInsideZip()
          ? Optional.of(inZip(entry.origin(), labPackages))
          : Optional.empty();
    } catch (IOException | ArchiveReader.TooManyEntriesException _) {
      return Optional.empty(); // reported when the submission is read
    }
  }

  private static SubmissionsFolder inZip(Path source, Set<String> labPackages) throws IOException {
    ZipFile zip = ArchiveReader.openExport(source);
    SortedMap<String, ZipArchiveEntry> files = new TreeMap<>();
    for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
      String path = ArchiveReader.name(entry);
      if (!entry.isDirectory() && !SubmissionNames.isHidden(path)) {
        files.put(path, entry);
      }
    }
    String common = commonFolder(files, labPackages);
    try {
      List<SubmissionEntry> all = SubmissionEntry.allIn(common, source, zip, files);
      Optional<SubmissionEntry> wrapper =
          common.isEmpty()
              ? Optional.empty()
              : Optional.of(SubmissionEntry.of(StringUtils.chop(common), source, zip, files));
      return new SubmissionsFolder(labPackages, all, readSubmitters(all), wrapper, List.of(zip));
    } catch (IOException | RuntimeException e) {
      zip.close();
      throw e;
    }
  }

  /** The folder around all files, with a slash; empty if none, or if it is one student's upload. */
  private static String commonFolder(
      SortedMap<String, ZipArchiveEntry> files, Set<String> labPackages) {
    String name = files.isEmpty() ? "" : files.firstKey().replaceFirst("(?s)/.*", "");
    boolean isCommon = FileNames.filesUnder(name, files).size() == files.size();
    boolean isStudentUpload = LmsFileName.parse(name).isPresent() || labPackages.contains(name);
    return isCommon && !isStudentUpload ? name + "/" : "";
  }

  // ---- Telling a whole course's submissions from a single submission

  /** The zip's only folder, if that is named after a student, as in a late batch of one. */
  private Optional<SubmissionEntry> onlyStudentFolder() {
    return wrapper
        .filter(folder -> !isGeneric(folder))
        .filter(_ -> isOneSolution() || (!isLmsExport() && namesNoStudent()));
  }

  /** Whether there are only loose files, and at most one folder or archive such as lab4.zip. */
  private boolean namesNoStudent() {
    List<SubmissionEntry> named =
        entries.stream().filter(SubmissionEntry::isFolderOrArchive).toList();
    return named.size() <= 1 && named.stream().allMatch(SubmissionsFolder::isGeneric);
  }

  private static boolean isGeneric(SubmissionEntry entry) {
    return GENERIC_NAME.matcher(entry.nameWithoutArchiveExtension()).matches();
  }

  /**
   * Whether the entries are the packages or the project of one solution. That solution may include
   * a backup of itself, but a package beside two other solutions is a stray in a class's folder.
   */
  private boolean isOneSolution() {
    return entries.stream().anyMatch(this::isSourceFolder)
        && submissions().stream()
                .filter(it -> !isSourceFolder(it) && !labPackagesIn(it).isEmpty())
                .limit(2)
                .count()
            < 2;
  }

  /** Checks the contents as well, because a student's username could be {@code mr}. */
  private boolean isSourceFolder(SubmissionEntry entry) {
    String name = entry.name();
    // A package that cannot be read is judged by its name.
    return entry.isFolder()
        && switch (name) {
          case "src" -> true;
          case "main" ->
              read(entry).filter(it -> it.sourceRoots().contains("main/java/")).isPresent();
          default ->
              labPackages.contains(name)
                  && read(entry).map(content -> holdsPackage(name, content)).orElse(true);
        };
  }

  private static boolean holdsPackage(String name, SubmissionContent content) {
    return content.sources().entrySet().stream()
        .filter(file -> file.getKey().lastIndexOf('/') == name.length())
        .anyMatch(
            file -> SourceOutline.packageFolder(file.getValue().text()).orElse(name).equals(name));
  }

  private Set<String> labPackagesIn(SubmissionEntry entry) {
    return read(entry).map(SubmissionContent::labPackagesPresent).orElse(Set.of());
  }

  private Optional<SubmissionContent> read(SubmissionEntry entry) {
    try (SubmissionContent content = new SubmissionContent(labPackages)) {
      entry.reader().readInto(content, entry.name());
      content.dropUnusableSources("");
      return Optional.of(content.openNestedArchives());
    } catch (IOException | RuntimeException _) {
      return Optional.empty(); // reported when the submission is read
    }
  }

  boolean hasSeveralSubmissions() {
    long foldersAndArchives = entries.stream().filter(SubmissionEntry::isFolderOrArchive).count();
    return looksLikeWholeCourse()
        || (zips.isEmpty() && foldersAndArchives > 1 && !isSingleProject());
  }

  private boolean looksLikeWholeCourse() {
    return isLmsExport() || (!isSingleProject() && hasDuplicateLabPackage());
  }

  boolean isSingleProject() {
    return isOneSolution() || entries.stream().anyMatch(it -> PROJECT_FILES.contains(it.name()));
  }

  /** Whether two entries contain the same lab package, which suggests two students. */
  private boolean hasDuplicateLabPackage() {
    Set<String> found = new HashSet<>();
    for (SubmissionEntry entry : submissions()) {
      // Skip archives in a plain folder, because they may be one student's successive versions.
      if ((entry.isFolder() || entry.isInsideZip())
          && !labPackagesIn(entry).stream().allMatch(found::add)) {
        return true;
      }
    }
    return false;
  }

  /** Whether Gradescope lists submitters, several entries are git clones, or all have LMS names. */
  private boolean isLmsExport() {
    List<SubmissionEntry> submissions = submissions();
    long clones =
        submissions.stream().filter(it -> Files.isDirectory(it.origin().resolve(".git"))).count();
    return !submitters.isEmpty()
        || clones > 1
        || (!submissions.isEmpty()
            && submissions.stream().allMatch(it -> LmsFileName.parse(it.name()).isPresent()));
  }

  private List<SubmissionEntry> submissions() {
    return entries.stream().filter(SubmissionEntry::isSubmission).toList();
  }

  @Override
  public void close() throws IOException {
    IOUtils.close(zips.toArray(Closeable[]::new));
  }
}
