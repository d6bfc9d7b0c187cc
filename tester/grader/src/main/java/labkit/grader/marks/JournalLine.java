package labkit.grader.marks;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.text.ParseException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.grader.marks.FileFormat.UnknownFormatException;

/**
 * Formats and parses a line of a journal: the number of its format, a checksum, and a run. The
 * first lines that were written have no number.
 */
final class JournalLine {

  private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().create();
  private static final Pattern LINE =
      Pattern.compile(
          "(?s)(?:\\{|" + FileFormat.KNOWN_START + ")\"check\":\"(.*?)\",\"run\":(.*)}");

  private JournalLine() {}

  /** The line, without a line end. */
  static String of(DecidedRun run) {
    String json = GSON.toJson(run);
    String start =
        FileFormat.start(run.isSkipped() ? FileFormat.WITH_SKIPPED_RUNS : FileFormat.FIRST);
    return "%s\"check\":\"%s\",\"run\":%s}".formatted(start, ShortHash.of(json), json);
  }

  /**
   * Parses a line; {@code place} is the file and the number of the line.
   *
   * @throws ParseException if the line is damaged; the message says how
   */
  static DecidedRun parse(String place, String line) throws ParseException, UnknownFormatException {
    Matcher parts = LINE.matcher(line);
    if (!parts.matches() || !parts.group(1).equals(ShortHash.of(parts.group(2)))) {
      throw new ParseException(damage(place, line), 0);
    }
    return JsonFile.convert(place, JsonParser.parseString(parts.group(2)), DecidedRun.class);
  }

  /** Another kit's line may look different, but it has the number of its format. */
  private static String damage(String place, String line) throws UnknownFormatException {
    if (!(JsonFile.parse(line) instanceof JsonObject object)) {
      return "is truncated or corrupt";
    }
    FileFormat.require(place, object);
    if (!object.has("run")) {
      return "is corrupt: the field run is missing";
    }
    List<String> problems = JsonShape.problems(object.get("run"), DecidedRun.class);
    return "is corrupt: "
        + (problems.isEmpty() ? "the checksum does not match" : problems.getFirst());
  }
}
