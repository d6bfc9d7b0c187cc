package labkit.grader.grades;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code students.json} in a submission's results folder: its authors, as the learning management
 * system (LMS) identifies them. Results from earlier kits lack this file.
 */
public record StudentsFile(List<Student> students) {

  public static final String NAME = "students.json";

  public StudentsFile {
    students = List.copyOf(students);
  }

  /**
   * One author. The student number and the email address may be empty.
   *
   * @param uploadName the LMS's name for their latest upload, which it needs to route feedback;
   *     null if that name does not identify them, or if an earlier kit wrote the file
   */
  public record Student(String name, String number, String email, @Nullable String uploadName) {

    public Student(String name, String number, String email) {
      this(name, number, email, null);
    }

    /** Whether a grade book can match the student by something other than the name. */
    public boolean isIdentified() {
      return !number.isEmpty() || !email.isEmpty();
    }
  }

  /** Returns no students if the file is missing or corrupt. */
  public static StudentsFile read(Path folder) throws IOException {
    return JsonFile.tryRead(folder.resolve(NAME), StudentsFile.class)
        .orElse(new StudentsFile(List.of()));
  }

  /** Writes the file only if the LMS provided more than names. */
  public void write(Path folder) throws IOException {
    if (students.stream().anyMatch(Student::isIdentified)) {
      JsonFile.writeCompact(folder.resolve(NAME), this);
    }
  }
}
