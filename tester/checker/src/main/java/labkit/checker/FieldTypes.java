package labkit.checker;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Optional;
import labkit.events.OperationText;

/** Explains which field of a JSON object has the wrong type, which Gson's exceptions do not. */
final class FieldTypes {

  private FieldTypes() {}

  /** Describes the first wrongly typed value; empty if none, or if the text is not an object. */
  static Optional<String> firstMismatch(Gson gson, String text, Class<?> type) {
    JsonObject object = parseOrEmpty(gson, text);
    for (Field field : type.getDeclaredFields()) {
      JsonElement value = object.get(field.getName());
      if (value != null
          && !Modifier.isTransient(field.getModifiers())
          && !matchesType(gson, value, field.getType())) {
        String expected = describe(field.getType());
        String actual = OperationText.truncate(value.toString());
        return Optional.of(
            "\"%s\" must be %s, not %s".formatted(field.getName(), expected, actual));
      }
    }
    return Optional.empty();
  }

  /** Whether the field is an explicit JSON null, rather than missing or set. */
  static boolean isNull(Gson gson, String text, String field) {
    JsonElement value = parseOrEmpty(gson, text).get(field);
    return value != null && value.isJsonNull();
  }

  private static JsonObject parseOrEmpty(Gson gson, String text) {
    try {
      return gson.fromJson(text, JsonElement.class) instanceof JsonObject object
          ? object
          : new JsonObject();
    } catch (JsonParseException _) {
      return new JsonObject();
    }
  }

  // Parses the value's text again, because Gson would silently truncate a number in a JsonElement.
  private static boolean matchesType(Gson gson, JsonElement value, Class<?> type) {
    try {
      Object _ = gson.fromJson(value.toString(), type);
      return true;
    } catch (JsonParseException | NumberFormatException _) {
      return false;
    }
  }

  private static String describe(Class<?> type) {
    if (type == String.class) {
      return "a string";
    }
    if (type == Double.class) {
      return "a finite number";
    }
    return type == Integer.class ? "a 32-bit integer" : "a 64-bit integer";
  }
}
