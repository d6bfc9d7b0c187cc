package labkit.grader.submissions;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import labkit.files.FileTree;
import labkit.files.Sha256;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.StudentsFile.Student;
import labkit.grader.grades.SubmissionResult.Status;

/**
 * The source files that a student or group submitted.
 *
 * @param id unique within the course, and made only of letters, digits and {@code . _ - + @ ,}
 * @param name the student's name as submitted, in any alphabet
 * @param origin the folder or archive that it came from, which may hold other submissions too
 * @param contents loads each file, by its relative path, such as {@code raft/Raft.java}
 * @param refusals the reasons why the submission cannot be graded; empty if it can
 * @param needsReview whether those reasons are for the instructor to settle, rather than broken
 *     rules
 * @param notes remarks for the student and instructor that do not affect the grade
 * @param students its authors, if the learning management system (LMS) identifies them
 * @param uploadHash a hash of all uploaded sources, including those that are not graded
 * @param supplied the reference solution's sources for the packages that the course provides. They
 *     are compiled with the student's files, but never stored or quoted.
 */
public record Submission(
    String id,
    String name,
    Path origin,
    SortedMap<String, Supplier<byte[]>> contents,
    List<String> refusals,
    boolean needsReview,
    List<String> notes,
    List<Student> students,
    String uploadHash,
    SortedMap<String, byte[]> supplied) {

  public static final String LATE_NOTE = "the LMS marked this submission as late";

  public static final String STARTER_CODE_NOTE =
      "the submission is the unchanged starter code, so the wrong files may have been uploaded";

  public Submission {
    students = List.copyOf(students);
    contents = Collections.unmodifiableSortedMap(new TreeMap<>(contents));
    refusals = List.copyOf(refusals);
    notes = List.copyOf(notes);
    supplied = Collections.unmodifiableSortedMap(new TreeMap<>(supplied));
  }

  public Submission(
      String id,
      String name,
      Path origin,
      SortedMap<String, byte[]> files,
      List<String> refusals,
      List<String> notes) {
    this(
        id,
        name,
        origin,
        inMemory(files),
        refusals,
        /* needsReview= */ false,
        notes,
        List.of(),
        "",
        new TreeMap<>());
  }

  public static SortedMap<String, Supplier<byte[]>> inMemory(Map<String, byte[]> files) {
    SortedMap<String, Supplier<byte[]>> contents = new TreeMap<>();
    files.forEach((path, bytes) -> contents.put(path, () -> bytes));
    return contents;
  }

  /** A submission without files, which cannot be graded. */
  public static Submission refused(String id, String name, Path origin, String why) {
    return new Submission(id, name, origin, new TreeMap<>(), List.of(why), List.of());
  }

  public Submission withId(String otherId) {
    return copyWith(otherId, refusals, needsReview, notes);
  }

  public Submission forReview(String why) {
    List<String> reasons = new ArrayList<>(refusals);
    reasons.addFirst(why);
    return copyWith(id, reasons, /* review= */ true, notes);
  }

  public Submission withNote(String note) {
    List<String> all = new ArrayList<>(notes);
    all.add(note);
    return copyWith(id, refusals, needsReview, all);
  }

  private Submission copyWith(
      String newId, List<String> why, boolean review, List<String> remarks) {
    return new Submission(
        newId, name, origin, contents, why, review, remarks, students, uploadHash, supplied);
  }

  /** A copy in which the reference solution's packages with these names replace the student's. */
  public Submission withSupplied(Submission reference, Collection<String> packages) {
    SortedMap<String, byte[]> all = new TreeMap<>(supplied);
    packages.forEach(
        packageName -> all.putAll(FileNames.filesUnder(packageName, reference.files())));
    SortedMap<String, Supplier<byte[]>> own = new TreeMap<>(contents);
    packages.forEach(packageName -> FileNames.filesUnder(packageName, own).clear());
    return new Submission(
        id, name, origin, own, refusals, needsReview, notes, students, uploadHash, all);
  }

  /** Its state before it is compiled. */
  public IntakeFile intake(String kitHash) {
    Status rejected = needsReview ? Status.REVIEW : Status.REFUSED;
    return intake(kitHash, isRefused() ? rejected : Status.INCOMPLETE, refusals);
  }

  public IntakeFile intake(String kitHash, Status status, List<String> why) {
    return new IntakeFile(
        id, FileNames.displayPath(origin), hash(), kitHash, status, why, uploadHash);
  }

  // ---- Files

  /** A copy that keeps the student's files in the spool rather than in memory. */
  public Submission spooledTo(Spool spool) throws IOException {
    SortedMap<String, Supplier<byte[]>> stored = new TreeMap<>();
    for (Map.Entry<String, byte[]> file : files().entrySet()) {
      stored.put(file.getKey(), spool.add(file.getValue()));
    }
    return new Submission(
        id, name, origin, stored, refusals, needsReview, notes, students, uploadHash, supplied);
  }

  /** Loads the student's files. Do not keep the result for a whole class. */
  public SortedMap<String, byte[]> files() {
    SortedMap<String, byte[]> files = new TreeMap<>();
    contents.forEach((path, content) -> files.put(path, content.get()));
    return files;
  }

  /** The student's files and the supplied ones. */
  public SortedMap<String, byte[]> filesToCompile() {
    SortedMap<String, byte[]> all = files();
    all.putAll(supplied);
    return all;
  }

  public boolean isRefused() {
    return !refusals.isEmpty();
  }

  /** Depends only on the student's own files, not on the id or the packaging. Empty if refused. */
  public String hash() {
    return isRefused() ? "" : hashOf(files());
  }

  public static String hashOf(SortedMap<String, byte[]> files) {
    Sha256 hash = new Sha256();
    files.forEach(hash::addFile);
    return hash.hex();
  }

  /**
   * Whether a row of the results holds the same sources. Only the files that both have are
   * compared, because the plan's labs determine which files are kept.
   */
  public boolean agreesWith(Path submissionFolder) throws IOException {
    boolean hasCommonFile = false;
    for (Map.Entry<String, byte[]> file : files().entrySet()) {
      Path stored = FileNames.resolve(submissionFolder.resolve("src"), file.getKey());
      if (Files.isRegularFile(stored)) {
        if (!Arrays.equals(Files.readAllBytes(stored), file.getValue())) {
          return false;
        }
        hasCommonFile = true;
      }
    }
    return hasCommonFile;
  }

  public boolean hasPackage(String packageName) {
    return !FileNames.filesUnder(packageName, contents).isEmpty();
  }

  public boolean isSupplied(String packageName) {
    return !FileNames.filesUnder(packageName, supplied).isEmpty();
  }

  /** The files' contents, by the paths that they would have in this folder. */
  public Map<Path, byte[]> filesAt(Path folder) {
    Map<Path, byte[]> placed = new TreeMap<>();
    files().forEach((path, bytes) -> placed.put(FileNames.resolve(folder, path), bytes));
    return placed;
  }

  /** Writes files to a folder, replacing its contents. */
  public static void write(Map<String, byte[]> files, Path folder) throws IOException {
    FileTree.delete(folder);
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      Files.write(FileTree.withParents(FileNames.resolve(folder, file.getKey())), file.getValue());
    }
  }
}
