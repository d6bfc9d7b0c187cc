package labkit.runner;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * Shows progress on stderr. On a terminal it redraws one line. Elsewhere it prints an occasional
 * line when there has been no other output. Not thread-safe.
 */
public final class ProgressLine {

  private static final Duration TERMINAL_INTERVAL = Duration.ofMillis(100);
  private static final Duration LOG_INTERVAL = Duration.ofSeconds(30);

  private final OutputStream err;
  private final boolean redrawsInPlace;
  private final Duration minInterval;
  private int shownLength;
  private long lastOutputNanos = System.nanoTime();

  public ProgressLine(OutputStream err, boolean redrawsInPlace, Duration minInterval) {
    this.err = err;
    this.redrawsInPlace = redrawsInPlace;
    this.minInterval = minInterval;
  }

  public static ProgressLine onStderr(boolean isTerminal) {
    return new ProgressLine(
        new FileOutputStream(FileDescriptor.err),
        isTerminal,
        isTerminal ? TERMINAL_INTERVAL : LOG_INTERVAL);
  }

  /** Shows the text, unless something was printed very recently. */
  public void show(String text) {
    if (System.nanoTime() - lastOutputNanos >= minInterval.toNanos()) {
      showNow(text);
    }
  }

  public void showNow(String text) {
    lastOutputNanos = System.nanoTime();
    if (redrawsInPlace) {
      print("\r" + text + " ".repeat(Math.max(0, shownLength - text.length())));
      shownLength = text.length();
    } else {
      print(text + "\n");
    }
  }

  /** Erases the progress line, so that regular output can be printed. */
  public void clear() {
    lastOutputNanos = System.nanoTime();
    if (shownLength > 0) {
      print("\r" + " ".repeat(shownLength) + "\r");
      shownLength = 0;
    }
  }

  private void print(String text) {
    try {
      err.write(text.getBytes(StandardCharsets.UTF_8));
    } catch (IOException _) {
      // Progress is not worth failing the run for.
    }
  }
}
