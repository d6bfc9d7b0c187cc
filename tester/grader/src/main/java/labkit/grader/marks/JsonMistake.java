package labkit.grader.marks;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Says in plain words where a text is no JSON, and why if that is one of the usual reasons. */
final class JsonMistake {

  /** How Gson's messages end. Its column is that of the character behind the one it rejects. */
  private static final Pattern PLACE = Pattern.compile("at line (\\d+) column (\\d+)");

  private JsonMistake() {}

  /** Describes the mistake in a text for which Gson has this message. */
  static String describe(String text, String message) {
    Matcher place = PLACE.matcher(message);
    if (!place.find()) {
      return "invalid JSON";
    }
    int line = Integer.parseInt(place.group(1));
    List<String> lines = text.lines().toList();
    if (message.contains("End of input") || line > lines.size()) {
      return "line "
          + lines.size()
          + ": unexpected end of file; a closing bracket or brace is missing";
    }
    String before = String.join("\n", lines.subList(0, line - 1));
    String current = lines.get(line - 1);
    int rejected = Math.clamp(Integer.parseInt(place.group(2)) - 2, 0, current.length());
    String rest = current.substring(rejected).strip();
    return "line " + line + ": " + reason((before + current.substring(0, rejected)).strip(), rest);
  }

  private static String reason(String before, String rest) {
    if (before.endsWith(",") && (rest.startsWith("]") || rest.startsWith("}"))) {
      return "trailing comma before '" + rest.charAt(0) + "'";
    }
    if (rest.startsWith("//") || rest.startsWith("/*") || rest.startsWith("#")) {
      return "JSON does not allow comments; remove this one";
    }
    if (rest.startsWith("'") || rest.startsWith("\u201C") || rest.startsWith("\u201D")) {
      return "strings must use \"straight double quotes\": " + beginning(rest);
    }
    if ((rest.startsWith("\"") || rest.startsWith("{")) && before.matches("(?s).*[\"}\\]\\w]")) {
      return "missing comma before " + beginning(rest);
    }
    return rest.isEmpty()
        ? "something is missing at the end of the line"
        : "invalid JSON starting at: " + beginning(rest);
  }

  private static String beginning(String rest) {
    return rest.substring(0, Math.min(rest.length(), 40));
  }
}
