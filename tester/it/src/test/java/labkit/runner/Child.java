package labkit.runner;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import labkit.workers.Jvm;
import labkit.workers.Jvm.Cache;
import org.apache.commons.lang3.ArrayUtils;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Runs the runner, or another main class, in a child JVM with a small heap and captures its output.
 * A test that needs no signal, standard error or JVM option uses {@link Printed#run} instead.
 */
final class Child extends Printed {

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
    return new Child(environment, Cache.RUN.options(), runnerCommand(fixture, flags));
  }

  /** Starts the runner in simulation mode, which needs files that {@code make kit-tests} builds. */
  static Child startSimulated(Class<?> fixture, String... flags) {
    return new Child(Map.of(), Cache.RUN.options(), runnerCommand(fixture, simulating(flags)));
  }

  private static List<String> runnerCommand(Class<?> fixture, String... flags) {
    return List.of(ArrayUtils.insert(0, flags, Main.class.getName(), fixture.getName()));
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

  @Override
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

  @Override
  String rawOut() {
    status();
    return read(out);
  }

  /** Waits for the exit and returns standard error. */
  String err() {
    status();
    return read(err);
  }

  @Override
  String describe() {
    return out() + err();
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
