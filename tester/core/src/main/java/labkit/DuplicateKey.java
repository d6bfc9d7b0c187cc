package labkit;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import java.io.IOException;
import java.io.Reader;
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
    JsonReader reader = new JsonReader(Reader.of(json));
    reader.setStrictness(Strictness.LENIENT);
    try {
      JsonElement _ = read(reader, found);
    } catch (IOException | JsonParseException _) {
      // The caller's own parser reports that.
    }
    return found;
  }

  /** The first duplicate whose value differs from the earlier one. */
  public static Optional<DuplicateKey> firstConflict(String json) {
    return findAll(json).stream().filter(key -> !key.isRedundant).findFirst();
  }

  private static JsonElement read(JsonReader reader, List<DuplicateKey> found) throws IOException {
    return switch (reader.peek()) {
      case BEGIN_OBJECT -> readObject(reader, found);
      case BEGIN_ARRAY -> {
        JsonArray array = new JsonArray();
        reader.beginArray();
        while (reader.hasNext()) {
          array.add(read(reader, found));
        }
        reader.endArray();
        yield array;
      }
      default -> JsonParser.parseReader(reader);
    };
  }

  private static JsonObject readObject(JsonReader reader, List<DuplicateKey> found)
      throws IOException {
    JsonObject object = new JsonObject();
    reader.beginObject();
    while (reader.hasNext()) {
      String key = reader.nextName();
      JsonElement earlier = object.get(key);
      if (earlier == null) {
        object.add(key, read(reader, found));
      } else {
        String path = reader.getPath().replaceFirst("^\\$\\.?", "");
        // Gson has no getter for the line.
        int line = Integer.parseInt(reader.toString().replaceFirst("(?s).*? line (\\d+).*", "$1"));
        found.add(new DuplicateKey(path, line, earlier.equals(read(reader, found))));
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
}
