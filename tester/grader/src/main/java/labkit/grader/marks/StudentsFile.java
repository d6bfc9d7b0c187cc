package labkit.grader.marks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * {@code OUT/ID/students.json}: who has handed in a submission, as the learning system knows them.
 * Gradings of earlier versions have no such file.
 */
public record StudentsFile(List<Student> students) {

  public static final String NAME = "students.json";

  public StudentsFile {
    students = List.copyOf(students);
  }

  /**
   * A student of a submission; a group has several.
   *
   * @param number the student's number or id; may be empty
   * @param email may be empty
   */
  public record Student(String name, String number, String email) {

    /** Whether a grade book can find the student by more than the name. */
    boolean isIdentified() {
      return !number.isEmpty() || !email.isEmpty();
    }
  }

  /** Reads the file in a submission's folder; without students if it is missing or broken. */
  public static StudentsFile read(Path folder) throws IOException {
    return JsonFile.find(folder.resolve(NAME), StudentsFile.class)
        .orElse(new StudentsFile(List.of()));
  }

  /** Writes the file if the system tells more than names. */
  public void write(Path folder) throws IOException {
    if (students.stream().anyMatch(Student::isIdentified)) {
      JsonFile.writeLine(folder.resolve(NAME), this);
    }
  }
}
