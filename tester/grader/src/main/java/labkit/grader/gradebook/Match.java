package labkit.grader.gradebook;

import java.util.List;
import labkit.grader.gradebook.Sheet.Row;

/** The students whose work a submission is, and a reason for each author who was not found. */
record Match(List<Row> students, List<String> problems) {

  static Match of(List<Row> students) {
    return new Match(students, List.of());
  }

  static Match none(String problem) {
    return new Match(List.of(), List.of(problem));
  }
}
