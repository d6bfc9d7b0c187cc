package labkit.course.gradebook;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import labkit.UsageException;
import labkit.course.sheets.Sheet;
import labkit.course.sheets.Sheet.Row;

/** Finds or adds the column for the grades in a {@link PlainRoster}, and works out its scale. */
final class RosterColumns {

  private static final Pattern DECIMAL = Pattern.compile("\\d+([.,])\\d{1,2}");

  private static final String MAXIMUM =
      "(?:max(?:imum|\\.)?(?:[ _]?(?:points|pts|grade|score|marks?))?"
          + "|points possible|possible points|out of)";

  /** The label of a row, or the heading of a column, that holds the points for full credit. */
  private static final Predicate<String> IS_MAXIMUM =
      Pattern.compile("(?i)" + MAXIMUM).asMatchPredicate();

  /** Brightspace's last column, after which no other may follow. */
  static final String END_OF_LINE = "End-of-Line Indicator";

  private final Sheet sheet;
  private final GradebookOptions options;
  private final List<String> doubts = new ArrayList<>();

  private RosterColumns(Sheet sheet, GradebookOptions options) {
    this.sheet = sheet;
    this.options = options;
  }

  static GradeColumn findGradeColumn(Sheet sheet, String assignment, GradebookOptions options) {
    RosterColumns columns = new RosterColumns(sheet, options);
    return columns.withScale(columns.findOrAdd(assignment));
  }

  /** As in {@code Points Possible,,50}. A student can be called Max, though. */
  static boolean isMaximumRow(Sheet sheet, Row row) {
    List<String> labels =
        IntStream.range(0, sheet.width())
            .mapToObj(row::get)
            .filter(cell -> !cell.isEmpty() && GradeColumn.parse(cell).isEmpty())
            .toList();
    return labels.size() == 1
        && IS_MAXIMUM.test(labels.getFirst())
        && !labels.getFirst().equalsIgnoreCase("max");
  }

  // ---- The column

  private int findOrAdd(String assignment) {
    String wanted = Sheet.normalize(Objects.requireNonNullElse(options.column(), "Grade"));
    Optional<Integer> exact = sheet.column(wanted);
    if (exact.isPresent()) {
      return exact.get();
    }
    List<Integer> assignments = columns(ColumnHeading::isFromLms);
    List<Integer> found = columns(heading -> heading.hasTitle(wanted));
    if (found.isEmpty() && options.column() == null) {
      found = columns(heading -> ColumnHeading.isNamedAfter(heading.title(), assignment));
    }
    // Brightspace can export one assignment both in points and as a letter.
    List<Integer> inPoints = found.stream().filter(it -> heading(it).statesPoints()).toList();
    boolean isOneAssignment = found.stream().map(it -> heading(it).title()).distinct().count() == 1;
    if (isOneAssignment && (found.size() == 1 || inPoints.size() == 1)) {
      return found.size() == 1 ? found.getFirst() : inPoints.getFirst();
    }
    // An LMS would not connect a new column with the assignment.
    if (!found.isEmpty() || !assignments.isEmpty()) {
      throw GradeColumn.askForColumn(sheet, found.isEmpty() ? assignments : found);
    }
    if (sheet.column(END_OF_LINE).isPresent()) {
      throw sheet.error(
          "there is no column for the assignment; export the grades again with its points");
    }
    return add(wanted);
  }

  private int add(String heading) {
    if (heading.isEmpty() || !Character.isLetter(heading.codePointAt(0))) {
      throw new UsageException(
          "a new column's heading must start with a letter, so that spreadsheets do not take it for a formula or a date");
    }
    Pattern similar = Pattern.compile("(?iu)" + Pattern.quote(heading) + "[^\\p{L}\\d].*");
    sheet.columns(similar.asMatchPredicate()).stream()
        .findFirst()
        .ifPresent(column ->
            doubts.add(
                "added the column %s; if you meant %s, name it with --column"
                    .formatted(Sheet.quote(heading), Sheet.quote(sheet.heading(column)))));
    return sheet.addColumn(heading);
  }

  private List<Integer> columns(Predicate<ColumnHeading> test) {
    return sheet.columns(heading -> test.test(ColumnHeading.parse(heading)));
  }

  private ColumnHeading heading(int column) {
    return ColumnHeading.parse(sheet.heading(column));
  }

  // ---- Its scale

  private GradeColumn withScale(int column) {
    String maximum = statedMaximum(column);
    Optional<BigDecimal> points = GradeColumn.requestedPoints(options);
    if (!maximum.isEmpty()) {
      GradeColumn stated = GradeColumn.outOf(maximum, sheet, column, options);
      points = stated.maxPoints();
      doubts.addAll(stated.doubts());
    } else if (points.isEmpty() && !sheet.columns(IS_MAXIMUM).isEmpty()) {
      doubts.add(
          "the grades are not scaled; if the column %s applies to them, give its value with --points"
              .formatted(Sheet.quote(sheet.heading(sheet.columns(IS_MAXIMUM).getFirst()))));
    }
    return new GradeColumn(column, points, decimalSeparator(), doubts);
  }

  /** From a column or row of maximums, or the heading. Empty if the file says nothing. */
  private String statedMaximum(int column) {
    Optional<Integer> maximums = maximumColumn(column);
    String inCells =
        sheet.body().stream()
            .filter(row -> maximums.isPresent() || isMaximumRow(sheet, row))
            .map(row -> row.get(maximums.orElse(column)))
            .filter(cell -> !cell.isEmpty())
            .distinct()
            .collect(Collectors.joining(" and "));
    return inCells.isEmpty() ? heading(column).scale() : inCells;
  }

  /**
   * A sheet with several assignments puts each maximum either before its grades or after them. The
   * first maximum shows which, since it can belong to the column on its left only if that may hold
   * grades.
   */
  private Optional<Integer> maximumColumn(int column) {
    String heading = sheet.heading(column);
    Pattern own = Pattern.compile("(?iu)%s[ -]+%s".formatted(Pattern.quote(heading), MAXIMUM));
    List<Integer> named = sheet.columns(own.asMatchPredicate());
    List<Integer> unnamed = sheet.columns(IS_MAXIMUM);
    if (!named.isEmpty() || unnamed.isEmpty()) {
      return named.stream().findFirst();
    }
    if (unnamed.size() == 1 && heading.matches("(?i)grade|score|points|marks?")) {
      return Optional.of(unnamed.getFirst());
    }
    int left = unnamed.getFirst() - 1;
    boolean followsGrades = left == column || (left >= 0 && mayHoldGrades(left));
    return Optional.of(followsGrades ? column + 1 : column - 1).filter(unnamed::contains);
  }

  private boolean mayHoldGrades(int column) {
    String heading = sheet.heading(column);
    List<String> cells = sheet.body().stream().map(row -> row.get(column)).toList();
    return !IdIndex.isIdHeading(heading)
        && !heading.equalsIgnoreCase(options.idColumn())
        && (cells.stream().allMatch(String::isEmpty)
            || cells.stream().anyMatch(cell -> GradeColumn.parse(cell).isPresent()));
  }

  /** Follows the sheet's own numbers. Excel uses semicolons where the comma is for decimals. */
  private char decimalSeparator() {
    List<Character> used =
        sheet.body().stream()
            .flatMap(row -> IntStream.range(0, sheet.width()).mapToObj(row::get))
            .map(DECIMAL::matcher)
            .filter(Matcher::matches)
            .map(number -> number.group(1).charAt(0))
            .distinct()
            .toList();
    char usual = sheet.delimiter() == ';' ? ',' : '.';
    return used.size() == 1 ? used.getFirst() : usual;
  }
}
