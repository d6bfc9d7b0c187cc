package labkit.runner;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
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
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;
import labkit.execution.Failure;
import labkit.files.AtomicFile;
import labkit.runner.RunList.Run;
import labkit.verdict.TaskResult;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.SystemUtils;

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
    try {
      AtomicFile.write(file, toXml());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String toXml() {
    StringWriter text = new StringWriter();
    try {
      XMLStreamWriter out = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(text);
      out.writeStartDocument("UTF-8", "1.0");
      out.writeCharacters("\n");
      writeSuite(out);
      out.writeEndDocument();
      out.close();
    } catch (XMLStreamException e) {
      throw new IllegalStateException("cannot write XML to a string", e);
    }
    return text.toString();
  }

  private void writeSuite(XMLStreamWriter out) throws XMLStreamException {
    out.writeStartElement("testsuite");
    writeAttribute(out, "name", SUITE);
    writeAttribute(out, "tests", results.size());
    writeAttribute(out, "skipped", count("skipped"));
    writeAttribute(out, "failures", count("failure"));
    writeAttribute(out, "errors", count("error"));
    writeAttribute(
        out, "time", seconds(results.values().stream().mapToLong(TaskResult::nanos).sum()));
    writeAttribute(out, "hostname", hostName);
    writeAttribute(out, "timestamp", DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(startTime));
    out.writeCharacters("\n");
    out.writeStartElement("properties");
    for (String name : PROPERTIES) {
      writeProperty(out, name, System.getProperty(name, ""));
    }
    writeProperty(out, "lab.seed", seed);
    out.writeEndElement();
    out.writeCharacters("\n");
    for (Map.Entry<String, TaskResult> test : results.entrySet()) {
      writeTestCase(out, test.getKey(), test.getValue());
      out.writeCharacters("\n");
    }
    out.writeEndElement();
  }

  private static void writeProperty(XMLStreamWriter out, String name, Object value)
      throws XMLStreamException {
    out.writeEmptyElement("property");
    writeAttribute(out, "name", name);
    writeAttribute(out, "value", value);
  }

  private long count(String element) {
    return results.values().stream().filter(result -> element(result).equals(element)).count();
  }

  private static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.3f", nanos / 1e9);
  }

  private void writeTestCase(XMLStreamWriter out, String name, TaskResult result)
      throws XMLStreamException {
    out.writeStartElement("testcase");
    writeAttribute(out, "name", name + "()");
    writeAttribute(out, "classname", suite.testClass());
    writeAttribute(out, "time", seconds(result.nanos()));
    if (result.kind() != TaskResult.Kind.PASSED) {
      out.writeStartElement(element(result));
      if (result.isFailure()) {
        Failure failure = result.requireFailure();
        writeAttribute(out, "message", failure.summary());
        writeAttribute(out, "type", failure.kind().name().toLowerCase(Locale.ROOT));
        out.writeCharacters(sanitize(String.join("\n", failure.lines())));
      } else {
        String reason =
            result.whyUndecided().orElse(StringUtils.defaultString(result.skipReason()));
        writeAttribute(out, "message", reason);
        out.writeCharacters(sanitize(reason));
      }
      out.writeEndElement();
    }
    out.writeEndElement();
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

  private static void writeAttribute(XMLStreamWriter out, String name, Object value)
      throws XMLStreamException {
    out.writeAttribute(name, sanitize(value.toString()));
  }

  // Replaces most control characters, because XML 1.0 cannot represent them even when escaped.
  private static String sanitize(String text) {
    return text.replaceAll("[^\\t\\n -\\uD7FF\\uE000-\\uFFFD\\x{10000}-\\x{10FFFF}]", "\uFFFD");
  }
}
