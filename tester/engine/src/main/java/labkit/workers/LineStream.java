package labkit.workers;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/**
 * Passes a stream on in whole lines, so that other output cannot land in the middle of a line.
 * Overlong lines are emitted in pieces. Thread-safe.
 */
final class LineStream extends OutputStream {

  private static final int MAX_LINE_BYTES = 64 * 1024;

  // Guarded by this.
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private final Consumer<String> lineConsumer;

  LineStream(Consumer<String> lineConsumer) {
    this.lineConsumer = lineConsumer;
  }

  /** Closing the returned stream only flushes it, so a solution cannot close System.out. */
  PrintStream toPrintStream() {
    return new PrintStream(this, false, StandardCharsets.UTF_8) {
      @Override
      public void close() {
        flush();
      }
    };
  }

  @Override
  public void write(int oneByte) {
    write(new byte[] {(byte) oneByte}, 0, 1);
  }

  @Override
  public synchronized void write(byte[] bytes, int offset, int length) {
    int end = offset + length;
    int start = offset;
    for (int i = offset; i < end; i++) {
      boolean isLineEnd = bytes[i] == '\n';
      if (isLineEnd || line.size() + (i - start) >= MAX_LINE_BYTES) {
        line.write(bytes, start, i - start);
        emitLine();
        start = isLineEnd ? i + 1 : i;
      }
    }
    line.write(bytes, start, end - start);
  }

  synchronized void flushPartialLine() {
    if (line.size() > 0) {
      emitLine();
    }
  }

  private void emitLine() {
    String text = line.toString(StandardCharsets.UTF_8);
    line.reset();
    lineConsumer.accept(text);
  }
}
