package labkit.runner;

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
import org.assertj.core.api.AbstractStringAssert;

/** A main class of the runner in a process of its own, with little memory. */
final class Child {

  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /**
   * A shell lets its background jobs ignore Ctrl-C, and so do all processes below them: tests, too,
   * may run in such a job. Some systems have no way to undo that.
   */
  private static final List<String> HEARING_CTRL_C = hearingCtrlC();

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
      List<String> command = new ArrayList<>(HEARING_CTRL_C);
      command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
      command.add("@build/jvm.args");
      command.addAll(jvmArguments);
      command.addAll(List.of("-Xmx96m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
      command.addAll(List.of("-cp", System.getProperty("java.class.path")));
      command.addAll(arguments);
      ProcessBuilder builder = ChildProcess.of(command).directory(folder.toAbsolutePath().toFile());
      builder.environment().putAll(environment);
      process = builder.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<String> hearingCtrlC() {
    try {
      return TypedCommand.run("env --default-signal=INT true").status() == 0
          ? List.of("env", "--default-signal=INT")
          : List.of();
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Starts it for the tests of a class. */
  static Child start(Class<?> fixture, String... flags) {
    return start(Map.of(), fixture, flags);
  }

  /** Starts another main class. */
  static Child startMain(String mainClass, String... arguments) {
    List<String> all = new ArrayList<>(List.of(mainClass));
    all.addAll(List.of(arguments));
    return new Child(Map.of(), List.of(), all);
  }

  /** Starts the runner in another folder, which must contain build/ and target/. */
  static Child startIn(Path folder, String... arguments) {
    List<String> all = new ArrayList<>(List.of("labkit.runner.Main"));
    all.addAll(List.of(arguments));
    return new Child(folder, Map.of(), List.of(), all);
  }

  /** Starts it with variables in its environment. */
  static Child start(Map<String, String> environment, Class<?> fixture, String... flags) {
    return new Child(environment, List.of(), arguments(fixture, flags));
  }

  /** Starts it for simulated runs; {@code make kit-tests} has built what these need. */
  static Child startSimulated(Class<?> fixture, String... flags) {
    return new Child(Map.of(), List.of(), simulated(fixture, flags));
  }

  /** The same in a JVM that can simulate itself. */
  static Child startAbleToSimulate(Class<?> fixture, String... flags) {
    return new Child(Map.of(), List.of("@build/sim.args"), simulated(fixture, flags));
  }

  private static List<String> simulated(Class<?> fixture, String... flags) {
    List<String> arguments = arguments(fixture, flags);
    arguments.addAll(List.of("-sim", "-target", "rsm1"));
    return arguments;
  }

  private static List<String> arguments(Class<?> fixture, String... flags) {
    List<String> arguments = new ArrayList<>(List.of("labkit.runner.Main", fixture.getName()));
    arguments.addAll(List.of(flags));
    return arguments;
  }

  /** Waits until it has printed this. */
  Child printed(String text) {
    await().atMost(PATIENCE).until(() -> Files.readString(out).contains(text));
    return this;
  }

  /** Sends it a signal that asks it to end. */
  Child signal() {
    process.destroy();
    return this;
  }

  /** Sends it what Ctrl-C sends. */
  void interrupt() throws IOException, InterruptedException {
    ChildProcess.of(List.of("kill", "-INT", Long.toString(process.pid()))).start().waitFor();
  }

  /** Ends it in a way that it cannot notice. */
  Child kill() {
    process.destroyForcibly();
    return this;
  }

  /** The processes that it has started. */
  List<ProcessHandle> children() {
    return process.children().toList();
  }

  /** The same, and those that these have started. */
  List<ProcessHandle> descendants() {
    return process.descendants().toList();
  }

  /** Waits for its end and returns its exit status. */
  int status() {
    try {
      if (!process.waitFor(PATIENCE)) {
        throw timedOut();
      }
      return process.exitValue();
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
                PATIENCE.toSeconds(),
                descendants.size(),
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage(),
                read(out),
                read(err)));
  }

  /** Asserts that it ends with 0, and goes on with {@link #out}. */
  AbstractStringAssert<?> assertPasses() {
    return assertEnds(0);
  }

  AbstractStringAssert<?> assertFails() {
    return assertEnds(1);
  }

  AbstractStringAssert<?> assertEnds(int expected) {
    assertThat(status()).as(() -> "the exit status after\n" + out() + err()).isEqualTo(expected);
    return assertThat(out());
  }

  /** The line with which each test has ended. */
  List<String> verdicts() {
    return out().lines().filter(line -> line.startsWith("--- ")).toList();
  }

  /** What it has printed with -json. */
  List<JsonObject> events() {
    return verbatim().lines().map(line -> JsonParser.parseString(line).getAsJsonObject()).toList();
  }

  /**
   * All that it printed, once it has ended; times and seeds that differ each time are blanked, and
   * what a busy machine adds is left out.
   */
  String out() {
    return withoutTimes(verbatim())
        .replaceAll("(?m)^note: this machine stalled for .*\\R", "")
        .replaceAll("SEED=\\d+", "SEED=#")
        .replaceAll("-seed \\d+", "-seed #");
  }

  static String withoutTimes(String text) {
    return text.replaceAll("\\d+\\.\\d+s", "#s").replaceAll("\\d+\\.\\d s\n", "# s\n");
  }

  /** All that it printed, once it has ended. */
  String verbatim() {
    status();
    return read(out);
  }

  /** All that it printed to the error output, once it has ended. */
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
