package labkit.grader.grades;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.regex.Pattern;
import labkit.events.Report;
import labkit.events.Report.Line;

/** Prepares numbers, and untrusted text from a submission, for a terminal, page or table. */
public final class PlainText {

  // Control and formatting characters, unpaired surrogates, unassigned characters and Unicode line
  // separators. Joiners stay, because Persian, Indic and Mongolian names are spelled with them, and
  // so do the private-use characters of some Chinese and Japanese names.
  private static final Pattern UNPRINTABLE =
      Pattern.compile(
          "[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Cn}\\x{2028}\\x{2029}&&[^\\n\\t\\x{200C}\\x{200D}\\x{180E}]]");

  // Invisible hints about direction and line breaks, which get pasted in along with a name.
  private static final Pattern LAYOUT_HINT =
      Pattern.compile(
          "[\\xAD\\x{61C}\\x{200B}\\x{200E}\\x{200F}\\x{202A}-\\x{202C}\\x{2060}\\x{2066}-\\x{2069}\\x{FEFF}]");

  private static final Pattern WHITESPACE = Pattern.compile("\\s+");

  private PlainText() {}

  /** Replaces unprintable characters (newlines and tabs stay). Longer text is cut and gets "…". */
  public static String sanitize(String text, int maxLength) {
    String printable =
        UNPRINTABLE
            .matcher(text.replace("\r\n", "\n"))
            .replaceAll(found -> LAYOUT_HINT.matcher(found.group()).matches() ? "" : "\uFFFD");
    if (printable.length() <= maxLength) {
      return printable;
    }
    int surrogateToDrop = Character.isHighSurrogate(printable.charAt(maxLength - 1)) ? 1 : 0;
    return printable.substring(0, maxLength - surrogateToDrop) + "…";
  }

  /** Like {@link #sanitize}, but also collapses all whitespace into single spaces. */
  public static String sanitizeLine(String text, int maxLength) {
    return sanitize(WHITESPACE.matcher(text.strip()).replaceAll(" "), maxLength);
  }

  /** Makes each line of a report a single printable one, and keeps its indentation. */
  public static Report sanitize(Report report, int maxLineLength) {
    return report.map(it ->
        new Line(
            it.role(),
            it.indent() + it.text().length() - it.text().stripLeading().length(),
            sanitizeLine(it.text(), maxLineLength),
            it.source() == null ? null : sanitizeLine(it.source(), maxLineLength),
            it.visibility()));
  }

  /** Such as {@code 30.24 of 34}. */
  public static String formatScore(double points, double maxPoints) {
    return formatNumber(points, 2) + " of " + formatNumber(maxPoints, 2);
  }

  /** Formats a number without trailing zeros. */
  public static String formatNumber(double value, int maxDecimals) {
    return BigDecimal.valueOf(value)
        .setScale(maxDecimals, RoundingMode.HALF_UP)
        .stripTrailingZeros()
        .toPlainString();
  }
}
