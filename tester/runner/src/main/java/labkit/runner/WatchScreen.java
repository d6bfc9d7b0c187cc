package labkit.runner;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.time.Duration;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What {@code -watch} shows: the first failure, as much of it as fits, and the number of the
 * others. On a terminal each round begins with an empty screen, and the last line says what goes
 * on; elsewhere a line does so now and then.
 */
public final class WatchScreen {

  private static final String CLEAR = "\033[H\033[2J\033[3J";
  private static final String CLEAR_LINE = "\r\033[K";
  private static final int USUAL_HEIGHT = 40;
  private static final int FEW = 3;
  private static final Duration BETWEEN_LINES = Duration.ofSeconds(30);

  /** The head, the status, and the cursor's own line. */
  private static final int OTHER_LINES = 5;

  private final String lab;
  private final boolean isTerminal;
  private final List<String> failed = new ArrayList<>();
  private long startNanos;
  private int runs;
  private int allRuns;

  /** When something was printed last. */
  private long lastNanos;

  public WatchScreen(String lab) {
    this.lab = lab;
    isTerminal =
        Optional.ofNullable(System.console()).filter(java.io.Console::isTerminal).isPresent();
  }

  public void begin() {
    failed.clear();
    startNanos = System.nanoTime();
    runs = 0;
    String now = LocalTime.now().format(DateTimeFormatter.ofPattern("HH:mm:ss"));
    print((isTerminal ? CLEAR : "\n") + "watching " + lab + ", " + now + "\n");
  }

  public void doesNotCompile(String problems) {
    show(problems.lines().toList());
    status("Compilation failed. Waiting for the next save.\n");
  }

  /** The first failure of a test in this round, as a run of this test alone prints it. */
  synchronized void failed(String test, List<String> lines) {
    if (failed.isEmpty()) {
      status("");
      show(lines);
    }
    failed.add(test);
  }

  /** Something else than a test has failed. */
  synchronized void broken(String why) {
    status("");
    show(why.lines().toList());
    print("Waiting for the next save.\n");
  }

  private void show(List<String> lines) {
    int most = Math.max(1, height() - OTHER_LINES);
    if (!isTerminal || lines.size() <= most) {
      lines.forEach(line -> print(line + "\n"));
      return;
    }
    lines.subList(0, Math.max(1, most - 2)).forEach(line -> print(line + "\n"));
    print("    ...\n");
    lines.stream()
        .filter(line -> line.startsWith(TestProgress.REPLAY))
        .forEach(line -> print(line + "\n"));
  }

  synchronized void progress(int done, int all) {
    runs = done;
    allRuns = all;
    goesOn("");
  }

  /** Says which test runs, and what is done with it. */
  synchronized void goesOn(String what) {
    String done = allRuns == 0 ? "" : "%d of %d runs%s".formatted(runs, allRuns, others());
    String separator = done.isEmpty() || what.isEmpty() ? "" : "; ";
    if (isTerminal) {
      status(done + separator + what);
    } else if (System.nanoTime() - lastNanos > BETWEEN_LINES.toNanos()) {
      print(done + separator + what + "\n");
    }
  }

  /** A file was saved before all tests had run. */
  public synchronized void interrupted() {
    status("A file changed; restarting.\n");
  }

  /** All tests have run; so many of them have passed with all seeds. */
  synchronized void ended(int passed) {
    double seconds = Duration.ofNanos(System.nanoTime() - startNanos).toMillis() / 1e3;
    status(
        String.format(
            Locale.ROOT,
            "%s: %d tests passed%s (%.1f s). Waiting for the next save.\n",
            failed.isEmpty() ? "PASS" : "FAIL",
            passed,
            failed.isEmpty()
                ? ""
                : ", %d failed: %s".formatted(failed.size(), String.join(", ", failed)),
            seconds));
  }

  private String others() {
    return failed.isEmpty() ? "" : "; failed: " + names();
  }

  private String names() {
    List<String> few = failed.subList(0, Math.min(FEW, failed.size()));
    String more = failed.size() > FEW ? " and %d more".formatted(failed.size() - FEW) : "";
    return String.join(", ", few) + more;
  }

  private void status(String text) {
    print((isTerminal ? CLEAR_LINE : "") + text);
  }

  /** The height of the terminal: Java does not know it, and it may change. */
  private static int height() {
    try {
      Process size =
          new ProcessBuilder("stty", "size").redirectInput(ProcessBuilder.Redirect.INHERIT).start();
      String rowsAndColumns = new String(size.getInputStream().readAllBytes(), US_ASCII);
      int rows = Integer.parseInt(rowsAndColumns.replaceFirst("(?s)\\s.*", ""));
      return rows > 0 ? rows : USUAL_HEIGHT; // a terminal without a window says 0
    } catch (IOException | NumberFormatException _) {
      return USUAL_HEIGHT;
    }
  }

  private void print(String text) {
    lastNanos = System.nanoTime();
    System.out.print(text);
    System.out.flush();
  }
}
