package labkit;

import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/**
 * A key that occurs again in the same JSON object. Gson silently keeps the last value, so check any
 * file that people may edit.
 *
 * @param path such as {@code parts[0].name}
 */
public record DuplicateKey(String path, int line) {

  /** Accepts what Gson's lenient mode lets people write, to find the duplicates after it. */
  private static final JsonFactory JSON =
      JsonFactory.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(
              JsonReadFeature.ALLOW_JAVA_COMMENTS,
              JsonReadFeature.ALLOW_YAML_COMMENTS,
              JsonReadFeature.ALLOW_SINGLE_QUOTES,
              JsonReadFeature.ALLOW_UNQUOTED_PROPERTY_NAMES)
          .build();

  /** The first one at any depth. A syntax error ends the search; the caller's parser reports it. */
  public static Optional<DuplicateKey> find(String json) {
    try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), json)) {
      try {
        parser.nextToken();
        parser.skipChildren();
      } catch (JacksonException e) {
        if (e.getOriginalMessage().startsWith("Duplicate")) { // it has no type of its own
          String path = pathOf(parser.streamReadContext()).replaceFirst("^\\.", "");
          return Optional.of(new DuplicateKey(path, parser.currentLocation().getLineNr()));
        }
      }
      return Optional.empty();
    }
  }

  private static String pathOf(TokenStreamContext place) {
    if (place.inRoot()) {
      return "";
    }
    return pathOf(place.getParent())
        + (place.inArray() ? "[" + place.getCurrentIndex() + "]" : "." + place.currentName());
  }

  public String problem() {
    return "duplicate key %.200s; merge the two values, or remove one"
        .formatted(path.replaceAll("\\p{C}", "?"));
  }

  /** The problem, preceded by its location. */
  public String describe(Object file) {
    return "%s, line %d: %s".formatted(file, line, problem());
  }
}
