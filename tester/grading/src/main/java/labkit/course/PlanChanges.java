package labkit.course;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.PlanFormatter;
import labkit.report.Screen;
import org.jspecify.annotations.Nullable;

/**
 * Tells an instructor how a command has changed a plan. It compares the plans as JSON, so it covers
 * every key, under the name that the file has for it.
 */
final class PlanChanges {

  private static final Gson GSON = new Gson();
  private static final String WHOLE_PLAN = "the plan";
  private static final int LINE_WIDTH = 110;
  private static final String INDENT = "  ";

  /** Each distinct change, with the tests or parts that it applies to. */
  private final Map<String, List<String>> ownersByChange = new LinkedHashMap<>();

  private PlanChanges() {}

  /** Changes an instructor's plan file, and prints what is different. */
  static void apply(Path file, Plan before, Plan after) throws IOException {
    if (!after.equals(before)) {
      PlanFile.update(file, after);
      System.out.println("changed " + file + ":");
      describe(before, after).forEach(System.out::println);
    }
  }

  /** Indented lines such as {@code seeds raised from 1 to 4: TestTortureVotes}. */
  static List<String> describe(Plan before, Plan after) {
    PlanChanges changes = new PlanChanges();
    Map<String, JsonObject> old = settingsByOwner(before);
    Map<String, JsonObject> now = settingsByOwner(after);
    for (String owner : Differences.unionOfKeys(old, now)) {
      changes.compare(owner, old.get(owner), now.get(owner));
    }
    return changes.ownersByChange.entrySet().stream()
        .map(change -> change.getKey() + owners(change.getValue()))
        .flatMap(line -> Screen.wrap(INDENT + line, INDENT.length(), LINE_WIDTH).stream())
        .toList();
  }

  private static String owners(List<String> owners) {
    return owners.equals(List.of(WHOLE_PLAN)) ? "" : ": " + String.join(", ", owners);
  }

  private static Map<String, JsonObject> settingsByOwner(Plan plan) {
    Map<String, JsonObject> settings = new LinkedHashMap<>();
    settings.put(WHOLE_PLAN, settingsOf(plan, "parts"));
    for (LabPart part : plan.parts()) {
      settings.put("part " + part.name(), settingsOf(part, "tests"));
      part.tests()
          .forEach(test -> {
            JsonObject ofTest = settingsOf(test, "name");
            ofTest.addProperty("part", part.name());
            settings.put(test.name(), ofTest);
          });
    }
    return settings;
  }

  private static JsonObject settingsOf(Object owner, String omittedKey) {
    JsonObject settings = GSON.toJsonTree(owner).getAsJsonObject();
    settings.remove(omittedKey);
    return settings;
  }

  private void compare(String owner, @Nullable JsonObject before, @Nullable JsonObject after) {
    if (before == null || after == null) {
      add(before == null ? "added" : "removed", owner);
      return;
    }
    for (String key : Differences.unionOfKeys(before.asMap(), after.asMap())) {
      JsonElement old = before.get(key);
      JsonElement now = after.get(key);
      if (old == null || !old.equals(now)) {
        add("%s %s from %s to %s".formatted(key, verb(old, now), shown(old), shown(now)), owner);
      }
    }
  }

  private void add(String change, String owner) {
    ownersByChange.computeIfAbsent(change, _ -> new ArrayList<>()).add(owner);
  }

  private static String verb(@Nullable JsonElement before, @Nullable JsonElement after) {
    if (before == null || after == null || !isNumber(before) || !isNumber(after)) {
      return "changed";
    }
    return after.getAsDouble() > before.getAsDouble() ? "raised" : "lowered";
  }

  private static boolean isNumber(JsonElement value) {
    return value.isJsonPrimitive() && value.getAsJsonPrimitive().isNumber();
  }

  private static String shown(@Nullable JsonElement value) {
    return value == null ? "nothing" : PlanFormatter.oneLine(value);
  }
}
