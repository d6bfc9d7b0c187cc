package labkit.processes;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import labkit.BoundedLineReader;

/** Forwards a process's standard error by line, truncating long lines, and keeps the last few. */
final class ErrorOutput {

  private static final int MAX_KEPT_LINES = 3;
  private static final int MAX_LINE_BYTES = 2_000;

  private static final int END_WAIT_MS = 200;

  private final Consumer<String> receiver;
  private final Thread reader;
  private final Deque<String> lastLines = new ArrayDeque<>(); // guarded by this

  ErrorOutput(InputStream output, Consumer<String> receiver) {
    this.receiver = receiver;
    reader =
        Thread.ofPlatform()
            .daemon()
            .inheritInheritableThreadLocals(false)
            .name("error output of a node")
            .start(() -> read(output));
  }

  private void read(InputStream output) {
    BoundedLineReader lines = new BoundedLineReader(output, MAX_LINE_BYTES);
    try {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        emit(line);
      }
    } catch (IOException _) {
      // The process has exited, so there is no more output.
    }
  }

  private void emit(String line) {
    synchronized (this) {
      lastLines.addLast(line);
      if (lastLines.size() > MAX_KEPT_LINES) {
        lastLines.removeFirst();
      }
    }
    receiver.accept(line);
  }

  /** Waits briefly for the output to end, and returns the last lines. */
  List<String> awaitLastLines() {
    try {
      reader.join(END_WAIT_MS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    synchronized (this) {
      return List.copyOf(lastLines);
    }
  }
}
