package labkit.grader.grades;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.text.ParseException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.grader.grades.FileFormat.UnknownFormatException;

/**
 * Formats and parses a line of the grader's journal of completed runs: a format number, a checksum
 * and a run. Lines from the earliest releases have no format number.
 */
public final class JournalLine {

  private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().create();
  private static final Pattern LINE =
      Pattern.compile(
          "(?s)(?:\\{|" + FileFormat.SUPPORTED_PREFIX + ")\"check\":\"(.*?)\",\"run\":(.*)}");

  private JournalLine() {}

  public static String format(StoredRun run) {
    String json = GSON.toJson(run);
    int format = run.isSkipped() ? FileFormat.WITH_SKIPPED_RUNS : FileFormat.ORIGINAL;
    return "{\"format\":%s,\"check\":\"%s\",\"run\":%s}"
        .formatted(format, ShortHash.of(json), json);
  }

  /**
   * Parses a line, or throws a {@link ParseException} that says how it is corrupt. The location, a
   * file and line number, is only for messages.
   */
  public static StoredRun parse(String location, String line)
      throws ParseException, UnknownFormatException {
    Matcher matcher = LINE.matcher(line);
    if (!matcher.matches() || !matcher.group(1).equals(ShortHash.of(matcher.group(2)))) {
      throw new ParseException(describeCorruption(location, line), 0);
    }
    return JsonFile.convert(location, JsonParser.parseString(matcher.group(2)), StoredRun.class);
  }

  /** Checks the format first, so that a newer release's line is not reported as corrupt. */
  private static String describeCorruption(String location, String line)
      throws UnknownFormatException {
    if (!(JsonFile.parseOrJsonNull(line) instanceof JsonObject object)) {
      return "is truncated or corrupt";
    }
    FileFormat.requireSupported(location, object);
    if (!object.has("run")) {
      return "is corrupt: the field run is missing";
    }
    List<String> problems = JsonShape.problems(object.get("run"), StoredRun.class);
    return "is corrupt: "
        + (problems.isEmpty() ? "the checksum does not match" : problems.getFirst());
  }
}
