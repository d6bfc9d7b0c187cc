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
 * The text of a plan for people who edit it: a line for each test, and nothing that a test only
 * repeats. The number of seeds that most tests have is a field of the plan.
 */
final class PlanText {

  private static final int LONGEST_LINE = 100;

  private PlanText() {}

  /** The text of a plan with all its fields. Changes the plan. */
  static String of(JsonObject plan) {
    List<JsonObject> tests =
        objects(plan, "parts").flatMap(part -> objects(part, "tests")).toList();
    JsonObject text = new JsonObject();
    plan.entrySet()
        .forEach(field -> {
          text.add(field.getKey(), field.getValue());
          if (field.getKey().equals("name") && !tests.isEmpty()) {
            JsonElement seeds = mostCommon(tests.stream().map(test -> test.get("seeds")).toList());
            text.add("seeds", seeds);
            tests.forEach(test -> removeIf(test, "seeds", seeds));
          }
        });
    tests.forEach(test -> removeIf(test, "floor", new JsonPrimitive(0.0)));
    objects(plan, "parts").forEach(part -> removeIf(part, "needs", new JsonArray()));
    return text(text, "");
  }

  /** The largest of the most common numbers. */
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

  private static void removeIf(JsonObject json, String name, JsonElement value) {
    if (value.equals(json.get(name))) {
      json.remove(name);
    }
  }

  // ---- JSON in which what is short is in one line

  private static String text(JsonElement json, String indent) {
    String line = line(json);
    boolean isLong = indent.length() + line.length() > LONGEST_LINE || indent.isEmpty();
    String deeper = indent + "  ";
    return switch (json) {
      case JsonObject object when isLong ->
          object.entrySet().stream()
              .map(field -> deeper + name(field) + text(field.getValue(), deeper))
              .collect(Collectors.joining(",\n", "{\n", "\n" + indent + "}"));
      case JsonArray array when isLong ->
          array.asList().stream()
              .map(each -> deeper + text(each, deeper))
              .collect(Collectors.joining(",\n", "[\n", "\n" + indent + "]"));
      default -> line;
    };
  }

  private static String line(JsonElement json) {
    return switch (json) {
      case JsonObject object ->
          object.entrySet().stream()
              .map(field -> name(field) + line(field.getValue()))
              .collect(Collectors.joining(", ", "{", "}"));
      case JsonArray array ->
          array.asList().stream().map(PlanText::line).collect(Collectors.joining(", ", "[", "]"));
      default -> json.toString().replaceFirst("^(\\d+)\\.0$", "$1");
    };
  }

  private static String name(Map.Entry<String, JsonElement> field) {
    return new JsonPrimitive(field.getKey()) + ": ";
  }
}
