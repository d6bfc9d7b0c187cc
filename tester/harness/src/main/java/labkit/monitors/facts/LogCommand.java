package labkit.monitors.facts;

import java.util.List;
import labkit.events.KvOperation;
import labkit.events.OneLine;
import labkit.events.Request;
import labkit.messages.CommandReader;

/**
 * A command from the Raft log.
 *
 * @param text the command's fields as text, or {@link CommandReader#UNREADABLE}
 * @param requests the standard requests in the command, in order
 * @param operations the Gets and Puts among them
 */
public record LogCommand(String text, List<Request> requests, List<KvOperation> operations) {
  private static final int MAX_DISPLAY_LENGTH = 60;

  LogCommand(String text, List<Request> requests) {
    this(
        text,
        requests,
        requests.stream()
            .filter(KvOperation.class::isInstance)
            .map(KvOperation.class::cast)
            .toList());
  }

  public boolean isReadable() {
    return !text.equals(CommandReader.UNREADABLE);
  }

  /** The part of its text in which it differs from the other command. */
  public String contrastedWith(LogCommand other) {
    return OneLine.contrast(text, other.text, MAX_DISPLAY_LENGTH);
  }
}
