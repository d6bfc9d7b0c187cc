package labkit.course.gradebook;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.course.sheets.Sheet;
import labkit.course.sheets.Sheet.Row;

/**
 * Reads a worksheet's column "Grade can be changed", which is in the instructor's language. Moodle
 * skips a locked grade when it imports the worksheet.
 */
final class MoodleLocks {

  private static final Set<String> YES =
      Set.of(
          "yes ja oui sí si sì sim tak ano áno kyllä evet igen da jah taip jā bai ya có да так ναι כן نعم بله 是 はい 예 네"
              .split(" "));

  private static final Set<String> NO =
      Set.of(
          "no nein non não nee nei nej nie ne ei hayır nem nu nē ez tidak không нет ні не όχι לא لا خیر 否 いいえ 아니오 아니요"
              .split(" "));

  private final Sheet sheet;
  private final List<Integer> candidates;
  private final Optional<Integer> column;

  MoodleLocks(Sheet sheet, int gradeColumn) {
    this.sheet = sheet;
    Optional<Integer> english = sheet.column("Grade can be changed");
    // It follows the grade, the maximum and, if there is a marking workflow, the workflow's state.
    candidates =
        english.isPresent() || sheet.column("Identifier").isPresent()
            ? english.stream().toList()
            : Stream.of(gradeColumn + 2, gradeColumn + 3).filter(it -> it < sheet.width()).toList();
    column = candidates.stream().filter(it -> hasAny(it, YES) || hasAny(it, NO)).findFirst();
  }

  /** If the column has a known "yes", any other word in it is that language's "no". */
  boolean isLocked(Row student) {
    return column
        .map(it -> answer(student, it))
        .filter(word -> !word.isEmpty() && !YES.contains(word))
        .filter(word -> NO.contains(word) || hasAny(column.get(), YES))
        .isPresent();
  }

  Optional<String> doubt() {
    if (column.isPresent() || candidates.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "cannot tell whether any grade is locked, in which case Moodle will skip it; see the column "
            + candidates.stream()
                .map(sheet::heading)
                .map(Sheet::quote)
                .collect(Collectors.joining(" or ")));
  }

  private boolean hasAny(int index, Set<String> words) {
    return sheet.body().stream().anyMatch(row -> words.contains(answer(row, index)));
  }

  private static String answer(Row row, int index) {
    return row.get(index).toLowerCase(Locale.ROOT);
  }
}
