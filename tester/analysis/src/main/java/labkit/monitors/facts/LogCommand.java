package labkit.monitors.facts;

import java.util.List;
import java.util.Set;

/**
 * A log command: its fields as text (empty if unreadable), the simple class names of the objects in
 * it, and its Gets and Puts in order.
 */
public record LogCommand(String text, Set<String> types, List<KvOperation> operations) {

  private static final int MAX_DISPLAY_LENGTH = 60;

  public boolean isReadable() {
    return !text.isEmpty();
  }

  public String abbreviated() {
    return text.length() <= MAX_DISPLAY_LENGTH ? text : text.substring(0, MAX_DISPLAY_LENGTH) + "…";
  }
}
