package labkit.grader.grades;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Formats a grading plan for editing by hand: one line per test, with default values left out. The
 * most common number of seeds becomes a top-level field.
 */
public final class PlanFormatter {

  private static final int MAX_LINE_LENGTH = 100;

  private PlanFormatter() {}

  /** Formats a plan with all fields present. Modifies {@code plan}, by removing default values. */
  static String format(JsonObject plan) {
    List<JsonObject> parts = PlanFile.objectsIn(plan, "parts");
    List<JsonObject> tests =
        parts.stream().flatMap(part -> PlanFile.objectsIn(part, "tests").stream()).toList();
    JsonObject compactPlan = new JsonObject();
    for (String field : plan.keySet()) {
      compactPlan.add(field, plan.get(field));
      if (field.equals("name") && !tests.isEmpty()) { // "seeds" goes right after "name"
        JsonElement seeds = mostCommon(tests.stream().map(test -> test.get("seeds")).toList());
        compactPlan.add("seeds", seeds);
        tests.forEach(test -> removeIfEqual(test, "seeds", seeds));
      }
    }
    tests.forEach(PlanFormatter::removeZeroFloor);
    parts.forEach(part -> removeIfEqual(part, "needs", new JsonArray()));
    return prettyPrint(compactPlan, "");
  }

  /** Breaks ties in favor of the larger number. */
  private static JsonElement mostCommon(List<JsonElement> numbers) {
    return numbers.stream()
        .max(
            Comparator.<JsonElement>comparingInt(each -> Collections.frequency(numbers, each))
                .thenComparingInt(JsonElement::getAsInt))
        .orElseThrow();
  }

  /** A zero that overrides the test's known floor has to stay. */
  private static void removeZeroFloor(JsonObject test) {
    if (TestMetadata.floor(test.get("name").getAsString()) == 0) {
      removeIfEqual(test, "floor", new JsonPrimitive(0.0));
    }
  }

  private static void removeIfEqual(JsonObject json, String name, JsonElement value) {
    if (value.equals(json.get(name))) {
      json.remove(name);
    }
  }

  // ---- Pretty printing that keeps short values on one line

  private static String prettyPrint(JsonElement json, String indent) {
    String line = oneLine(json);
    boolean shouldWrap = indent.length() + line.length() > MAX_LINE_LENGTH || indent.isEmpty();
    String innerIndent = indent + "  ";
    return switch (json) {
      case JsonObject object when shouldWrap ->
          object.entrySet().stream()
              .map(field ->
                  innerIndent + keyPrefix(field) + prettyPrint(field.getValue(), innerIndent))
              .collect(Collectors.joining(",\n", "{\n", "\n" + indent + "}"));
      case JsonArray array when shouldWrap ->
          array.asList().stream()
              .map(each -> innerIndent + prettyPrint(each, innerIndent))
              .collect(Collectors.joining(",\n", "[\n", "\n" + indent + "]"));
      default -> line;
    };
  }

  /** A test's entry, to be pasted into any plan. It names its seeds, since plans' defaults vary. */
  public static String entryOf(Plan.PlannedTest test) {
    JsonObject entry = new Gson().toJsonTree(test).getAsJsonObject();
    removeZeroFloor(entry);
    return oneLine(entry);
  }

  public static String oneLine(JsonElement json) {
    return switch (json) {
      case JsonObject object ->
          object.entrySet().stream()
              .map(field -> keyPrefix(field) + oneLine(field.getValue()))
              .collect(Collectors.joining(", ", "{", "}"));
      case JsonArray array ->
          array.asList().stream()
              .map(PlanFormatter::oneLine)
              .collect(Collectors.joining(", ", "[", "]"));
      default -> json.toString().replaceFirst("^(\\d+)\\.0$", "$1"); // 2.0 becomes 2
    };
  }

  private static String keyPrefix(Map.Entry<String, JsonElement> field) {
    return new JsonPrimitive(field.getKey()) + ": ";
  }
}
