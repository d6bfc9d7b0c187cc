package labkit.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A piece of a test that affects what it does. Layout, comments and imports yield no tokens.
 *
 * @param start its offset in the source
 */
record Token(String text, int start, int end) {

  private static final Pattern JAVA =
      Pattern.compile(
          """
          //.* | /\\*(?s:.*?)\\*/ | import\\s[^;]*;
          | (?<token> "{3}(?s:\\\\.|(?!"{3}).)*+"{3} | "(?:[^"\\\\\\n]|\\\\.)*+" | '(?:[^'\\\\\\n]|\\\\.)*+'
              | \\w+ | \\S )
          """,
          Pattern.COMMENTS);

  /** The tokens of a Java file, or of some of its lines. */
  static List<Token> split(String source) {
    List<Token> tokens = new ArrayList<>();
    Matcher match = JAVA.matcher(source);
    while (match.find()) {
      if (match.group("token") != null) {
        append(tokens, new Token(match.group(), match.start(), match.end()));
      }
    }
    return tokens;
  }

  /** Joins concatenated literals, because a formatter may break a long string anywhere. */
  private static void append(List<Token> tokens, Token next) {
    if (next.isString()
        && tokens.size() >= 2
        && tokens.getLast().text.equals("+")
        && tokens.get(tokens.size() - 2).isString()) {
      tokens.removeLast();
      Token first = tokens.removeLast();
      String joined = first.text.substring(0, first.text.length() - 1) + next.text.substring(1);
      tokens.add(new Token(joined, first.start, next.end));
    } else {
      tokens.add(next);
    }
  }

  private boolean isString() {
    return text.startsWith("\"");
  }
}
