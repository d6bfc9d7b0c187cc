package labkit.course.gradebook;

import java.util.List;
import java.util.stream.Stream;
import labkit.course.sheets.Sheet.Row;

/**
 * The students whose work a submission is.
 *
 * @param problems a reason for each author who was not found
 * @param doubts what the instructor should check, although it does not prevent a match
 */
record Match(List<Row> students, List<String> problems, List<String> doubts) {

  static Match of(List<Row> students) {
    return new Match(students, List.of(), List.of());
  }

  static Match none(String problem) {
    return new Match(List.of(), List.of(problem), List.of());
  }

  /** Combines the matches of a group's members. */
  static Match ofAll(List<Match> each) {
    return new Match(
        each.stream().flatMap(match -> match.students.stream()).distinct().toList(),
        each.stream().flatMap(match -> match.problems.stream()).toList(),
        each.stream().flatMap(match -> match.doubts.stream()).toList());
  }

  boolean isFound() {
    return !students.isEmpty();
  }

  Match withDoubt(String doubt) {
    return new Match(students, problems, Stream.concat(doubts.stream(), Stream.of(doubt)).toList());
  }
}
