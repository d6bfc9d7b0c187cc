package labkit.workers;

import java.util.function.Consumer;
import labkit.cluster.internal.PrintedLines;
import labkit.events.TestOutput;

/**
 * Forwards a test's output in whole lines and up to a limit, so that endless output neither fills
 * the disk nor delays the result. Thread-safe.
 */
final class OutputCapture {

  private static final int MAX_CHARACTERS = 1 << 20;

  private final Consumer<String> lineConsumer;
  private final LineStream out = new LineStream(this::recordAndAccept);
  private final LineStream err = new LineStream(this::recordAndAccept);

  // Guarded by this.
  private int forwardedCharacters;

  OutputCapture(Consumer<String> lineConsumer) {
    this.lineConsumer = lineConsumer;
  }

  /** Captures stdout and stderr. The kit's own lines go to {@code kitOutput}, without a limit. */
  void install(Consumer<String> kitOutput) {
    System.setOut(out.toPrintStream());
    System.setErr(err.toPrintStream());
    TestOutput.setStreams(
        new LineStream(kitOutput).toPrintStream(), new LineStream(this::accept).toPrintStream());
  }

  synchronized void resetLimit() {
    forwardedCharacters = 0;
  }

  void flush() {
    out.flushPartialLine();
    err.flushPartialLine();
  }

  private void recordAndAccept(String line) {
    accept(PrintedLines.record(line));
  }

  void accept(String line) {
    boolean exceedsLimit;
    synchronized (this) {
      if (forwardedCharacters > MAX_CHARACTERS) {
        return;
      }
      forwardedCharacters += line.length() + 1;
      exceedsLimit = forwardedCharacters > MAX_CHARACTERS;
    }
    lineConsumer.accept(line);
    if (exceedsLimit) {
      lineConsumer.accept(
          "note: this test printed more than 1 MB; the rest of its output is omitted");
    }
  }
}
