package labkit.grader.marks;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Default grading settings for some tests: one line of {@code tests.txt}, whose header explains the
 * format.
 *
 * @param namePattern matches the names of the tests that the line applies to
 * @param attributes the line's keys and values, such as {@code after 3C}
 */
record TestMetadata(Pattern namePattern, Map<String, String> attributes) {

  private static final String FILE = "tests.txt";
  private static final Pattern LINE =
      Pattern.compile("[\\w*]+(?= )(?: in \\w+)?(?: floor [0-9.]+)?(?: after \\w+)?");

  private static final List<TestMetadata> ALL =
      readTable(FILE).stream().map(TestMetadata::parse).toList();

  /** Reads a resource in this package, skipping comments and blank lines. */
  static List<String> readTable(String resource) {
    try (InputStream file = TestMetadata.class.getResourceAsStream(resource)) {
      return new String(Objects.requireNonNull(file).readAllBytes(), UTF_8)
          .lines()
          .filter(line -> !line.isEmpty() && !line.startsWith("#"))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static TestMetadata parse(String line) {
    if (!LINE.matcher(line).matches()) {
      throw new IllegalArgumentException(FILE + " contains an invalid line: " + line);
    }
    String[] words = line.split(" ", -1);
    Map<String, String> attributes = new HashMap<>();
    for (int i = 1; i < words.length; i += 2) {
      attributes.put(words[i], words[i + 1]);
    }
    return new TestMetadata(Pattern.compile(words[0].replace("*", "\\w*")), attributes);
  }

  /** The tests that the file assigns to a part, such as 3C. Others go by their names' suffix. */
  static List<String> testsAssignedTo(String part) {
    return ALL.stream()
        .filter(test -> part.equals(test.attributes.get("in")))
        .map(test -> test.namePattern.pattern())
        .toList();
  }

  /** The fraction of seeds on which the test passes even if its part is unimplemented. */
  static double floor(String test) {
    return attribute(test, "floor").map(Double::valueOf).orElse(0.0);
  }

  /** The earlier part whose bugs also fail this test. */
  static Optional<String> prerequisitePart(String test) {
    return attribute(test, "after");
  }

  private static Optional<String> attribute(String test, String key) {
    return ALL.stream()
        .filter(known -> known.namePattern.matcher(test).matches())
        .flatMap(known -> Stream.ofNullable(known.attributes.get(key)))
        .findFirst();
  }
}
