package labkit.grader.marks;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.io.IOException;
import java.util.List;

/**
 * The number of the format in which the grader stores files. It is the first field of each JSON
 * file that is read again, and of each line of a journal; without the field it is 1. A file with a
 * higher number is never changed.
 *
 * <p>Format 2 adds runs that do not apply: the outcome {@code SKIPPED} in a journal, and the field
 * {@code skipped} in a result. Only lines and results that have such runs get this number, so all
 * other files keep the bytes that earlier kits wrote.
 *
 * <p>An optional field needs no new number: a file without it keeps its bytes, and an older kit
 * refuses a file that has it, naming the field, instead of misreading it. The fields {@code
 * kitVersion} and {@code outdated} are optional.
 *
 * <p>A change after which an older kit would misread a file needs the next number:
 *
 * <ol>
 *   <li>Raise {@link #LATEST}, and write it in the files that use the change.
 *   <li>Convert what has an older number before its fields are checked: in {@link JsonFile#read},
 *       {@code PlanFile.read} and {@link JournalLine#parse}. Old lines of a journal keep their
 *       checksums.
 *   <li>Test that a folder of each older format can still be merged, and gives the same marks.
 * </ol>
 */
public final class FileFormat {

  static final int FIRST = 1;
  static final int WITH_SKIPPED_RUNS = 2;

  /** The highest number that this kit knows. */
  private static final int LATEST = WITH_SKIPPED_RUNS;

  private static final String FIELD = "format";
  private static final String SKIPPED = "skipped";
  private static final String OUTDATED = "outdated";

  /** Fields that are left out of a file when they are null. */
  private static final List<String> OPTIONAL = List.of("kitVersion", OUTDATED);

  /** Results without the field {@code outdated} store this exact value in {@code why} instead. */
  private static final JsonPrimitive LEGACY_OUTDATED =
      new JsonPrimitive("this mark is that of an earlier plan; runs for the new one are missing");

  /** A regular expression for the beginning of a line in a known format. */
  static final String KNOWN_START = "\\{\"" + FIELD + "\":[1-" + LATEST + "],";

  private FileFormat() {}

  /**
   * A file has a format, a field or a value that this kit does not know, so it must not be
   * replaced. The message is one sentence that names the file and the field.
   */
  public static final class UnknownFormatException extends IOException {

    private static final long serialVersionUID = 1;

    UnknownFormatException(String sentence) {
      super(sentence);
    }
  }

  /** Requires that this kit knows the format of a file or a line. */
  static void require(String place, JsonElement json) throws UnknownFormatException {
    JsonElement number = json instanceof JsonObject object ? object.get(FIELD) : null;
    if (number == null) {
      return;
    }
    if (!JsonShape.isWhole(number, FIRST, Long.MAX_VALUE)) {
      throw new UnknownFormatException(
          "%s: format must be a whole number, at least 1, not %s"
              .formatted(place, PlainText.line(number.toString(), 40)));
    }
    if (!JsonShape.isWhole(number, FIRST, LATEST)) {
      throw new UnknownFormatException(
          "%s uses format %s, but this kit supports only formats up to %d; use the newer kit that wrote the file"
              .formatted(place, PlainText.line(number.toString(), 40), LATEST));
    }
  }

  /** Requires the same, and removes the number. */
  static JsonElement unnumbered(String place, JsonElement json) throws UnknownFormatException {
    require(place, json);
    if (json instanceof JsonObject object) {
      object.remove(FIELD);
    }
    return json;
  }

  /** Adds the fields that an earlier format did not have. */
  static JsonElement upgraded(JsonElement json, Class<? extends Record> type) {
    if (type == SubmissionResult.class && json instanceof JsonObject result) {
      if (!result.has(SKIPPED)) {
        result.add(SKIPPED, new JsonArray());
      }
      if (result.get("why") instanceof JsonArray why && why.contains(LEGACY_OUTDATED)) {
        result.addProperty(OUTDATED, true);
      }
    }
    return json;
  }

  /** How a line in this format begins. */
  static String start(int format) {
    return "{\"" + FIELD + "\":" + format + ",";
  }

  /** A copy of an object in the earliest format that can hold it, beginning with that number. */
  static JsonObject numbered(JsonElement json) {
    JsonObject fields = json.getAsJsonObject();
    boolean hasSkipped = fields.get(SKIPPED) instanceof JsonArray runs && !runs.isEmpty();
    JsonObject numbered = new JsonObject();
    numbered.addProperty(FIELD, hasSkipped ? WITH_SKIPPED_RUNS : FIRST);
    fields.asMap().forEach(numbered::add);
    if (!hasSkipped) {
      numbered.remove(SKIPPED);
    }
    OPTIONAL.forEach(name -> numbered.asMap().remove(name, JsonNull.INSTANCE));
    return numbered;
  }
}
