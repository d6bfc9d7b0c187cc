package labkit.course.gradebook;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.course.gradebook.PersonName.Fit;
import labkit.course.sheets.Sheet;
import labkit.course.sheets.Sheet.Row;
import labkit.course.uploads.NameHints;

/**
 * The names in a sheet. Every system numbers people in its own way, so one number can belong to two
 * of them. Each match by number is therefore checked against the names.
 */
final class StudentNames {

  private static final Pattern HEADING =
      Pattern.compile(
          "(?iu)student|((student|full|first|last|given|family|display|sur|fore|vor|nach)[ _-]?)?name"
              + "|(pré)?nom|nombre|apellidos?");

  private final List<Integer> columns;
  private final Map<Row, PersonName> byStudent = new LinkedHashMap<>();

  StudentNames(List<Integer> columns, List<Row> rows) {
    this.columns = columns;
    rows.forEach(row -> byStudent.put(row, PersonName.of(of(row))));
  }

  static StudentNames in(Sheet sheet) {
    return new StudentNames(sheet.columns(HEADING.asMatchPredicate()), sheet.body());
  }

  List<Integer> columns() {
    return columns;
  }

  /** Empty if the sheet has no names. */
  String of(Row student) {
    return columns.stream().map(student::get).collect(Collectors.joining(" ")).strip();
  }

  Fit fit(Row student, String name) {
    return Objects.requireNonNull(byStudent.get(student)).fit(PersonName.of(name));
  }

  /** The students with exactly these words in their names. */
  List<Row> named(String name) {
    List<String> words = PersonName.of(name).sortedWords();
    return byStudent.entrySet().stream()
        .filter(each -> !words.isEmpty() && each.getValue().sortedWords().equals(words))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Rejects a match by number if the upload's name is unrelated, or is another student's. */
  Match confirm(Match byNumber, String number, String name) {
    if (!byNumber.isFound()) {
      return byNumber;
    }
    Row student = byNumber.students().getFirst();
    Fit fit = fit(student, name);
    if (fit == Fit.FULL || fit == Fit.UNKNOWN) {
      return byNumber;
    }
    String mismatch = describeMismatch(student, number, name);
    return bearerOf(name)
        .map(other -> Match.none("%s, which fits row %d".formatted(mismatch, other.number())))
        .orElse(fit == Fit.NONE ? Match.none(mismatch) : byNumber.withDoubt(mismatch));
  }

  /** Canvas names a group's upload after the group, but gives it one member's number. */
  Match confirmCanvasUser(Match byNumber, String number, String name) {
    Match confirmed = confirm(byNumber, number, name);
    if (confirmed.isFound() || !byNumber.isFound() || bearerOf(name).isPresent()) {
      return confirmed;
    }
    return NameHints.isGroup(name)
        ? byNumber
        : byNumber.withDoubt(describeMismatch(byNumber.students().getFirst(), number, name));
  }

  private Optional<Row> bearerOf(String name) {
    PersonName wanted = PersonName.of(name);
    return byStudent.entrySet().stream()
        .filter(each -> each.getValue().fit(wanted) == Fit.FULL)
        .map(Map.Entry::getKey)
        .findFirst();
  }

  private String describeMismatch(Row student, String number, String name) {
    return "the number %s belongs to %s in row %d, but the upload is named %s"
        .formatted(number, Sheet.quote(of(student)), student.number(), Sheet.quote(name));
  }
}
