package labkit.runner;

import static org.apache.commons.lang3.StringUtils.substringAfter;
import static org.apache.commons.lang3.StringUtils.substringBefore;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import labkit.workers.Jvm;
import labkit.workers.Jvm.Cache;
import org.apache.commons.lang3.concurrent.ConcurrentUtils;
import org.apache.commons.lang3.concurrent.LazyInitializer;
import org.assertj.core.api.AbstractStringAssert;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Runs the runner, or another main class, in a child JVM with a small heap and captures its output.
 */
final class Child {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private static final List<String> RESTORE_SIGINT = ShellCommand.restoreSigintPrefix();

  private final Path out;
  private final Path err;
  private final Process process;

  private Child(
      Map<String, String> environment, List<String> jvmArguments, List<String> arguments) {
    this(Path.of(""), environment, jvmArguments, arguments);
  }

  private Child(
      Path folder,
      Map<String, String> environment,
      List<String> jvmArguments,
      List<String> arguments) {
    try {
      out = Files.createTempFile("out", "");
      err = Files.createTempFile("err", "");
      out.toFile().deleteOnExit();
      err.toFile().deleteOnExit();
      List<String> command = new ArrayList<>(RESTORE_SIGINT);
      command.addAll(Jvm.command(List.of("@build/jvm.args"), jvmArguments));
      command.addAll(List.of("-Xmx96m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
      command.addAll(List.of("-cp", BuiltKit.WITH_TESTS));
      command.addAll(arguments);
      ProcessBuilder builder = ChildProcess.of(command).directory(folder.toAbsolutePath().toFile());
      builder.environment().putAll(environment);
      process = builder.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Starts the runner on a test class, in real time. */
  static Child start(Class<?> fixture, String... flags) {
    return start(Map.of(), fixture, flags);
  }

  /** A run that starts on first use, for several tests that each check part of its output. */
  static Supplier<Child> shared(Supplier<Child> start) {
    LazyInitializer<Child> child =
        LazyInitializer.<Child>builder().setInitializer(start::get).get();
    return () -> ConcurrentUtils.initializeUnchecked(child);
  }

  /** Starts another main class. */
  static Child startMain(String mainClass, String... arguments) {
    List<String> all = new ArrayList<>(List.of(mainClass));
    all.addAll(List.of(arguments));
    return new Child(Map.of(), Cache.RUN.options(), all);
  }

  /** Starts the runner in another folder, which must contain build/ and target/. */
  static Child startIn(Path folder, String... arguments) {
    List<String> all = new ArrayList<>(List.of("labkit.runner.Main"));
    all.addAll(List.of(arguments));
    return new Child(folder, Map.of(), Cache.RUN.options(), all);
  }

  /** Starts the runner with extra environment variables. */
  static Child start(Map<String, String> environment, Class<?> fixture, String... flags) {
    return new Child(environment, Cache.RUN.options(), arguments(fixture, flags));
  }

  /** Starts the runner in simulation mode, which needs files that {@code make kit-tests} builds. */
  static Child startSimulated(Class<?> fixture, String... flags) {
    return new Child(Map.of(), Cache.RUN.options(), simulationArguments(fixture, flags));
  }

  /** Like {@link #startSimulated}, but with the simulator's JVM flags, so it needs no worker. */
  static Child startInSimulatorJvm(Class<?> fixture, String... flags) {
    return new Child(Map.of(), List.of("@build/sim.args"), simulationArguments(fixture, flags));
  }

  private static List<String> simulationArguments(Class<?> fixture, String... flags) {
    List<String> arguments = arguments(fixture, flags);
    arguments.addAll(List.of("-sim", "-target", "rsm1"));
    return arguments;
  }

  private static List<String> arguments(Class<?> fixture, String... flags) {
    List<String> arguments = new ArrayList<>(List.of("labkit.runner.Main", fixture.getName()));
    arguments.addAll(List.of(flags));
    return arguments;
  }

  /** Waits until standard output contains the text. */
  Child awaitOutput(String text) {
    try {
      await().atMost(TIMEOUT).until(() -> Files.readString(out).contains(text));
    } catch (ConditionTimeoutException _) {
      throw timedOut();
    }
    return this;
  }

  /** Sends SIGTERM. */
  Child terminate() {
    process.destroy();
    return this;
  }

  /** Sends SIGINT, as Ctrl-C does. */
  void interrupt() throws IOException, InterruptedException {
    ChildProcess.of(List.of("kill", "-INT", Long.toString(process.pid()))).start().waitFor();
  }

  /** Sends SIGKILL. */
  Child kill() {
    process.destroyForcibly();
    return this;
  }

  List<ProcessHandle> children() {
    return process.children().toList();
  }

  List<ProcessHandle> descendants() {
    return process.descendants().toList();
  }

  /** Waits for the process to exit, and returns its exit code. */
  int status() {
    try {
      // Counts one-second waits, so that a pause of the whole machine does not use up the limit.
      for (long waited = 0; waited < TIMEOUT.toSeconds(); waited++) {
        if (process.waitFor(Duration.ofSeconds(1))) {
          return process.exitValue();
        }
      }
      throw timedOut();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Kills the process tree, which would slow down later tests, and says how far it got. */
  private AssertionError timedOut() {
    List<ProcessHandle> descendants = descendants();
    process.destroyForcibly();
    descendants.forEach(ProcessHandle::destroyForcibly);
    return new AssertionError(
        "still running after %d s, with %d descendants and a load average of %.1f; output:%n%s%s"
            .formatted(
                TIMEOUT.toSeconds(),
                descendants.size(),
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage(),
                read(out),
                read(err)));
  }

  /** Asserts that the exit code is 0, and returns an assertion on {@link #out}. */
  AbstractStringAssert<?> assertPasses() {
    return assertExitsWith(0);
  }

  AbstractStringAssert<?> assertFails() {
    return assertExitsWith(1);
  }

  AbstractStringAssert<?> assertExitsWith(int expected) {
    assertThat(status()).as(() -> "the exit status after\n" + out() + err()).isEqualTo(expected);
    return assertThat(out());
  }

  /** Each test's PASS, FAIL or SKIP line. */
  List<String> verdicts() {
    return out().lines().filter(line -> line.startsWith("--- ")).toList();
  }

  /** The events printed with {@code -json}. */
  List<JsonObject> events() {
    return rawOut().lines().map(line -> JsonParser.parseString(line).getAsJsonObject()).toList();
  }

  /** The text in the events printed with {@code -json}, with times replaced by #. */
  String textOfEvents() {
    return withoutTimes(
        events().stream()
            .filter(event -> event.has("Output"))
            .map(event -> event.get("Output").getAsString())
            .collect(Collectors.joining()));
  }

  /**
   * Waits for the exit and returns standard output, with times and seeds replaced by # and without
   * notes about a stalled machine.
   */
  String out() {
    return withoutTimes(rawOut())
        .replaceAll("(?m)^note: this machine stalled for .*\\R", "")
        .replaceAll("SEED=\\d+", "SEED=#")
        .replaceAll("-seed \\d+", "-seed #");
  }

  /** The part of {@link #out} from the start of this test to the start of the next. */
  String outOf(String test) {
    return substringBefore(substringAfter(out(), "=== RUN   " + test + "\n"), "=== RUN");
  }

  static String withoutTimes(String text) {
    return text.replaceAll("\\d+\\.\\d+s", "#s").replaceAll("\\d+\\.\\d s\n", "# s\n");
  }

  /** Waits for the exit and returns standard output unchanged. */
  String rawOut() {
    status();
    return read(out);
  }

  /** Waits for the exit and returns standard error. */
  String err() {
    status();
    return read(err);
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
