package labkit;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.io.Reader;
import java.util.List;

/** Lists a message's strings, numbers and booleans, whatever its fields are called. */
public final class JsonValues {

  private JsonValues() {}

  /** Empty if the text is not valid JSON. */
  public static List<String> of(String json) {
    try {
      return of(JsonParser.parseReader(Reader.of(json)));
    } catch (JsonParseException _) {
      return List.of();
    }
  }

  public static List<String> of(JsonElement json) {
    return switch (json) {
      case JsonObject object ->
          object.asMap().values().stream().flatMap(it -> of(it).stream()).toList();
      case JsonArray array -> array.asList().stream().flatMap(it -> of(it).stream()).toList();
      default -> json.isJsonNull() ? List.of() : List.of(json.getAsString());
    };
  }
}
