package labkit.runner;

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
import java.util.Optional;
import labkit.execution.Failure;
import labkit.files.AtomicFile;
import labkit.runner.JUnitSuite.Kind;
import labkit.runner.JUnitSuite.Problem;
import labkit.runner.JUnitSuite.TestCase;
import labkit.runner.RunList.Run;
import labkit.verdict.TaskResult;
import org.apache.commons.io.function.Uncheck;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.SystemUtils;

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
    Map<String, String> properties = new HashMap<>(Map.of("lab.seed", Long.toString(seed)));
    PROPERTIES.forEach(name -> properties.put(name, System.getProperty(name, "")));
    List<TestCase> cases =
        results.entrySet().stream().map(it -> testCase(it.getKey(), it.getValue())).toList();
    String timestamp = DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(startTime);
    return JUnitSuite.XML_DECLARATION
        + new JUnitSuite(
                "JUnit Jupiter",
                cases.stream().mapToDouble(TestCase::seconds).sum(),
                Map.of("hostname", hostName, "timestamp", timestamp),
                properties,
                cases)
            .toXml();
  }

  private TestCase testCase(String name, TaskResult result) {
    return new TestCase(suite.testClass(), name + "()", result.nanos() / 1e9, problem(result));
  }

  private static Optional<Problem> problem(TaskResult result) {
    return switch (result.kind()) {
      case PASSED -> Optional.empty();
      case SKIPPED, UNDECIDED -> {
        String why = result.whyUndecided().orElse(StringUtils.defaultString(result.skipReason()));
        yield Optional.of(new Problem(Kind.SKIPPED, "", why, why));
      }
      case FAILED, WORKER_EXITED -> Optional.of(failure(result));
    };
  }

  private static Problem failure(TaskResult result) {
    Failure failure = result.requireFailure();
    // PANIC is an uncaught exception, as opposed to a failed check.
    boolean isError =
        result.kind() == TaskResult.Kind.WORKER_EXITED || failure.kind() == Failure.Kind.PANIC;
    return new Problem(
        isError ? Kind.ERROR : Kind.FAILURE,
        failure.kind().name().toLowerCase(Locale.ROOT),
        failure.summary(),
        String.join("\n", failure.lines()));
  }
}
