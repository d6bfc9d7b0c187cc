package labkit;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A key that occurs again in the same JSON object. Gson silently keeps the last value, so check any
 * file that people may edit.
 *
 * @param path such as {@code parts[0].name}
 * @param isRedundant whether it has the same value as before
 */
public record DuplicateKey(String path, int line, boolean isRedundant) {

  /** Searches at any depth, up to the first syntax error. */
  public static List<DuplicateKey> findAll(String json) {
    List<DuplicateKey> found = new ArrayList<>();
    Lines lines = new Lines(json);
    JsonReader reader = new JsonReader(lines);
    reader.setStrictness(Strictness.LENIENT);
    try {
      JsonElement _ = read(reader, lines, found);
    } catch (IOException | JsonParseException _) {
      // The caller's own parser reports that.
    }
    return found;
  }

  /** The first duplicate whose value differs from the earlier one. */
  public static Optional<DuplicateKey> firstConflict(String json) {
    return findAll(json).stream().filter(key -> !key.isRedundant).findFirst();
  }

  private static JsonElement read(JsonReader reader, Lines lines, List<DuplicateKey> found)
      throws IOException {
    return switch (reader.peek()) {
      case BEGIN_OBJECT -> readObject(reader, lines, found);
      case BEGIN_ARRAY -> {
        JsonArray array = new JsonArray();
        reader.beginArray();
        while (reader.hasNext()) {
          array.add(read(reader, lines, found));
        }
        reader.endArray();
        yield array;
      }
      default -> JsonParser.parseReader(reader);
    };
  }

  private static JsonObject readObject(JsonReader reader, Lines lines, List<DuplicateKey> found)
      throws IOException {
    JsonObject object = new JsonObject();
    reader.beginObject();
    while (reader.hasNext()) {
      String key = reader.nextName();
      JsonElement earlier = object.get(key);
      if (earlier == null) {
        object.add(key, read(reader, lines, found));
      } else {
        String path = reader.getPath().replaceFirst("^\\$\\.?", "");
        int line = lines.number;
        found.add(new DuplicateKey(path, line, earlier.equals(read(reader, lines, found))));
      }
    }
    reader.endObject();
    return object;
  }

  public String problem() {
    String shown = path.replaceAll("\\p{C}", "?");
    return "duplicate key %.200s; %s"
        .formatted(shown, isRedundant ? "remove one" : "merge the two values, or remove one");
  }

  /** The problem, preceded by its location. */
  public String describe(Object file) {
    return "%s, line %d: %s".formatted(file, line, problem());
  }

  /** Hands out at most one line at a time, because Gson has no getter for its own line. */
  private static final class Lines extends StringReader {
    private final String text;
    private int position;
    private int number = 1;

    Lines(String text) {
      super(text);
      this.text = text;
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
      int limit = Math.min(text.length(), position + length);
      int lineEnd = text.indexOf('\n', Math.min(position + 1, limit), limit);
      if (text.startsWith("\n", position)) {
        number++;
      }
      int count = super.read(buffer, offset, lineEnd < 0 ? length : lineEnd - position);
      position += Math.max(0, count);
      return count;
    }
  }
}
