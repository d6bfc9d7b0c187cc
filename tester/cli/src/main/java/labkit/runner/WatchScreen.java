package labkit.runner;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import labkit.events.Plurals;
import org.apache.commons.lang3.math.NumberUtils;

/**
 * The display of {@code -watch}: as much of the first failure as fits, and the names of all failed
 * tests. Saving a source file starts a round of tests. On a terminal, a round clears the screen and
 * the last line shows progress.
 */
public final class WatchScreen {

  private static final String CLEAR_SCREEN = "\033[H\033[2J\033[3J";
  private static final int DEFAULT_HEIGHT = 40;
  private static final int MAX_FAILED_NAMES = 3;
  private static final Duration NON_TERMINAL_PROGRESS_INTERVAL = Duration.ofSeconds(30);

  /** For the header, the status and the cursor. */
  private static final int RESERVED_LINES = 5;

  private final String lab;
  private final List<String> notes;
  private final boolean isTerminal;
  private final PrintStream out;
  private final ProgressLine progress;
  private final List<String> failedTests = new ArrayList<>();
  private int noteLines;
  private long startNanos;
  private int finishedRuns;
  private int totalRuns;

  /** {@code notes} have already been printed, and are repeated whenever the screen is cleared. */
  public WatchScreen(String lab, List<String> notes) {
    this(
        lab,
        notes,
        Optional.ofNullable(System.console()).filter(java.io.Console::isTerminal).isPresent(),
        System.out);
  }

  WatchScreen(String lab, List<String> notes, boolean isTerminal, PrintStream out) {
    this.lab = lab;
    this.notes = List.copyOf(notes);
    this.isTerminal = isTerminal;
    this.out = out;
    progress =
        new ProgressLine(
            out, isTerminal, isTerminal ? Duration.ZERO : NON_TERMINAL_PROGRESS_INTERVAL);
  }

  public void beginRound() {
    failedTests.clear();
    startNanos = System.nanoTime();
    finishedRuns = 0;
    noteLines = notes.size();
    String now = LocalTime.now().format(DateTimeFormatter.ofPattern("HH:mm:ss"));
    print((isTerminal ? CLEAR_SCREEN : "\n") + "watching " + lab + ", " + now + "\n");
    if (isTerminal) {
      notes.forEach(note -> print(note + "\n"));
    }
  }

  /** Shows what the compiler has to say about code that did compile. */
  public void showNotes(String text) {
    noteLines += (int) text.lines().count();
    print(text);
  }

  synchronized void showSlowRun(List<String> note) {
    showNotes(String.join("\n", note) + "\n");
  }

  public void showCompileErrors(String problems) {
    show(problems.lines().toList(), Optional.empty());
    print("Compilation failed. Waiting for the next save.\n");
  }

  /** Records a failed test, and prints its report if it is the round's first failure. */
  synchronized void showFailure(String test, List<String> lines, String replayLine) {
    if (failedTests.isEmpty()) {
      show(lines, Optional.of(replayLine));
    }
    failedTests.add(test);
  }

  synchronized void showError(String message) {
    show(message.lines().toList(), Optional.empty());
    print("Waiting for the next save.\n");
  }

  /** If the lines do not fit on the screen, ends with an ellipsis line and the replay command. */
  private void show(List<String> lines, Optional<String> replayLine) {
    int maxLines = Math.max(1, height() - RESERVED_LINES - noteLines);
    if (!isTerminal || lines.size() <= maxLines) {
      lines.forEach(line -> print(line + "\n"));
      return;
    }
    lines.subList(0, Math.max(1, maxLines - 2)).forEach(line -> print(line + "\n"));
    print("    ...\n");
    replayLine.ifPresent(line -> print(line + "\n"));
  }

  synchronized void showProgress(int finished, int total) {
    finishedRuns = finished;
    totalRuns = total;
    showActivity("");
  }

  /** Shows the count of finished runs, followed by a progress note from a worker, if not empty. */
  synchronized void showActivity(String activity) {
    String done =
        totalRuns == 0 ? "" : "%d of %d runs%s".formatted(finishedRuns, totalRuns, failedSuffix());
    String separator = done.isEmpty() || activity.isEmpty() ? "" : "; ";
    progress.show(done + separator + activity);
  }

  public synchronized void showRestart() {
    print("A file changed; restarting.\n");
  }

  synchronized void showSummary(CommandResult verdict, long passedCount) {
    double seconds = Duration.ofNanos(System.nanoTime() - startNanos).toMillis() / 1e3;
    String failures =
        failedTests.isEmpty()
            ? ""
            : ", %d failed: %s".formatted(failedTests.size(), String.join(", ", failedTests));
    String summary =
        String.format(
            Locale.ROOT, "%s: %d tests passed%s (%.1f s)", verdict, passedCount, failures, seconds);
    print(summary + ". Waiting for the next save.\n");
  }

  private String failedSuffix() {
    return failedTests.isEmpty()
        ? ""
        : "; failed: " + Plurals.abbreviate(failedTests, MAX_FAILED_NAMES);
  }

  /** Asks {@code stty} each time, because Java has no API for it and the window can be resized. */
  private static int height() {
    try {
      Process size =
          new ProcessBuilder("stty", "size").redirectInput(ProcessBuilder.Redirect.INHERIT).start();
      String rowsAndColumns = size.inputReader().readAllAsString();
      int rows = NumberUtils.toInt(rowsAndColumns.replaceFirst("(?s)\\s.*", ""));
      return rows > 0 ? rows : DEFAULT_HEIGHT; // a terminal without a window reports 0
    } catch (IOException _) {
      return DEFAULT_HEIGHT;
    }
  }

  private void print(String text) {
    progress.clear();
    out.print(text);
    out.flush();
  }
}
