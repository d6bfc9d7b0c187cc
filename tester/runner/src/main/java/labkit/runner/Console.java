package labkit.runner;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.annotations.SerializedName;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Writes all standard output, in whole lines: as plain text, or with -json as events in the format
 * of Go's {@code test2json}, which also say what starts and ends. Thread-safe.
 */
final class Console {

  // What a shell reports for a program that was ended by SIGPIPE.
  private static final int BROKEN_PIPE = 141;

  private final String packageName;
  private final @Nullable Gson json;

  // Guarded by this.
  private final OutputStream out;
  private @Nullable String test;
  private @Nullable Thread onlyWriter;

  Console(OutputStream out, String packageName, Format format) {
    this.out = out;
    this.packageName = packageName;
    this.json = format == Format.JSON ? new GsonBuilder().disableHtmlEscaping().create() : null;
  }

  enum Format {
    TEXT,
    JSON
  }

  /** An event of test2json. Gson leaves out what is null. */
  private record Event(
      @SerializedName("Time") String time,
      @SerializedName("Action") String action,
      @SerializedName("Package") String packageName,
      @SerializedName("Test") @Nullable String test,
      @SerializedName("Elapsed") @Nullable Double elapsedSeconds,
      @SerializedName("Output") @Nullable String output) {}

  /** Prints a line; it belongs to the test that is running, if one is. */
  synchronized void line(String line) {
    if (json == null) {
      write(line);
    } else {
      event("output", null, line + "\n");
    }
  }

  synchronized void started() {
    event("start", null, null);
  }

  /** The test has started; what is printed from now on belongs to it. */
  synchronized void testStarted(String name) {
    test = name;
    event("run", null, null);
  }

  /** The test has started, and others run at the same time: it prints after it continues. */
  synchronized void testStartedBesideOthers(String name) {
    testStarted(name);
    test = null;
  }

  /** What is printed from now on belongs to this test, which has started before. */
  synchronized void testContinues(String name) {
    test = name;
  }

  /** The test has ended; the action is pass, fail or skip. */
  synchronized void testEnded(String action, double elapsedSeconds) {
    event(action, elapsedSeconds, null);
    test = null;
  }

  /** A run of a test with one of many seeds has failed: it is reported as a subtest. */
  synchronized void seedFailed(String name, long seed, double elapsedSeconds, List<String> lines) {
    String outer = test;
    test = name + "/seed=" + seed;
    event("run", null, null);
    for (String line : json == null ? List.<String>of() : lines) {
      event("output", null, line + "\n");
    }
    event("fail", elapsedSeconds, null);
    test = outer;
  }

  /** Prints the overall result; any test that is still running has ended. */
  synchronized void ended(Result result, double elapsedSeconds) {
    line(result.name());
    summarize(result, elapsedSeconds);
  }

  /** Ends a list of tests. None has run, so there is no PASS. */
  synchronized void listed(double elapsedSeconds) {
    summarize(Result.PASS, elapsedSeconds);
  }

  private void summarize(Result result, double elapsedSeconds) {
    line(String.format(Locale.ROOT, "%s\t%s\t%.3fs", result.summary, packageName, elapsedSeconds));
    test = null;
    event(result.name().toLowerCase(Locale.ROOT), elapsedSeconds, null);
  }

  /** The result of a whole command, with the word that {@code go test} prints before a package. */
  enum Result {
    PASS("ok  "),
    FAIL("FAIL"),
    SKIP("?   ");

    private final String summary;

    Result(String summary) {
      this.summary = summary;
    }
  }

  /** From now on only the calling thread can print: the process is about to end. */
  synchronized void silenceOthers() {
    onlyWriter = Thread.currentThread();
  }

  private void event(String action, @Nullable Double elapsedSeconds, @Nullable String output) {
    if (json != null) {
      String now = Instant.now().toString();
      write(json.toJson(new Event(now, action, packageName, test, elapsedSeconds, output)));
    }
  }

  // Flushes each line, so that a run can be watched, and its output survives a sudden end.
  private void write(String line) {
    if (onlyWriter != null && onlyWriter != Thread.currentThread()) {
      return;
    }
    try {
      out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
      out.flush();
    } catch (IOException e) {
      // The reader has ended, as in `make rsm1 | head`.
      Runtime.getRuntime().halt(BROKEN_PIPE);
    }
  }
}
