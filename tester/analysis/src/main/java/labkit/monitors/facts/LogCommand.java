package labkit.monitors.facts;

import java.util.List;
import java.util.Set;

/**
 * A command from the Raft log, as {@link CommandReader} reads it.
 *
 * @param text the command's fields as text, or empty if they are unreadable
 * @param types the simple class names of the objects in the command
 * @param operations the Gets and Puts in the command, in order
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
