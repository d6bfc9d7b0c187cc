package labkit.runner;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import labkit.AtomicFile;
import labkit.runner.RunList.Run;
import labkit.runner.execution.Failure;
import labkit.runner.workers.TaskResult;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.text.StringEscapeUtils;

/**
 * Writes the results as JUnit XML. The file is replaced atomically whenever a test starts or ends,
 * so however the command ends, it shows which tests never ran ({@code skipped}) and which one was
 * aborted ({@code error}).
 */
final class XmlReport {

  private static final String SUITE = "JUnit Jupiter";

  private static final List<String> PROPERTIES =
      List.of("java.vendor", "java.version", "os.arch", "os.name", "os.version");

  private static final TaskResult NOT_RUN =
      TaskResult.of(0, TaskResult.Kind.SKIPPED, "not run", null, 0);
  private static final TaskResult ABORTED =
      TaskResult.workerExited(
          0, Failure.of(Failure.Kind.STOPPED, "cut short: the run ended before this test did"));

  private final Path firstFile;
  private final Suite suite;
  private final long firstSeed;
  private final String hostName = hostName();

  // The current repetition.
  private long seed;
  private LocalDateTime startTime;

  /** Each test's result if the command were to end now. */
  private Map<String, TaskResult> results = new LinkedHashMap<>();

  /**
   * Results by seed; the {@code -count} flag repeats the tests with consecutive seeds. All are
   * kept, because after Ctrl-C a parallel test can report a result for an earlier seed.
   */
  private final Map<Long, Map<String, TaskResult>> repetitions = new HashMap<>();

  /** Each repetition gets its own file, such as {@code report-2.xml} for the second. */
  XmlReport(Path file, Suite suite, long firstSeed) {
    this.firstFile = file;
    this.suite = suite;
    this.firstSeed = firstSeed;
    beginRepetition(firstSeed);
    write();
  }

  private void beginRepetition(long repetitionSeed) {
    seed = repetitionSeed;
    startTime = LocalDateTime.now().truncatedTo(ChronoUnit.SECONDS);
    results = repetitions.computeIfAbsent(repetitionSeed, _ -> new LinkedHashMap<>());
    suite.selected().forEach(test -> results.putIfAbsent(test.name(), NOT_RUN));
  }

  private static Path numbered(Path file, long number) {
    String name = file.getFileName().toString();
    int dot = name.lastIndexOf('.') < 0 ? name.length() : name.lastIndexOf('.');
    return file.resolveSibling(name.substring(0, dot) + "-" + number + name.substring(dot));
  }

  private static String hostName() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException _) {
      return "unknown";
    }
  }

  void testStarted(Run run) {
    if (run.seed() != seed) {
      beginRepetition(run.seed());
    }
    setResult(run.test(), ABORTED); // replaced if the test ends
  }

  void setResult(String test, TaskResult result) {
    results.put(test, result);
    write();
  }

  private void write() {
    Path file = seed == firstSeed ? firstFile : numbered(firstFile, seed - firstSeed + 1);
    try {
      AtomicFile.write(file, toXml());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String toXml() {
    StringBuilder xml = new StringBuilder("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
    xml.append(
        "<testsuite name=\"%s\" tests=\"%d\" skipped=\"%d\" failures=\"%d\" errors=\"%d\""
            .formatted(SUITE, results.size(), count("skipped"), count("failure"), count("error")));
    xml.append(
        " time=\"%s\" hostname=\"%s\" timestamp=\"%s\">\n<properties>"
            .formatted(
                seconds(results.values().stream().mapToLong(TaskResult::nanos).sum()),
                escaped(hostName),
                DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(startTime)));
    PROPERTIES.forEach(name -> xml.append(property(name, System.getProperty(name, ""))));
    xml.append(property("lab.seed", Long.toString(seed))).append("</properties>");
    results.forEach((test, result) -> xml.append('\n').append(testCase(test, result)));
    return xml.append("\n</testsuite>").toString();
  }

  private static String property(String name, String value) {
    return "<property name=\"%s\" value=\"%s\"/>".formatted(name, escaped(value));
  }

  private long count(String element) {
    return results.values().stream().filter(result -> element(result).equals(element)).count();
  }

  private static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.3f", nanos / 1e9);
  }

  private String testCase(String name, TaskResult result) {
    String element = element(result);
    String problem = "";
    if (result.isFailure()) {
      Failure failure = result.requireFailure();
      problem =
          "<%s message=\"%s\" type=\"%s\">%s</%1$s>"
              .formatted(
                  element,
                  escaped(failure.summary()),
                  failure.kind().name().toLowerCase(Locale.ROOT),
                  escaped(String.join("\n", failure.lines())));
    } else if (!element.isEmpty()) {
      String reason = escaped(StringUtils.defaultString(result.skipReason()));
      problem = "<%s message=\"%s\">%2$s</%1$s>".formatted(element, reason);
    }
    return "<testcase name=\"%s()\" classname=\"%s\" time=\"%s\">%s</testcase>"
        .formatted(name, suite.testClass(), seconds(result.nanos()), problem);
  }

  /** The JUnit XML element for a result; empty for a test that has passed. */
  private static String element(TaskResult result) {
    return switch (result.kind()) {
      case PASSED -> "";
      case SKIPPED -> "skipped";
      // PANIC is an uncaught exception, as opposed to a failed check.
      case FAILED -> result.requireFailure().kind() == Failure.Kind.PANIC ? "error" : "failure";
      case WORKER_EXITED -> "error";
    };
  }

  // Replaces most control characters, because XML 1.0 cannot represent them even when escaped.
  private static String escaped(String text) {
    return StringEscapeUtils.escapeXml10(
        text.replaceAll("[^\\t\\n -\\uD7FF\\uE000-\\uFFFD\\x{10000}-\\x{10FFFF}]", "\uFFFD"));
  }
}
