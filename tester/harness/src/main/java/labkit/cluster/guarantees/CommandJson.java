package labkit.cluster.guarantees;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import codec.json.Json;
import labkit.events.OneLine;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/**
 * A command as Codec serializes it, which lets the kit compare commands of a solution's own
 * classes, and look for them on a disk.
 *
 * @param bytes one character for each byte, for a fast search; empty if it cannot be serialized
 */
record CommandJson(String bytes) {

  private static final int MAX_SHOWN_CHARS = 80;

  /** Call this on a thread of the command's server, which has registered its types. */
  static CommandJson of(@Nullable Object command) {
    try {
      return new CommandJson(command == null ? "" : new String(Json.encode(command), ISO_8859_1));
    } catch (RuntimeException _) {
      return new CommandJson(""); // the solution serializes it in some other way
    }
  }

  /**
   * Whether two commands certainly differ. Only records count, because the service may since have
   * changed any other object.
   */
  static boolean areDifferentValues(Object first, Object second) {
    return first instanceof Record
        && second instanceof Record
        && !first.equals(second)
        && of(first).differsFrom(of(second));
  }

  boolean differsFrom(CommandJson other) {
    return !bytes.isEmpty() && !other.bytes.isEmpty() && !equals(other);
  }

  /** Searches backward, because a new command is near the end of the log. */
  boolean isIn(byte[] raftState) {
    return new String(raftState, ISO_8859_1).lastIndexOf(bytes) >= 0;
  }

  String contrastedWith(CommandJson other) {
    return OneLine.contrast(text(), other.text(), MAX_SHOWN_CHARS);
  }

  private String text() {
    return new String(bytes.getBytes(ISO_8859_1), UTF_8);
  }

  @Override
  public String toString() {
    return StringUtils.abbreviate(text(), MAX_SHOWN_CHARS);
  }
}
