package labkit.events;

import java.util.Arrays;
import java.util.Locale;

/**
 * Fits any text on one short line. A student's message may be a megabyte long, and may contain line
 * breaks or terminal control codes.
 */
public final class OneLine {

  private static final String ELLIPSIS = "…";

  public static final int DEFAULT_LENGTH = 200;

  private OneLine() {}

  public static String of(String text) {
    return of(text, DEFAULT_LENGTH);
  }

  /** Escapes invisible characters, and truncates to {@code maxLength}, including the ellipsis. */
  public static String of(String text, int maxLength) {
    StringBuilder line = new StringBuilder(Math.min(text.length(), maxLength));
    for (int i = 0; i < text.length(); ) {
      int character = text.codePointAt(i);
      append(line, character);
      i += Character.charCount(character);
      if (line.length() > maxLength) {
        line.setLength(safeLength(line, Math.max(0, maxLength - ELLIPSIS.length())));
        return line.append(ELLIPSIS).toString();
      }
    }
    return line.toString();
  }

  /** Truncates long text and appends its full size. Does not escape anything. */
  public static String abbreviate(String text, int maxLength, int fullBytes) {
    if (text.length() <= maxLength) {
      return text;
    }
    return text.substring(0, safeLength(text, maxLength))
        + String.format(Locale.ROOT, "%s (%,d bytes)", ELLIPSIS, fullBytes);
  }

  // Shortens the length by one if cutting there would split a surrogate pair.
  private static int safeLength(CharSequence text, int length) {
    return length > 0 && Character.isHighSurrogate(text.charAt(length - 1)) ? length - 1 : length;
  }

  private static void append(StringBuilder line, int character) {
    switch (character) {
      case '\n' -> line.append("\\n");
      case '\r' -> line.append("\\r");
      case '\t' -> line.append("\\t");
      default -> {
        if (isInvisible(character)) {
          line.append(String.format(Locale.ROOT, "\\u%04x", character));
        } else {
          line.appendCodePoint(character);
        }
      }
    }
  }

  private static boolean isInvisible(int character) {
    if (character >= ' ' && character < 0x7f) { // a shortcut for printable ASCII
      return false;
    }
    return switch (Character.getType(character)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.SURROGATE ->
          true;
      default -> false;
    };
  }

  /** Keeps both ends of a long string, because appending changes only its end. */
  public static String withoutMiddle(String text, int length) {
    int half = length / 2;
    return text.length() <= length
        ? text
        : text.substring(0, half) + "…" + text.substring(text.length() - half);
  }

  /**
   * Like {@link #of}, but skips a long start that the other text shares, to show the difference.
   */
  public static String contrast(String text, String other, int maxLength) {
    int common = Arrays.mismatch(text.toCharArray(), other.toCharArray());
    if (common < 2 * maxLength / 3 || Math.max(text.length(), other.length()) <= maxLength) {
      return of(text, maxLength);
    }
    return of(ELLIPSIS + text.substring(safeLength(text, common - maxLength / 2)), maxLength);
  }
}
