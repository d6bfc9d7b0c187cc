package labkit.course.reports;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import labkit.DuplicateKey;
import labkit.TextFile;
import labkit.UsageException;
import labkit.course.reports.AutograderPackager.Assignment;
import org.apache.commons.lang3.function.Failable;

/**
 * The settings of a PrairieLearn question. That host pulls only public images, so the question uses
 * a stock JDK. The grader goes in its {@code tests} folder, which only the grading container sees.
 */
public record PrairieLearnQuestion(Path folder) {

  static final String INFO_FILE = "info.json";
  static final String PRIVATE_FOLDER = "tests";

  /** Names its release of Ubuntu, because later ones replace the GNU tools that the scripts use. */
  private static final String IMAGE = "eclipse-temurin:25-jdk-noble";

  private static final String UNPINNED_IMAGE = "eclipse-temurin:25-jdk";
  private static final String ENTRY_POINT = "/grade/tests/grade.sh";

  public Path infoFile() {
    return folder.resolve(INFO_FILE);
  }

  /** The timeout in seconds, if the question exists and has one. */
  public Optional<Integer> timeout() {
    if (Files.notExists(infoFile())) {
      return Optional.empty();
    }
    return readGradingOptions().get("timeout") instanceof JsonPrimitive seconds
            && seconds.isNumber()
        ? Optional.of(seconds.getAsInt())
        : Optional.empty();
  }

  private JsonObject readGradingOptions() {
    String text = Failable.get(() -> TextFile.read(infoFile()));
    DuplicateKey.find(text)
        .ifPresent(key -> {
          throw new UsageException(key.describe(infoFile()));
        });
    try {
      JsonObject info = JsonParser.parseString(text).getAsJsonObject();
      return info.get("externalGradingOptions") instanceof JsonObject it ? it : new JsonObject();
    } catch (JsonParseException | IllegalStateException _) {
      throw new UsageException(infoFile() + " is not a valid JSON object");
    }
  }

  /**
   * The UUID depends only on the plan's name, so it stays the same when the rest of the plan
   * changes. Older servers grade nothing without {@code enabled}, and newer ones still accept it.
   */
  void create(Assignment assignment) throws IOException {
    UUID uuid = UUID.nameUUIDFromBytes(assignment.planName().getBytes(UTF_8));
    Files.writeString(
        infoFile(),
        """
        {
          "uuid": "%s",
          "title": "Raft",
          "topic": "Consensus",
          "type": "v3",
          "singleVariant": true,
          "gradingMethod": "External",
          "externalGradingOptions": {
            "enabled": true,
            "image": "%s",
            "entrypoint": "%s",
            "timeout": %d
          }
        }
        """
            .formatted(uuid, IMAGE, ENTRY_POINT, assignment.timeLimitSeconds()));
  }

  /** Warns of any setting in an existing question that keeps it from grading. */
  void check(Assignment assignment) {
    JsonObject options = readGradingOptions();
    String entryPoint = String.valueOf(options.get("entrypoint")); // a string or an array
    if (!entryPoint.contains(ENTRY_POINT)) {
      System.err.printf(
          "warning: the entrypoint in %s must run %s, in an image such as %s%n",
          infoFile(), ENTRY_POINT, IMAGE);
    }
    if (new JsonPrimitive(UNPINNED_IMAGE).equals(options.get("image"))) {
      System.err.printf(
          "warning: set the image in %s to %s, because %s moves to untested releases of Ubuntu%n",
          infoFile(), IMAGE, UNPINNED_IMAGE);
    }
    if (timeout().isEmpty()) {
      System.err.printf(
          "warning: set the timeout in %s to %d, or PrairieLearn stops grading after 30 s%n",
          infoFile(), assignment.timeLimitSeconds());
    }
  }
}
