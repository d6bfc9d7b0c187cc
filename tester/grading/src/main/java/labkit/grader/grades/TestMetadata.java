package labkit.grader.grades;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toUnmodifiableList;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.Resources;
import org.apache.commons.lang3.Validate;

/**
 * Default grading settings for some tests: one line of {@code tests.txt}, whose header explains the
 * format.
 *
 * @param namePattern matches the names of the tests that the line applies to
 * @param line the parsed line, with a named regex group for each setting
 */
record TestMetadata(Pattern namePattern, MatchResult line) {

  private static final Pattern LINE =
      Pattern.compile(
          "([\\w*]+)(?= )(?: in (?<in>\\w+))?(?: floor (?<floor>[0-9.]+))?(?: after (?<after>\\w+))?"
              + "(?: seeds (?<seeds>\\d+))?");

  private static final List<TestMetadata> ALL =
      readTable("tests.txt", LINE)
          .map(line -> new TestMetadata(Pattern.compile(line.group(1).replace("*", ".*")), line))
          .toList();

  private static final Map<String, List<String>> TESTS_BY_PART =
      ALL.stream()
          .filter(test -> test.line.group("in") != null)
          .collect(
              groupingBy(
                  test -> test.line.group("in"),
                  mapping(test -> test.namePattern.pattern(), toUnmodifiableList())));

  /** Parses the lines of a resource in this package, skipping comments and blank lines. */
  static Stream<MatchResult> readTable(String resource, Pattern lineFormat) {
    return Resources.text(TestMetadata.class, resource)
        .lines()
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .map(line -> {
          Matcher match = lineFormat.matcher(line);
          Validate.isTrue(match.matches(), "%s contains an invalid line: %s", resource, line);
          return match.toMatchResult();
        });
  }

  /** Only the tests that the file explicitly assigns to a lab part, such as 3C. */
  static List<String> testsAssignedTo(String part) {
    return TESTS_BY_PART.getOrDefault(part, List.of());
  }

  /** The fraction of seeds on which the test passes even if its part is unimplemented. */
  static double floor(String test) {
    return attribute(test, "floor").map(Double::valueOf).orElse(0.0);
  }

  /** How many seeds one of the kit's own tests gets. */
  static int seeds(String test) {
    return attribute(test, "seeds").map(Integer::valueOf).orElseThrow();
  }

  /** The earlier part whose bugs also fail this test. */
  static Optional<String> prerequisitePart(String test) {
    return attribute(test, "after");
  }

  private static Optional<String> attribute(String test, String key) {
    return ALL.stream()
        .filter(entry -> entry.namePattern.matcher(test).matches())
        .flatMap(entry -> Stream.ofNullable(entry.line.group(key)))
        .findFirst();
  }
}
