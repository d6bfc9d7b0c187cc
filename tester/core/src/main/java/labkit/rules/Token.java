package labkit.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A piece of a test or of a table of choices that affects what it does. Layout, comments, imports
 * and a table's sentences yield no tokens.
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

  /** A question's only token is its question mark. */
  private static final Pattern TABLE =
      Pattern.compile(
          """
          ^\\h*\\#.* | ^.+(?=\\?\\h*$) | (?![-*]\\h|\\[\\d[A-Z]]|\\s).*=>
          | (?<token> [^\\s;&]+ | & )
          """,
          Pattern.COMMENTS | Pattern.MULTILINE);

  /** The tokens of a file with this name, or of some of its lines. */
  static List<Token> split(String file, String source) {
    List<Token> tokens = new ArrayList<>();
    Matcher match = (file.endsWith(".java") ? JAVA : TABLE).matcher(source);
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
