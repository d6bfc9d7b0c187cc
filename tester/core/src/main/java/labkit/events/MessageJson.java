package labkit.events;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A message's JSON. The event log truncates long messages, so that a run fits in memory.
 *
 * @param bytes the JSON in UTF-8, or only its start if truncated; must not be modified
 * @param size the size of the whole message in bytes
 */
public record MessageJson(byte[] bytes, int size) {

  private static final int MAX_BYTES = 4096;

  public static final MessageJson NONE = new MessageJson(new byte[0], 0);

  public static MessageJson whole(byte[] json) {
    return new MessageJson(json, json.length);
  }

  /** Whether the event log can keep these bytes without truncating them. */
  boolean isShort() {
    return bytes.length <= MAX_BYTES;
  }

  /** The prefix that the event log keeps. Copies the bytes only if the message is too long. */
  public MessageJson truncated() {
    return isShort() ? this : new MessageJson(Arrays.copyOf(bytes, MAX_BYTES), size);
  }

  public boolean isTruncated() {
    return bytes.length < size;
  }

  /** The JSON as text. A character that was cut in two becomes a replacement character. */
  public String text() {
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
