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
 * Writes a test report a whole line at a time: as plain text, or with -json as events in the format
 * of Go's {@code test2json}. Thread-safe.
 */
final class Console {

  // What a shell reports for a program that was ended by SIGPIPE.
  private static final int EXIT_BROKEN_PIPE = 141;

  private final String packageName;
  private final @Nullable Gson gson; // null for plain text

  // Guarded by this.
  private final OutputStream out;
  private String testedPackages;
  private @Nullable String currentTest;
  private @Nullable Thread onlyPrintingThread;

  Console(OutputStream out, String packageName, Format format) {
    this.out = out;
    this.packageName = packageName;
    testedPackages = packageName;
    this.gson = format == Format.JSON ? new GsonBuilder().disableHtmlEscaping().create() : null;
  }

  enum Format {
    TEXT,
    JSON
  }

  /** A test2json event. Gson omits null fields. */
  private record Event(
      @SerializedName("Time") String time,
      @SerializedName("Action") String action,
      @SerializedName("Package") String packageName,
      @SerializedName("Test") @Nullable String test,
      @SerializedName("Elapsed") @Nullable Double elapsedSeconds,
      @SerializedName("Output") @Nullable String output) {}

  synchronized void println(String line) {
    if (gson == null) {
      write(line);
    } else {
      writeEvent("output", null, line + "\n");
    }
  }

  synchronized void commandStarted() {
    writeEvent("start", null, null);
  }

  /** A lab may include other packages' tests, and its own package would get their blame. */
  synchronized void nameInSummary(List<String> packages) {
    testedPackages = String.join(",", packages);
  }

  /** Attributes further output to this test. Only -json shows the start and end of a test. */
  synchronized void testStarted(String name) {
    currentTest = name;
    writeEvent("run", null, null);
  }

  /** Starts a test whose output follows only after {@link #testResumed}. */
  synchronized void concurrentTestStarted(String name) {
    testStarted(name);
    currentTest = null;
  }

  /** Attributes further output to a test that started earlier. */
  synchronized void testResumed(String name) {
    currentTest = name;
  }

  /** Ends the current test with the action pass, fail or skip. */
  synchronized void testEnded(String action, double elapsedSeconds) {
    writeEvent(action, elapsedSeconds, null);
    currentTest = null;
  }

  /** Reports one failing seed of a multi-seed test as a subtest; prints nothing without -json. */
  synchronized void seedFailed(String name, long seed, double elapsedSeconds, List<String> lines) {
    String enclosingTest = currentTest;
    currentTest = name + "/seed=" + seed;
    writeEvent("run", null, null);
    lines.forEach(line -> writeEvent("output", null, line + "\n"));
    writeEvent("fail", elapsedSeconds, null);
    currentTest = enclosingTest;
  }

  synchronized void commandEnded(CommandResult result, double elapsedSeconds) {
    println(result.name());
    printSummary(result, elapsedSeconds);
  }

  /** Prints the last line, which has the packages and the time. */
  synchronized void printSummary(CommandResult result, double elapsedSeconds) {
    println(
        String.format(
            Locale.ROOT, "%s\t%s\t%.3fs", result.summary, testedPackages, elapsedSeconds));
    currentTest = null;
    CommandResult known =
        result == CommandResult.UNDECIDED ? CommandResult.SKIP : result; // to test2json
    writeEvent(known.name().toLowerCase(Locale.ROOT), elapsedSeconds, null);
  }

  /** Discards other threads' output from now on, because the process is about to exit. */
  synchronized void silenceOtherThreads() {
    onlyPrintingThread = Thread.currentThread();
  }

  private void writeEvent(String action, @Nullable Double elapsedSeconds, @Nullable String output) {
    if (gson != null) {
      String now = Instant.now().toString();
      write(gson.toJson(new Event(now, action, packageName, currentTest, elapsedSeconds, output)));
    }
  }

  // Flushes each line, so that users can follow a run and its output survives a crash.
  private void write(String line) {
    if (onlyPrintingThread != null && onlyPrintingThread != Thread.currentThread()) {
      return;
    }
    try {
      out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
      out.flush();
    } catch (IOException e) {
      // The pipe was closed, as in `make rsm1 | head`.
      Runtime.getRuntime().halt(EXIT_BROKEN_PIPE);
    }
  }
}
