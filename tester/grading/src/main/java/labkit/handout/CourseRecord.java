package labkit.handout;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonDeserializer;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSerializer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.files.FileTree;
import labkit.grader.grades.Plan;
import labkit.grader.grades.PlanFile;
import labkit.handout.git.KitCheckout;
import org.apache.commons.io.function.Uncheck;
import org.jspecify.annotations.Nullable;

/**
 * Everything that has shaped the handouts in a {@link StudentRepository}. It is committed there, so
 * that any checkout of the kit can publish the next update. Students can read it, so it has no
 * waivers, and {@link SecretNames} hides the names of secret tests.
 *
 * @param kit null if {@link RecordMigration} has made this record, or nothing is published yet
 * @param packages every package that students have been given, as skeletons or precompiled
 * @param files the files that an update may replace or delete
 */
record CourseRecord(@Nullable Kit kit, Course course, List<String> packages, List<String> files) {

  static final String PATH = "build/handout.json";
  static final CourseRecord EMPTY = new CourseRecord(null, Course.EMPTY, List.of(), List.of());

  private static final String FORMAT_KEY = "format";
  private static final int FORMAT = 2;

  private static final Gson GSON =
      new GsonBuilder()
          .registerTypeAdapter(
              Plan.class,
              (JsonSerializer<Plan>) (plan, _, _) -> JsonParser.parseString(PlanFile.format(plan)))
          .registerTypeAdapter(
              Plan.class,
              (JsonDeserializer<Plan>)
                  (json, _, _) -> Uncheck.get(() -> PlanFile.fromJson(Path.of(PATH), json)))
          .disableHtmlEscaping()
          .setPrettyPrinting()
          .create();

  /** The kit that the last handout came from. */
  record Kit(String version, Revision revision, KitCheckout.State state) {}

  CourseRecord {
    Objects.requireNonNull(course);
    packages = List.copyOf(packages);
    files = List.copyOf(files);
  }

  /** A record without a number has format 1. Throws if this kit cannot read it. */
  static int formatOf(String text, Path file) {
    int format;
    try {
      JsonObject json = JsonParser.parseString(text).getAsJsonObject();
      format = json.has(FORMAT_KEY) ? json.get(FORMAT_KEY).getAsInt() : 1;
    } catch (RuntimeException _) {
      throw damaged(file);
    }
    if (format > FORMAT) {
      throw new UsageException("REPO: a newer kit wrote %s; update this one".formatted(file));
    }
    return format;
  }

  static CourseRecord parse(String text, Path file, ProjectLayout project) throws IOException {
    UnaryOperator<String> unmask = SecretNames.unmasking(text, project);
    try {
      CourseRecord record =
          GSON.fromJson(mapStrings(JsonParser.parseString(text), unmask), CourseRecord.class);
      if (record.course.assignments().isEmpty()) {
        throw damaged(file);
      }
      return record;
    } catch (RuntimeException _) { // what Gson throws if a constructor rejects a missing field
      throw damaged(file);
    }
  }

  /** A text as it appears in the file. */
  static String quote(String text) {
    return GSON.toJson(text);
  }

  static UsageException damaged(Path file) {
    return new UsageException("REPO: %s is damaged; restore an earlier version".formatted(file));
  }

  void writeTo(Path folder, ProjectLayout project) throws IOException {
    JsonObject json = new JsonObject();
    json.addProperty(FORMAT_KEY, FORMAT);
    json.asMap().putAll(GSON.toJsonTree(this).getAsJsonObject().asMap());
    JsonElement masked = mapStrings(json, SecretNames.masking(course, project));
    Files.writeString(FileTree.withParents(folder.resolve(PATH)), GSON.toJson(masked) + "\n");
  }

  private static JsonElement mapStrings(JsonElement json, UnaryOperator<String> change) {
    switch (json) {
      case JsonObject object -> object.asMap().replaceAll((_, value) -> mapStrings(value, change));
      case JsonArray array -> array.asList().replaceAll(value -> mapStrings(value, change));
      case JsonPrimitive text when text.isString() -> {
        return new JsonPrimitive(change.apply(text.getAsString()));
      }
      default -> {}
    }
    return json;
  }
}
