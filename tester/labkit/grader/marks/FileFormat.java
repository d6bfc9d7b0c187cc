package labkit.grader.marks;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;

/**
 * The number of the format in which the grader stores files. It is the first field of each JSON
 * file that is read again, and of each line of a journal; without the field it is 1. A file with a
 * higher number is never changed.
 *
 * <p>A change after which an older kit would misread a file needs the next number:
 *
 * <ol>
 *   <li>Raise {@link #LATEST}. All files have the same number.
 *   <li>Convert what has an older number before its fields are checked: in {@link JsonFile#read},
 *       {@code PlanFile.read} and {@link JournalLine#parse}. Old lines of a journal keep their
 *       checksums.
 *   <li>Test that a folder of each older format can still be merged, and gives the same marks.
 * </ol>
 */
public final class FileFormat {

  /** The highest number that this kit knows, which it writes. */
  private static final int LATEST = 1;

  private static final String FIELD = "format";

  /** How a line with the latest number begins. */
  static final String START = "{\"" + FIELD + "\":" + LATEST + ",";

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
    if (number != null && !JsonShape.isWhole(number, 1, LATEST)) {
      throw new UnknownFormatException(
          "%s has format %s, but this kit knows formats up to %d only: use the newer kit that wrote it"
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

  /** A copy of an object that begins with the latest number. */
  static JsonObject numbered(JsonElement json) {
    JsonObject numbered = new JsonObject();
    numbered.addProperty(FIELD, LATEST);
    json.getAsJsonObject().asMap().forEach(numbered::add);
    return numbered;
  }
}
