package labkit.course.gradebook;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.UsageException;
import labkit.course.sheets.Sheet;
import labkit.grader.grades.SubmissionResult;
import org.apache.commons.lang3.StringUtils;

/**
 * The column to fill in, and how its numbers are written.
 *
 * @param maxPoints the grade for a perfect submission; empty to keep the plan's points
 * @param doubts reasons why the scale may be wrong, or the LMS may not accept the grades
 */
record GradeColumn(
    int index, Optional<BigDecimal> maxPoints, char decimalSeparator, List<String> doubts) {

  /** Canvas compares grades to this precision. */
  private static final int DECIMALS = 2;

  private static final Pattern NUMBER =
      Pattern.compile("-?(\\d{1,9}([.,]\\d{1,20})?|[.,]\\d{1,20})([Ee][+-]0?\\d)?");

  /** With a thousands separator and a different decimal separator: 1,000.00. */
  private static final Pattern GROUPED =
      Pattern.compile("(\\d{1,3})([., '])(\\d{3}(?!\\2)[.,]\\d{1,20})");

  /** 1,000 is one or a thousand, depending on the country. */
  private static final Pattern AMBIGUOUS = Pattern.compile("[1-9]\\d{0,2}[.,]\\d{3}");

  /** What an LMS shows until an attempt is graded, with any earlier grade: Needs Grading(40). */
  private static final Pattern PLACEHOLDER =
      Pattern.compile("(?i)-|(?:needs (?:grading|marking)|not graded|ungraded) ?(?:\\((.*)\\))?");

  /** A column whose maximum the LMS states. Both importers read a decimal point in any language. */
  static GradeColumn outOf(String maximum, Sheet sheet, int index, GradebookOptions options) {
    Optional<BigDecimal> stated = parseMaximum(maximum);
    BigDecimal points =
        requestedPoints(options)
            .or(() -> stated)
            .orElseThrow(() ->
                sheet.error(
                    "cannot tell how many points %s is worth (the file says %s); give them with --points"
                        .formatted(
                            Sheet.quote(sheet.heading(index)),
                            maximum.isEmpty() ? "nothing" : Sheet.quote(maximum))));
    if (stated.isPresent() && points.compareTo(stated.get()) > 0) {
      throw sheet.error(
          "the assignment is worth only %s points; lower --points or leave it out"
              .formatted(maximum));
    }
    GradeColumn column = new GradeColumn(index, Optional.of(points), '.', List.of());
    return maximum.isEmpty() || parse(StringUtils.strip(maximum, "()")).isPresent()
        ? column
        : column.withDoubt(
            "%s may not take a number of points (the file says %s)"
                .formatted(Sheet.quote(sheet.heading(index)), Sheet.quote(maximum)));
  }

  GradeColumn withDoubt(String doubt) {
    List<String> all = Stream.concat(doubts.stream(), Stream.of(doubt)).toList();
    return new GradeColumn(index, maxPoints, decimalSeparator, all);
  }

  static Optional<BigDecimal> requestedPoints(GradebookOptions options) {
    return Optional.ofNullable(options.points())
        .map(text ->
            parseMaximum(text)
                .orElseThrow(() ->
                    new UsageException(
                        "--points must be a positive number such as 1000 or 12.5, not "
                            + Sheet.quote(text))));
  }

  static UsageException askForColumn(Sheet sheet, List<Integer> candidates) {
    return sheet.error(
        candidates.stream()
            .map(sheet::heading)
            .map(Sheet::quote)
            .collect(
                Collectors.joining(
                    ", ", "use --column to choose one of these columns for the grades: ", "")));
  }

  private static Optional<BigDecimal> parseMaximum(String text) {
    return parse(text).filter(points -> points.signum() > 0 && !AMBIGUOUS.matcher(text).matches());
  }

  /** Empty if the cell is not a number. */
  static Optional<BigDecimal> parse(String cell) {
    String text = GROUPED.matcher(cell).replaceFirst("$1$3");
    return NUMBER.matcher(text).matches()
        ? Optional.of(new BigDecimal(text.replace(',', '.')))
        : Optional.empty();
  }

  /** The cell's grade or other text, without a placeholder. Empty if it has neither. */
  static String withoutPlaceholder(String cell) {
    Matcher placeholder = PLACEHOLDER.matcher(cell);
    return placeholder.matches() ? Objects.toString(placeholder.group(1), "") : cell;
  }

  /** The grade for a result that has points. */
  BigDecimal scale(SubmissionResult result) {
    BigDecimal points = BigDecimal.valueOf(result.points().orElseThrow());
    if (maxPoints.isEmpty() || points.signum() == 0) {
      return points.setScale(DECIMALS, RoundingMode.HALF_UP);
    }
    return points
        .multiply(maxPoints.get())
        .divide(BigDecimal.valueOf(result.maxPoints()), DECIMALS, RoundingMode.HALF_UP)
        .min(maxPoints.get()); // Moodle would skip a grade that was rounded up past the maximum
  }

  String format(BigDecimal grade) {
    return grade.stripTrailingZeros().toPlainString().replace('.', decimalSeparator);
  }
}
