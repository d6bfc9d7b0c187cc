package labkit.grader.marks;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.regex.Pattern;

/** Makes texts from a submission safe for other programs. */
public final class PlainText {

  // Control and formatting characters, and unpaired surrogates, which cannot be encoded.
  private static final Pattern UNSHOWABLE =
      Pattern.compile("[\\p{Cntrl}\\p{Cf}\\p{Cs}\\p{Cn}\\p{Co}\\x{2028}\\x{2029}&&[^\\n\\t]]");

  private PlainText() {}

  /** The text without control characters except line ends and tabs, cut to a length. */
  public static String of(String text, int mostCharacters) {
    String shown = UNSHOWABLE.matcher(text.replace("\r\n", "\n")).replaceAll("\uFFFD");
    if (shown.length() <= mostCharacters) {
      return shown;
    }
    int end = Character.isHighSurrogate(shown.charAt(mostCharacters - 1)) ? 1 : 0;
    return shown.substring(0, mostCharacters - end) + "…";
  }

  public static String line(String text, int mostCharacters) {
    return of(text.strip().replaceAll("\\s+", " "), mostCharacters);
  }

  /** A number with at most this many digits after the point, and no trailing zeros. */
  public static String number(double value, int digits) {
    return BigDecimal.valueOf(value)
        .setScale(digits, RoundingMode.HALF_UP)
        .stripTrailingZeros()
        .toPlainString();
  }
}
