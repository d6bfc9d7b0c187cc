package labkit.runner;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.apache.commons.lang3.StringUtils;

/**
 * Shows progress on the error output. On a terminal it rewrites one line; elsewhere it prints a
 * line now and then, if nothing else has been printed meanwhile. Guarded by its {@link Reporter}.
 */
final class ProgressLine {

  private static final Duration ON_A_TERMINAL = Duration.ofMillis(100);
  private static final Duration ELSEWHERE = Duration.ofSeconds(30);

  private final OutputStream err;
  private final boolean isRewritten;
  private final Duration between;
  private int length;
  private long lastNanos = System.nanoTime();

  /** Rewrites one line or prints several, with at least this time between them. */
  ProgressLine(OutputStream err, boolean isRewritten, Duration between) {
    this.err = err;
    this.isRewritten = isRewritten;
    this.between = between;
  }

  static ProgressLine onErrorOutput(boolean isTerminal) {
    boolean isRewritten =
        isTerminal
            && !"dumb".equals(System.getenv("TERM"))
            && StringUtils.isEmpty(System.getenv("CI"));
    return new ProgressLine(
        new FileOutputStream(FileDescriptor.err),
        isRewritten,
        isRewritten ? ON_A_TERMINAL : ELSEWHERE);
  }

  /** Shows the progress, unless it was shown a short time ago. */
  void show(String text) {
    long now = System.nanoTime();
    if (now - lastNanos < between.toNanos()) {
      return;
    }
    lastNanos = now;
    if (isRewritten) {
      print("\r" + text + " ".repeat(Math.max(0, length - text.length())));
      length = text.length();
    } else {
      print(text + "\n");
    }
  }

  /** Makes room for a line of the output. */
  void clear() {
    lastNanos = System.nanoTime();
    if (length > 0) {
      print("\r" + " ".repeat(length) + "\r");
      length = 0;
    }
  }

  private void print(String text) {
    try {
      err.write(text.getBytes(StandardCharsets.UTF_8));
    } catch (IOException _) {
      // It is lost, and the run goes on.
    }
  }
}
