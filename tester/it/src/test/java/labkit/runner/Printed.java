package labkit.runner;

import static org.apache.commons.lang3.StringUtils.substringAfter;
import static org.apache.commons.lang3.StringUtils.substringBefore;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import labkit.workers.AwakeClock;
import org.apache.commons.lang3.ArrayUtils;
import org.apache.commons.lang3.concurrent.ConcurrentUtils;
import org.apache.commons.lang3.concurrent.LazyInitializer;
import org.apache.commons.lang3.function.Failable;
import org.assertj.core.api.AbstractStringAssert;

/** The output and exit status of the runner, whether it runs in this JVM or in a {@link Child}. */
abstract class Printed {

  static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** Runs a test class in real time, with the runner in this JVM. */
  static Printed run(Class<?> fixture, String... flags) {
    return run(Map.of(), fixture, flags);
  }

  /** The same, with variables in place of the environment. */
  static Printed run(Map<String, String> variables, Class<?> fixture, String... flags) {
    List<String> arguments = List.of(ArrayUtils.addFirst(flags, fixture.getName()));
    InProcessRunner runner = new InProcessRunner(BuiltKit.WITH_TESTS, variables, arguments);
    AwakeClock.Alarm timeout = AwakeClock.SYSTEM.schedule(TIMEOUT, runner::stop);
    int status = Failable.get(runner::run);
    assertThat(timeout.cancel()).as(() -> "ended in time, after\n" + runner.output()).isTrue();
    return new Printed() {
      @Override
      int status() {
        return status;
      }

      @Override
      String rawOut() {
        return runner.output();
      }
    };
  }

  /** Simulates a test class, with the runner in this JVM. */
  static Printed simulate(Class<?> fixture, String... flags) {
    return run(fixture, simulating(flags));
  }

  static String[] simulating(String... flags) {
    return ArrayUtils.addAll(flags, "-sim", "-target", "rsm1");
  }

  /** A run that starts on first use, for several tests that each check part of its output. */
  static <P extends Printed> Supplier<P> shared(Supplier<P> start) {
    LazyInitializer<P> run = LazyInitializer.<P>builder().setInitializer(start::get).get();
    return () -> ConcurrentUtils.initializeUnchecked(run);
  }

  /** Waits for the runner to exit, and returns its exit code. */
  abstract int status();

  /** Waits for the runner to exit, and returns standard output unchanged. */
  abstract String rawOut();

  /** All that was captured, for a failed assertion. */
  String describe() {
    return out();
  }

  /** Asserts that the exit code is 0, and returns an assertion on {@link #out}. */
  AbstractStringAssert<?> assertPasses() {
    return assertExitsWith(0);
  }

  AbstractStringAssert<?> assertFails() {
    return assertExitsWith(1);
  }

  AbstractStringAssert<?> assertExitsWith(int expected) {
    assertThat(status()).as(() -> "the exit status after\n" + describe()).isEqualTo(expected);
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
   * Standard output, with times and seeds replaced by # and without notes about a stalled machine.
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
}
