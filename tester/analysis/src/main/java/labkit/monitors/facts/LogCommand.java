package labkit.monitors.facts;

import java.util.List;
import java.util.Set;

/**
 * A command of the log: the values of all its fields, empty if they cannot be read; the simple
 * names of all objects in it; and its Gets and Puts, in their order.
 */
public record LogCommand(String text, Set<String> types, List<KvOperation> operations) {

  private static final int SHOWN_CHARACTERS = 60;

  public boolean isReadable() {
    return !text.isEmpty();
  }

  public String shown() {
    return text.length() <= SHOWN_CHARACTERS ? text : text.substring(0, SHOWN_CHARACTERS) + "…";
  }
}
