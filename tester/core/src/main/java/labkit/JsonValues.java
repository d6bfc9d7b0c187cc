package labkit;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.io.Reader;
import java.util.ArrayList;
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
    List<String> values = new ArrayList<>();
    collect(json, values);
    return values;
  }

  private static void collect(JsonElement json, List<String> values) {
    switch (json) {
      case JsonPrimitive value -> values.add(value.getAsString());
      case JsonObject object -> object.entrySet().forEach(it -> collect(it.getValue(), values));
      case JsonArray array -> array.forEach(it -> collect(it, values));
      default -> {}
    }
  }
}
