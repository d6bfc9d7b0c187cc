package labkit.runner;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import labkit.execution.Failure;
import labkit.files.AtomicFile;
import labkit.runner.RunList.Run;
import labkit.verdict.TaskResult;
import org.apache.commons.io.function.Uncheck;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.SystemUtils;
import org.apache.commons.text.StringEscapeUtils;

/**
 * Writes the results as JUnit XML. The file is replaced atomically whenever a test starts or ends,
 * so however the command ends, it shows which tests never ran ({@code skipped}) and which one was
 * aborted ({@code error}).
 */
final class XmlReport {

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

  /** From the environment, because asking the resolver can take many seconds on macOS. */
  private final String hostName =
      Objects.requireNonNullElse(SystemUtils.getHostName(), "localhost");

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
    Uncheck.run(() -> AtomicFile.write(file, toXml()));
  }

  private String toXml() {
    return """
    <?xml version="1.0" encoding="UTF-8"?>
    <testsuite name="JUnit Jupiter" tests="%s" skipped="%s" failures="%s" errors="%s" time="%s" \
    hostname="%s" timestamp="%s">
    <properties>%s%s</properties>
    %s</testsuite>\
    """
        .formatted(
            results.size(),
            count("skipped"),
            count("failure"),
            count("error"),
            seconds(results.values().stream().mapToLong(TaskResult::nanos).sum()),
            escape(hostName),
            DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(startTime),
            PROPERTIES.stream()
                .map(it -> property(it, System.getProperty(it, "")))
                .collect(joining()),
            property("lab.seed", Long.toString(seed)),
            results.entrySet().stream()
                .map(it -> testCase(it.getKey(), it.getValue()))
                .collect(joining()));
  }

  private static String property(String name, String value) {
    return "<property name=\"%s\" value=\"%s\"/>".formatted(name, escape(value));
  }

  private long count(String element) {
    return results.values().stream().filter(result -> element(result).equals(element)).count();
  }

  private static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.3f", nanos / 1e9);
  }

  private String testCase(String name, TaskResult result) {
    return "<testcase name=\"%s()\" classname=\"%s\" time=\"%s\">%s</testcase>\n"
        .formatted(
            escape(name), escape(suite.testClass()), seconds(result.nanos()), problem(result));
  }

  private static String problem(TaskResult result) {
    if (result.isFailure()) {
      Failure failure = result.requireFailure();
      return "<%1$s message=\"%2$s\" type=\"%3$s\">%4$s</%1$s>"
          .formatted(
              element(result),
              escape(failure.summary()),
              failure.kind().name().toLowerCase(Locale.ROOT),
              escape(String.join("\n", failure.lines())));
    }
    String reason = result.whyUndecided().orElse(StringUtils.defaultString(result.skipReason()));
    return result.kind() == TaskResult.Kind.PASSED
        ? ""
        : "<skipped message=\"%1$s\">%1$s</skipped>".formatted(escape(reason));
  }

  /** The JUnit XML element for a result; empty for a test that has passed. */
  private static String element(TaskResult result) {
    return switch (result.kind()) {
      case PASSED -> "";
      case SKIPPED, UNDECIDED -> "skipped";
      // PANIC is an uncaught exception, as opposed to a failed check.
      case FAILED -> result.requireFailure().kind() == Failure.Kind.PANIC ? "error" : "failure";
      case WORKER_EXITED -> "error";
    };
  }

  /** Drops most control characters, because XML 1.0 cannot represent them even when escaped. */
  private static String escape(String text) {
    return StringEscapeUtils.escapeXml10(text);
  }
}
