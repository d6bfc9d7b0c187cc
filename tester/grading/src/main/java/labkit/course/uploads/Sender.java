package labkit.course.uploads;

import java.util.List;
import labkit.grader.grades.StudentsFile.Student;

/**
 * Who made some uploads.
 *
 * @param id the ID that the uploads yield, which may differ from the row's
 * @param isHosted whether a hosted autograder has received them
 */
public record Sender(String id, String name, List<Student> students, boolean isHosted) {

  /** Someone who is known only by a row's ID. */
  public static Sender named(String id) {
    return new Sender(id, id, List.of(new Student(id, "", "")), /* isHosted= */ false);
  }
}
