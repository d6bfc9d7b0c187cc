package labkit.events;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The JSON of a message. The log keeps only the beginning of a long one, since the events of a test
 * have to fit in memory.
 *
 * @param bytes the JSON in UTF-8; must not be modified
 * @param size the size of the whole message in bytes
 */
public record MessageJson(byte[] bytes, int size) {

  private static final int MAX_BYTES = 4096;

  public static final MessageJson NONE = new MessageJson(new byte[0], 0);

  public static MessageJson whole(byte[] json) {
    return new MessageJson(json, json.length);
  }

  boolean isShort() {
    return bytes.length <= MAX_BYTES;
  }

  /** The part of a message that the log keeps. Copies the bytes only if it cuts them. */
  public MessageJson kept() {
    return isShort() ? this : new MessageJson(Arrays.copyOf(bytes, MAX_BYTES), size);
  }

  /** Whether the end is missing. */
  public boolean isCut() {
    return bytes.length < size;
  }

  /** The JSON as text. A character that was cut in two becomes a replacement character. */
  public String text() {
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
