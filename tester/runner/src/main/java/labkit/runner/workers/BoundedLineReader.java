package labkit.runner.workers;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Reads lines and truncates overlong ones, because the writer may never send a newline. Not
 * thread-safe.
 */
final class BoundedLineReader {

  private final InputStream in;
  private final int maxLength;

  BoundedLineReader(InputStream in, int maxLength) {
    this.in = new BufferedInputStream(in, 1 << 16);
    this.maxLength = maxLength;
  }

  /** The next line without its terminator; null at the end of the stream. */
  @Nullable String readLine() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream(256);
    int read = in.read();
    if (read < 0) {
      return null;
    }
    for (; read >= 0 && read != '\n'; read = in.read()) {
      if (line.size() < maxLength) {
        line.write(read);
      }
    }
    return line.toString(StandardCharsets.UTF_8);
  }
}
