package labkit.solution;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Identifies the code in a Java source file, regardless of its comments and formatting. */
public final class SourceFingerprint {

  /**
   * Matches a comment or a token. An unterminated comment or literal matches too, and no repetition
   * backtracks, so that any input takes linear time.
   */
  private static final Pattern TOKEN =
      Pattern.compile(
          String.join(
              "|",
              "//[^\\r\\n]*+",
              "/\\*(?:[^*]++|\\*(?!/))*+(?:\\*/)?",
              "\"\"\"(?:[^\"\\\\]|\\\\.|\"(?!\"\"))*+(?:\"\"\")?",
              "\"(?:[^\"\\\\]|\\\\.)*+\"?",
              "'(?:[^'\\\\]|\\\\.)*+'?",
              "\\p{javaJavaIdentifierPart}++",
              "\\S"),
          Pattern.DOTALL);

  private SourceFingerprint() {}

  /** A hash of the source's tokens. It is not meant to resist deliberate collisions. */
  public static String of(String source) {
    String tokens =
        tokens(source.replace("\r\n", "\n").replace('\r', '\n')).collect(Collectors.joining(" "));
    return UUID.nameUUIDFromBytes(tokens.getBytes(UTF_8)).toString();
  }

  /** The source's tokens, without its comments. */
  public static Stream<String> tokens(String source) {
    return TOKEN
        .matcher(source)
        .results()
        .map(MatchResult::group)
        .filter(token -> !token.startsWith("//") && !token.startsWith("/*"));
  }
}
