package labkit.grader.grades;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.io.IOException;
import java.util.List;
import labkit.events.Report;
import labkit.events.Report.Role;

/**
 * Versions the grader's stored files. The format number is the first field of each JSON file and
 * journal line (a completed run), and defaults to 1. The grader never overwrites a file whose
 * format is too new.
 *
 * <p>Format 2 adds skipped runs, in which the solution never reached the state that the test
 * checks: the outcome {@code SKIPPED} in a journal, and the field {@code skipped} in a result. Only
 * lines and results with such runs use it.
 *
 * <p>An optional field, such as {@code kitVersion}, needs no new number, because a kit rejects a
 * field that it does not know instead of misreading the file.
 *
 * <p>If an older kit would misread a file after your change:
 *
 * <ol>
 *   <li>Raise {@link #LATEST}, and write it in the files that use the change.
 *   <li>Upgrade older files before their fields are checked, in {@link JsonFile#read}, {@code
 *       PlanFile.read} and {@link JournalLine#parse}. Old journal lines keep their checksums.
 *   <li>Test that a folder in each older format still yields the same grades.
 * </ol>
 */
public final class FileFormat {

  static final int ORIGINAL = 1;
  static final int WITH_SKIPPED_RUNS = 2;

  private static final int LATEST = WITH_SKIPPED_RUNS;

  private static final Gson GSON = new Gson();

  private static final String FORMAT_FIELD = "format";
  private static final String SKIPPED_FIELD = "skipped";
  private static final String OUTDATED_FIELD = "outdated";

  /** Earlier kits flagged an outdated grade with this exact sentence in {@code why}. */
  private static final JsonPrimitive LEGACY_OUTDATED =
      new JsonPrimitive("this mark is that of an earlier plan; runs for the new one are missing");

  /** A regular expression for the start of a journal line in a supported format. */
  static final String SUPPORTED_PREFIX = "\\{\"" + FORMAT_FIELD + "\":[1-" + LATEST + "],";

  private FileFormat() {}

  /**
   * A file has a format, field or value that this kit does not know, so it must not be overwritten.
   * The message names the file and the field.
   */
  public static final class UnknownFormatException extends IOException {

    UnknownFormatException(String message) {
      super(message);
    }
  }

  static void requireSupported(String location, JsonElement json) throws UnknownFormatException {
    JsonElement number = json instanceof JsonObject object ? object.get(FORMAT_FIELD) : null;
    if (number == null || JsonShape.isIntegerInRange(number, ORIGINAL, LATEST)) {
      return;
    }
    String shown = JsonShape.excerpt(number.toString());
    throw new UnknownFormatException(
        JsonShape.isIntegerInRange(number, ORIGINAL, Long.MAX_VALUE)
            ? "%s uses format %s, but this kit supports only formats up to %d; use the newer kit that wrote the file"
                .formatted(location, shown, LATEST)
            : "%s: format must be a positive integer, but it is %s".formatted(location, shown));
  }

  /** Checks that the format is supported, then removes its number. */
  static JsonElement removeFormatNumber(String location, JsonElement json)
      throws UnknownFormatException {
    requireSupported(location, json);
    if (json instanceof JsonObject object) {
      object.remove(FORMAT_FIELD);
    }
    return json;
  }

  /** Adds the fields that earlier kits did not write, and returns the modified argument. */
  static JsonElement upgrade(JsonElement json, Class<? extends Record> type) {
    if (type == SubmissionResult.class && json instanceof JsonObject result) {
      if (!result.has(SKIPPED_FIELD)) {
        result.add(SKIPPED_FIELD, new JsonArray());
      }
      if (result.get("why") instanceof JsonArray why && why.contains(LEGACY_OUTDATED)) {
        result.addProperty(OUTDATED_FIELD, true);
      }
    } else if (type == ReplaysFile.class
        && json instanceof JsonObject file
        && file.get("lines") instanceof JsonArray replays) {
      replays.asList().stream()
          .filter(JsonElement::isJsonObject)
          .forEach(it -> upgradeReplay(it.getAsJsonObject()));
    }
    return json;
  }

  /** What a replay printed, as kits before 2.0.0 stored it beside its {@code suspects}. */
  private record LegacyReport(String firstWrong, String reason, List<String> noteLines) {}

  /** Leaves a malformed field in place, so that it is reported. */
  private static void upgradeReplay(JsonObject replay) {
    Report report = Report.EMPTY;
    if (replay.has("report")
        && JsonShape.problems(replay.get("report"), LegacyReport.class).isEmpty()) {
      LegacyReport legacy = GSON.fromJson(replay.remove("report"), LegacyReport.class);
      replay.addProperty("firstWrong", legacy.firstWrong);
      report =
          Report.of(Role.MESSAGE, 0, legacy.reason).plus(Report.of(Role.NOTE, 0, legacy.noteLines));
    }
    if (replay.get("suspects") instanceof JsonPrimitive) {
      List<String> suspects = replay.remove("suspects").getAsString().lines().toList();
      report = report.plus(Report.of(Role.SUSPECT, Report.INDENT + Report.HANG, suspects));
    }
    if (!report.isEmpty()) {
      replay.add("printed", GSON.toJsonTree(report));
    }
  }

  /** A copy in the oldest format that can represent the object, with the format number first. */
  static JsonObject withFormatNumber(JsonElement json) {
    JsonObject fields = json.getAsJsonObject();
    boolean hasSkipped = fields.get(SKIPPED_FIELD) instanceof JsonArray runs && !runs.isEmpty();
    JsonObject versioned = new JsonObject();
    versioned.addProperty(FORMAT_FIELD, hasSkipped ? WITH_SKIPPED_RUNS : ORIGINAL);
    fields.asMap().forEach(versioned::add);
    if (!hasSkipped) {
      versioned.remove(SKIPPED_FIELD);
    }
    removeAbsentFields(versioned);
    return versioned;
  }

  /** Only missing points are written as null. Earlier kits do not know the optional fields. */
  private static void removeAbsentFields(JsonElement json) {
    if (json instanceof JsonObject object) {
      object.entrySet().removeIf(it -> it.getValue().isJsonNull() && !it.getKey().equals("points"));
      object.asMap().values().forEach(FileFormat::removeAbsentFields);
    } else if (json instanceof JsonArray array) {
      array.forEach(FileFormat::removeAbsentFields);
    }
  }
}
