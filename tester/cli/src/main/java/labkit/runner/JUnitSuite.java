package labkit.runner;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.commons.text.StringEscapeUtils;

/**
 * A {@code testsuite} element of JUnit's XML format, which CI systems and autograders read.
 *
 * @param attributes any others than the name, the time and the counts
 */
public record JUnitSuite(
    String name,
    double seconds,
    Map<String, String> attributes,
    Map<String, String> properties,
    List<TestCase> cases) {

  public static final String XML_DECLARATION = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";

  /** A test that has passed has no problem. */
  public record TestCase(
      String className, String name, double seconds, Optional<Problem> problem) {}

  /** Why a test has not passed. An empty type is left out. */
  public record Problem(Kind kind, String type, String message, String text) {}

  /** The name of a problem's element. */
  public enum Kind {
    FAILURE,
    ERROR,
    SKIPPED
  }

  public String toXml() {
    return """
    <testsuite name="%s" tests="%s" skipped="%s" failures="%s" errors="%s" time="%s"%s>
    %s%s</testsuite>\
    """
        .formatted(
            escape(name),
            cases.size(),
            count(Kind.SKIPPED),
            count(Kind.FAILURE),
            count(Kind.ERROR),
            format(seconds),
            formatEach(" %s=\"%s\"", attributes),
            properties.isEmpty()
                ? ""
                : "<properties>%s</properties>\n"
                    .formatted(formatEach("<property name=\"%s\" value=\"%s\"/>", properties)),
            cases.stream().map(JUnitSuite::format).collect(joining()));
  }

  private long count(Kind kind) {
    return cases.stream().flatMap(it -> it.problem.stream()).filter(it -> it.kind == kind).count();
  }

  private static String formatEach(String format, Map<String, String> values) {
    return new TreeMap<>(values)
        .entrySet().stream()
            .map(it -> format.formatted(it.getKey(), escape(it.getValue())))
            .collect(joining());
  }

  private static String format(TestCase test) {
    return "<testcase name=\"%s\" classname=\"%s\" time=\"%s\">%s</testcase>\n"
        .formatted(
            escape(test.name),
            escape(test.className),
            format(test.seconds),
            test.problem.map(JUnitSuite::format).orElse(""));
  }

  private static String format(Problem problem) {
    return "<%1$s message=\"%2$s\"%3$s>%4$s</%1$s>"
        .formatted(
            problem.kind.name().toLowerCase(Locale.ROOT),
            escape(problem.message),
            problem.type.isEmpty() ? "" : " type=\"%s\"".formatted(escape(problem.type)),
            escape(problem.text));
  }

  private static String format(double seconds) {
    return String.format(Locale.ROOT, "%.3f", seconds);
  }

  /** Drops most control characters, because XML 1.0 cannot represent them even when escaped. */
  private static String escape(String text) {
    return StringEscapeUtils.escapeXml10(text);
  }
}
