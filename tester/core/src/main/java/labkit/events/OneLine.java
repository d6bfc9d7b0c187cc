package labkit.events;

import java.util.Locale;

/**
 * Makes any text fit into one short line. A student's message may be a megabyte long and may
 * contain line ends or terminal control codes.
 */
public final class OneLine {

  private static final String MORE = "…";

  /** The usual length of a line. */
  public static final int CHARACTERS = 200;

  private OneLine() {}

  /** The text with control characters made visible, cut to {@link #CHARACTERS}. */
  public static String of(String text) {
    return of(text, CHARACTERS);
  }

  /** The text with control characters made visible, cut to at most {@code most} characters. */
  public static String of(String text, int most) {
    StringBuilder line = new StringBuilder(Math.min(text.length(), most));
    for (int i = 0; i < text.length(); ) {
      int character = text.codePointAt(i);
      append(line, character);
      i += Character.charCount(character);
      if (line.length() > most) {
        return cutTo(line, most);
      }
    }
    return line.toString();
  }

  /** The text if it is short enough, else its beginning and the size of the whole in bytes. */
  public static String cut(String text, int most, int bytes) {
    if (text.length() <= most) {
      return text;
    }
    return text.substring(0, wholeCharacters(text, most))
        + String.format(Locale.ROOT, "%s (%,d bytes)", MORE, bytes);
  }

  private static String cutTo(StringBuilder line, int most) {
    line.setLength(wholeCharacters(line, Math.max(0, most - MORE.length())));
    return line.append(MORE).toString();
  }

  // Does not cut between the two chars of a surrogate pair.
  private static int wholeCharacters(CharSequence text, int length) {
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
    if (character >= ' ' && character < 0x7f) {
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
}
