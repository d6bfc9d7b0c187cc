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
import labkit.grader.marks.StudentsFile.Student;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;

/**
 * What is in the folder of a class, or in its zip. If there is only such a zip in the folder, or
 * only the folder that it was unpacked to, that is the class.
 *
 * @param all sorted by name
 * @param gradescope the students by the folders of their submissions, if Gradescope names them
 * @param zip stays open until the entries were read
 */
record ClassEntries(
    List<ClassEntry> all, Map<String, List<Student>> gradescope, Optional<ZipFile> zip)
    implements Closeable {

  /** The names that hosted autograders give to the one submission that they grade. */
  private static final Set<String> HOSTED = Set.of("submission", "submission.zip");

  private static final Set<String> OF_PROJECT =
      Set.of("src", "main", "test", "java", "pom.xml", "Makefile");

  private static final int MOST_METADATA_BYTES = 16 << 20;

  /** Lists the entries of a class. Must be closed after they were read. */
  static ClassEntries in(Path source) throws IOException {
    boolean isFolder = Files.isDirectory(source);
    if (!isFolder && !(Files.isRegularFile(source) && ArchiveReader.isZip(FileNames.of(source)))) {
      throw new NotDirectoryException(source.toString());
    }
    ClassEntries found = isFolder ? inFolder(source) : inZip(source);
    Set<String> labs = Lab.allPackages();
    boolean isOne = found.all.stream().anyMatch(it -> it.isFolder() && labs.contains(it.name()));
    return isOne
        ? new ClassEntries(List.of(ClassEntry.of(source)), found.gradescope, found.zip)
        : found;
  }

  private static ClassEntries inFolder(Path folder) throws IOException {
    List<ClassEntry> all = new ArrayList<>();
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.filter(it -> !SubmissionNames.isHidden(FileNames.of(it))).toList()) {
        all.add(ClassEntry.of(file));
      }
    }
    all.sort(Comparator.comparing(ClassEntry::name));
    Path metadata = folder.resolve(GradescopeStudents.FILE);
    byte[] students = Files.exists(metadata) ? Files.readAllBytes(metadata) : new byte[0];
    ClassEntries found = new ClassEntries(all, GradescopeStudents.in(students), Optional.empty());
    List<ClassEntry> submissions = found.submissions();
    return submissions.size() == 1 ? classIn(submissions.getFirst()).orElse(found) : found;
  }

  /** What is in the only entry of a folder, if that has the form of a class. */
  private static Optional<ClassEntries> classIn(ClassEntry only) throws IOException {
    boolean isStudents =
        ExportName.of(only.name(), true).isPresent() || HOSTED.contains(only.name());
    if (isStudents || !(only.isFolder() || ArchiveReader.isZip(only.name()))) {
      return Optional.empty();
    }
    ClassEntries inside;
    try {
      inside = only.isFolder() ? inFolder(only.source()) : inZip(only.source());
    } catch (IOException _) {
      return Optional.empty(); // reported when the submission is read
    }
    if (inside.isClass()) {
      return Optional.of(inside);
    }
    inside.close();
    return Optional.empty();
  }

  private static ClassEntries inZip(Path source) throws IOException {
    ZipFile zip = ZipFile.builder().setPath(source).get();
    SortedMap<String, ZipArchiveEntry> files = new TreeMap<>();
    for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
      String path = ArchiveReader.name(entry);
      if (!entry.isDirectory() && !SubmissionNames.isHidden(path)) {
        files.put(path, entry);
      }
    }
    String common = commonFolder(files);
    Map<String, Map<String, ZipArchiveEntry>> byName = new LinkedHashMap<>();
    files.forEach((whole, entry) -> {
      String path = whole.substring(common.length());
      String name = path.replaceFirst("(?s)/.*", "");
      byName.computeIfAbsent(name, _ -> new LinkedHashMap<>()).put(path, entry);
    });
    List<ClassEntry> all = new ArrayList<>();
    byName.forEach((name, below) -> all.add(ClassEntry.of(name, source, zip, below)));
    ZipArchiveEntry metadata = files.get(common + GradescopeStudents.FILE);
    try (InputStream in =
        metadata == null ? InputStream.nullInputStream() : zip.getInputStream(metadata)) {
      byte[] students = in.readNBytes(MOST_METADATA_BYTES);
      return new ClassEntries(all, GradescopeStudents.in(students), Optional.of(zip));
    }
  }

  /** The folder in which all files are, with a slash; empty if it is itself a submission's. */
  private static String commonFolder(SortedMap<String, ZipArchiveEntry> files) {
    String name = files.isEmpty() ? "" : files.firstKey().replaceFirst("(?s)/.*", "");
    boolean isCommon = FileNames.within(name, files).size() == files.size();
    boolean isStudents = ExportName.of(name, true).isPresent() || Lab.allPackages().contains(name);
    return isCommon && !isStudents ? name + "/" : "";
  }

  // ---- A class, or one submission

  /** Whether what was named is a class, and not what one student has handed in. */
  boolean areSeveral() {
    long packed = all.stream().filter(ClassEntry::isPacked).count();
    return isClass() || (zip.isEmpty() && packed > 1 && !isOneProject());
  }

  /** Whether what is in the only folder or zip of a class is the class itself. */
  private boolean isClass() {
    return isExport() || (!isOneProject() && hasPackageTwice());
  }

  private boolean isOneProject() {
    Set<String> labs = Lab.allPackages();
    return all.stream().anyMatch(it -> OF_PROJECT.contains(it.name()) || labs.contains(it.name()));
  }

  /** Whether two submissions have the same package of a lab. */
  private boolean hasPackageTwice() {
    Set<String> labs = Lab.allPackages();
    Set<String> found = new HashSet<>();
    for (ClassEntry entry : submissions()) {
      // The archives in a student's folder can be versions.
      if (entry.isFolder() || zip.isPresent()) {
        SubmissionContent content = new SubmissionContent(labs);
        try {
          entry.reader().readInto(content, entry.name());
          if (!content.unpacked().packagesInIt().stream().allMatch(found::add)) {
            return true;
          }
        } catch (IOException | RuntimeException _) {
          // Reported when the submission is read.
        }
      }
    }
    return false;
  }

  /** Whether all submissions have names of a learning system, or several are clones. */
  private boolean isExport() {
    boolean isCanvas = areCanvas();
    List<ClassEntry> submissions = submissions();
    long clones =
        submissions.stream().filter(it -> Files.isDirectory(it.source().resolve(".git"))).count();
    return !gradescope.isEmpty()
        || clones > 1
        || (!submissions.isEmpty()
            && submissions.stream().allMatch(it -> ExportName.of(it.name(), isCanvas).isPresent()));
  }

  boolean areCanvas() {
    return ExportName.areCanvas(all.stream().map(ClassEntry::name).toList());
  }

  private List<ClassEntry> submissions() {
    return all.stream().filter(ClassEntry::isSubmission).toList();
  }

  @Override
  public void close() throws IOException {
    if (zip.isPresent()) {
      zip.get().close();
    }
  }
}
