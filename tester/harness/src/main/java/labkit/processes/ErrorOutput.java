package labkit.processes;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/** Forwards a process's standard error by line, truncating long lines, and keeps the last few. */
final class ErrorOutput {

  private static final int MAX_KEPT_LINES = 3;
  private static final int MAX_LINE_BYTES = 2_000;
  private static final int CHUNK_BYTES = 1 << 16;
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

  /** Reads whole chunks, because a server that prints faster than this can read has to wait. */
  private void read(InputStream output) {
    try {
      ByteArrayOutputStream line = new ByteArrayOutputStream();
      byte[] chunk = new byte[CHUNK_BYTES];
      for (int length = output.read(chunk); length >= 0; length = output.read(chunk)) {
        for (int start = 0; start < length; ) {
          int end = start;
          while (end < length && chunk[end] != '\n') {
            end++;
          }
          line.write(chunk, start, Math.min(end - start, MAX_LINE_BYTES - line.size()));
          if (end < length) {
            emitLine(line);
          }
          start = end + 1;
        }
      }
      if (line.size() > 0) {
        emitLine(line);
      }
    } catch (IOException _) {
      // The process has exited, so there is no more output.
    }
  }

  private void emitLine(ByteArrayOutputStream bytes) {
    String line = bytes.toString(StandardCharsets.UTF_8);
    bytes.reset();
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
