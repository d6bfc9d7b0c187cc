package labkit.runner.workers;

import java.util.function.Consumer;
import labkit.events.TestOutput;

/**
 * Passes on what a test prints, in whole lines and up to a limit, so that endless output neither
 * fills a disk nor delays the result. Thread-safe.
 */
final class PrintedLines {

  private static final int MAX_CHARACTERS = 1 << 20;

  private final Consumer<String> lines;
  private final LineStream out = new LineStream(this::line);
  private final LineStream err = new LineStream(this::line);

  // Guarded by this.
  private int characters;

  PrintedLines(Consumer<String> lines) {
    this.lines = lines;
  }

  /** From now on all that this process prints comes here. The kit's own output has no limit. */
  void takeOver(Consumer<String> ofKit) {
    System.setOut(out.toPrintStream());
    System.setErr(err.toPrintStream());
    TestOutput.harnessPrintsTo(new LineStream(ofKit).toPrintStream());
  }

  synchronized void begin() {
    characters = 0;
  }

  void end() {
    out.endLine();
    err.endLine();
  }

  void line(String line) {
    boolean isLast;
    synchronized (this) {
      if (characters > MAX_CHARACTERS) {
        return;
      }
      characters += line.length() + 1;
      isLast = characters > MAX_CHARACTERS;
    }
    lines.accept(line);
    if (isLast) {
      lines.accept("note: this test printed more than 1 MB; the rest of its output is omitted");
    }
  }
}
