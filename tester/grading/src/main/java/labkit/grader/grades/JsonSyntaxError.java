package labkit.grader.grades;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.lang3.StringUtils;

/** Turns Gson's syntax errors into plain messages that name the line and the likely cause. */
final class JsonSyntaxError {

  /** Gson reports the column just after the character that it rejects. */
  private static final Pattern LOCATION = Pattern.compile("at line (\\d+) column (\\d+)");

  private static final int MAX_EXCERPT_LENGTH = 40;

  private JsonSyntaxError() {}

  static String describe(String json, String gsonMessage) {
    Matcher location = LOCATION.matcher(gsonMessage);
    if (!location.find()) {
      return "invalid JSON";
    }
    int line = Integer.parseInt(location.group(1));
    List<String> lines = json.lines().toList();
    if (gsonMessage.contains("End of input") || line > lines.size()) {
      return "line "
          + lines.size()
          + ": unexpected end of file; a closing bracket or brace is missing";
    }
    String before = String.join("\n", lines.subList(0, line - 1));
    String current = lines.get(line - 1);
    // Subtract 1 because columns count from 1, and 1 more to get back to the rejected character.
    int errorIndex = Math.clamp(Integer.parseInt(location.group(2)) - 2, 0, current.length());
    String rest = current.substring(errorIndex).strip();
    String accepted = (before + current.substring(0, errorIndex)).strip();
    return "line " + line + ": " + reason(accepted, rest);
  }

  /** Guesses the cause from the text before the error and the rest of its line. */
  private static String reason(String before, String rest) {
    String excerpt = StringUtils.left(rest, MAX_EXCERPT_LENGTH);
    if (before.endsWith(",") && (rest.startsWith("]") || rest.startsWith("}"))) {
      return "trailing comma before '" + rest.charAt(0) + "'";
    }
    if (rest.startsWith("//") || rest.startsWith("/*") || rest.startsWith("#")) {
      return "JSON does not allow comments; remove this one";
    }
    if (rest.startsWith("'") || rest.startsWith("\u201C") || rest.startsWith("\u201D")) {
      return "strings must use \"straight double quotes\": " + excerpt;
    }
    if ((rest.startsWith("\"") || rest.startsWith("{")) && before.matches("(?s).*[\"}\\]\\w]")) {
      return "missing comma before " + excerpt;
    }
    return rest.isEmpty()
        ? "something is missing at the end of the line"
        : "invalid JSON starting at: " + excerpt;
  }
}
