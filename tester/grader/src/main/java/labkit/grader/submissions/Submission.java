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
import labkit.Sha256;
import labkit.grader.marks.StudentsFile.Student;

/**
 * A submission as it was handed in.
 *
 * @param id a plain name, unique in the class: letters, digits, {@code . _ - + @ ,}
 * @param name the student's name as it came, in any script
 * @param source the folder or archive from which it was read; it may have others, too
 * @param files the bytes of the files, by their paths below a source root: {@code raft/Raft.java}
 * @param refusals why it cannot be compiled, a sentence each; empty if it can
 * @param notes what student and teacher should know, but costs nothing
 * @param students who has handed it in, if a learning system tells
 */
public record Submission(
    String id,
    String name,
    Path source,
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

  /** A submission of which no learning system tells anything. */
  public Submission(
      String id,
      String name,
      Path source,
      SortedMap<String, byte[]> files,
      List<String> refusals,
      List<String> notes) {
    this(id, name, source, files, refusals, notes, List.of());
  }

  // ---- Reading

  /**
   * Reads all submissions of a class, sorted by id: those in a folder, or in the zip of a learning
   * system. Errors in one do not affect the others.
   *
   * @param isStored whether there are results of an id, which then keeps the form that it had in
   *     earlier versions
   * @param labs those to which they were handed in; their packages are read, and what these use
   */
  public static List<Submission> allIn(
      Path source, Predicate<String> isStored, Collection<Lab> labs) throws IOException {
    try (ClassEntries entries = ClassEntries.in(source)) {
      return new ClassReader(entries, isStored).read(Lab.packagesOf(labs));
    }
  }

  /** The same for submissions to all labs that this kit has. */
  public static List<Submission> allIn(Path source) throws IOException {
    return allIn(source, _ -> false, Lab.all());
  }

  /**
   * Whether a folder or an archive has the submissions of a class, and not what one student has
   * handed in.
   */
  public static boolean areSeveral(Path source) throws IOException {
    try (ClassEntries entries = ClassEntries.in(source)) {
      return entries.areSeveral();
    } catch (NotDirectoryException _) {
      return false;
    }
  }

  /** The ids of the submissions of a class, sorted, without reading what was handed in. */
  public static List<String> ids(Path source, Predicate<String> isStored) throws IOException {
    try (ClassEntries entries = ClassEntries.in(source)) {
      return new ClassReader(entries, isStored).ids().values().stream().sorted().toList();
    }
  }

  /** Reads a folder or an archive as one submission to all labs that this kit has. */
  public static Submission read(Path source) throws IOException {
    return read(source, Lab.all());
  }

  /** Reads what these labs need of one submission. */
  public static Submission read(Path source, Collection<Lab> labs) throws IOException {
    return ClassReader.readOne(source, Lab.packagesOf(labs));
  }

  Submission with(String note) {
    List<String> all = new ArrayList<>(notes);
    all.add(note);
    return new Submission(id, name, source, files, refusals, all, students);
  }

  Submission with(SortedMap<String, byte[]> otherFiles) {
    return new Submission(id, name, source, otherFiles, refusals, notes, students);
  }

  Submission by(List<Student> all) {
    return new Submission(id, name, source, files, refusals, notes, all);
  }

  // ---- Files

  public boolean isRefused() {
    return !refusals.isEmpty();
  }

  /** A hash of the files, which does not depend on the id or the archive. Empty if refused. */
  public String hash() {
    if (isRefused()) {
      return "";
    }
    Sha256 hash = new Sha256();
    files.forEach(hash::addFile);
    return hash.hex();
  }

  /** Whether it has files in or below a package. */
  boolean has(String packageName) {
    return !FileNames.within(packageName, files).isEmpty();
  }

  /** Replaces a folder by one with its files. */
  void writeTo(Path folder) throws IOException {
    FileTree.delete(folder);
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      Files.write(FileTree.withParents(FileNames.in(folder, file.getKey())), file.getValue());
    }
  }
}
