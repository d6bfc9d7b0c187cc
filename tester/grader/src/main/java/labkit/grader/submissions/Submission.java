package labkit.grader.submissions;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import labkit.FileTree;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.Sha256;
import labkit.grader.marks.StudentsFile.Student;

/**
 * The source files that a student or group submitted.
 *
 * @param id unique within the course, and made only of letters, digits and {@code . _ - + @ ,}
 * @param name the student's name as submitted, in any alphabet
 * @param origin the folder or archive that it came from, which may hold other submissions too
 * @param files contents by relative path, such as {@code raft/Raft.java}
 * @param refusals the reasons why the submission cannot be graded; empty if it can
 * @param notes remarks for the student and instructor that do not affect the grade
 * @param students its authors, if the learning management system (LMS) identifies them
 */
public record Submission(
    String id,
    String name,
    Path origin,
    SortedMap<String, byte[]> files,
    List<String> refusals,
    List<String> notes,
    List<Student> students) {

  public Submission {
    students = List.copyOf(students);
    files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
    refusals = List.copyOf(refusals);
    notes = List.copyOf(notes);
  }

  public Submission(
      String id,
      String name,
      Path origin,
      SortedMap<String, byte[]> files,
      List<String> refusals,
      List<String> notes) {
    this(id, name, origin, files, refusals, notes, List.of());
  }

  /** A submission without files, which cannot be graded. */
  public static Submission refused(String id, String name, Path origin, String why) {
    return new Submission(id, name, origin, new TreeMap<>(), List.of(why), List.of());
  }

  // ---- Reading

  /**
   * Reads a course's submissions from a folder or an LMS zip, sorted by id. An error in one does
   * not affect the others. Only the labs' packages and their dependencies are read.
   *
   * @param hasResults whether an id has stored results; earlier kits derived ids differently, and a
   *     student keeps an old id that has results
   */
  public static List<Submission> readAll(
      ProjectLayout project, Path source, Predicate<String> hasResults, Collection<Lab> labs)
      throws IOException {
    try (SubmissionsFolder entries = SubmissionsFolder.open(project, source)) {
      return new SubmissionReader(entries, hasResults).read(Lab.packagesOf(labs));
    }
  }

  /** Whether a folder or archive holds several students' submissions rather than one. */
  public static boolean containsSeveral(ProjectLayout project, Path source) throws IOException {
    try (SubmissionsFolder entries = SubmissionsFolder.open(project, source)) {
      return entries.hasSeveralSubmissions();
    } catch (NotDirectoryException _) {
      return false;
    }
  }

  /** The sorted ids that {@link #readAll} would assign, without reading the submissions. */
  public static List<String> ids(ProjectLayout project, Path source, Predicate<String> hasResults)
      throws IOException {
    try (SubmissionsFolder entries = SubmissionsFolder.open(project, source)) {
      return new SubmissionReader(entries, hasResults).ids().values().stream().sorted().toList();
    }
  }

  /** Reads a folder or archive as a single submission for these labs. */
  public static Submission read(Path source, Collection<Lab> labs) throws IOException {
    return SubmissionReader.readOne(source, Lab.packagesOf(labs));
  }

  Submission withNote(String note) {
    List<String> all = new ArrayList<>(notes);
    all.add(note);
    return new Submission(id, name, origin, files, refusals, all, students);
  }

  Submission withFiles(SortedMap<String, byte[]> otherFiles) {
    return new Submission(id, name, origin, otherFiles, refusals, notes, students);
  }

  Submission withStudents(List<Student> all) {
    return new Submission(id, name, origin, files, refusals, notes, all);
  }

  // ---- Files

  public boolean isRefused() {
    return !refusals.isEmpty();
  }

  /** A hash that depends only on the files, not on the id or the packaging. Empty if refused. */
  public String hash() {
    if (isRefused()) {
      return "";
    }
    Sha256 hash = new Sha256();
    files.forEach(hash::addFile);
    return hash.hex();
  }

  boolean hasPackage(String packageName) {
    return !FileNames.filesUnder(packageName, files).isEmpty();
  }

  /** Writes the files to a folder, replacing its contents. */
  void writeTo(Path folder) throws IOException {
    FileTree.delete(folder);
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      Files.write(FileTree.withParents(FileNames.resolve(folder, file.getKey())), file.getValue());
    }
  }
}
