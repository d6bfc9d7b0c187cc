package labkit.grader.marks;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats a plan for editing by hand: one line per test, with default values left out. The most
 * common number of seeds becomes a top-level field.
 */
final class PlanFormatter {

  private static final int MAX_LINE_LENGTH = 100;

  private PlanFormatter() {}

  /** Modifies its argument, which must have every field. */
  static String format(JsonObject plan) {
    List<JsonObject> tests =
        objects(plan, "parts").flatMap(part -> objects(part, "tests")).toList();
    JsonObject text = new JsonObject();
    plan.entrySet()
        .forEach(field -> {
          text.add(field.getKey(), field.getValue());
          if (field.getKey().equals("name") && !tests.isEmpty()) {
            JsonElement seeds = mostCommon(tests.stream().map(test -> test.get("seeds")).toList());
            text.add("seeds", seeds);
            tests.forEach(test -> removeIfEqual(test, "seeds", seeds));
          }
        });
    tests.forEach(test -> removeIfEqual(test, "floor", new JsonPrimitive(0.0)));
    objects(plan, "parts").forEach(part -> removeIfEqual(part, "needs", new JsonArray()));
    return prettyPrint(text, "");
  }

  /** Breaks ties in favor of the larger number. */
  private static JsonElement mostCommon(List<JsonElement> numbers) {
    return numbers.stream()
        .max(
            Comparator.<JsonElement>comparingInt(each -> Collections.frequency(numbers, each))
                .thenComparingInt(JsonElement::getAsInt))
        .orElseThrow();
  }

  private static Stream<JsonObject> objects(JsonObject json, String name) {
    return json.getAsJsonArray(name).asList().stream().map(JsonElement::getAsJsonObject);
  }

  private static void removeIfEqual(JsonObject json, String name, JsonElement value) {
    if (value.equals(json.get(name))) {
      json.remove(name);
    }
  }

  // ---- Pretty printing that keeps short values on one line

  private static String prettyPrint(JsonElement json, String indent) {
    String line = oneLine(json);
    boolean isLong = indent.length() + line.length() > MAX_LINE_LENGTH || indent.isEmpty();
    String deeper = indent + "  ";
    return switch (json) {
      case JsonObject object when isLong ->
          object.entrySet().stream()
              .map(field -> deeper + name(field) + prettyPrint(field.getValue(), deeper))
              .collect(Collectors.joining(",\n", "{\n", "\n" + indent + "}"));
      case JsonArray array when isLong ->
          array.asList().stream()
              .map(each -> deeper + prettyPrint(each, deeper))
              .collect(Collectors.joining(",\n", "[\n", "\n" + indent + "]"));
      default -> line;
    };
  }

  private static String oneLine(JsonElement json) {
    return switch (json) {
      case JsonObject object ->
          object.entrySet().stream()
              .map(field -> name(field) + oneLine(field.getValue()))
              .collect(Collectors.joining(", ", "{", "}"));
      case JsonArray array ->
          array.asList().stream()
              .map(PlanFormatter::oneLine)
              .collect(Collectors.joining(", ", "[", "]"));
      default -> json.toString().replaceFirst("^(\\d+)\\.0$", "$1");
    };
  }

  private static String name(Map.Entry<String, JsonElement> field) {
    return new JsonPrimitive(field.getKey()) + ": ";
  }
}
