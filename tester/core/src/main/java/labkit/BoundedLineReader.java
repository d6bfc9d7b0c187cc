package labkit;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Reads lines, truncating long ones because a newline may never come. Not thread-safe. */
public final class BoundedLineReader {

  private final InputStream in;
  private final int maxBytes;

  // BufferedInputStream would take a lock for every byte.
  private final byte[] buffer = new byte[1 << 16];
  private int position;
  private int limit;

  public BoundedLineReader(InputStream in, int maxBytes) {
    this.in = in;
    this.maxBytes = maxBytes;
  }

  /** The next line without its line feed; null at the end of the stream. */
  public @Nullable String readLine() throws IOException {
    if (!fill()) {
      return null;
    }
    ByteArrayOutputStream line = new ByteArrayOutputStream(256);
    boolean isComplete = false;
    while (!isComplete && fill()) {
      int start = position;
      while (position < limit && buffer[position] != '\n') {
        position++;
      }
      line.write(buffer, start, Math.min(position - start, maxBytes - line.size()));
      if (position < limit) {
        position++;
        isComplete = true;
      }
    }
    return line.toString(StandardCharsets.UTF_8);
  }

  /** Refills the buffer if it is empty; false at the end of the stream. */
  private boolean fill() throws IOException {
    if (position >= limit) {
      position = 0;
      limit = in.read(buffer);
    }
    return limit > 0;
  }
}
