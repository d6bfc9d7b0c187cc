package labkit.events;

import java.util.List;
import java.util.Locale;

/**
 * Describes which events an {@link EventLog} dropped to save memory. The log has a buffer per
 * server, with that server's ID, and two with negative IDs for the test and the clients' messages.
 */
public final class DroppedEvents {

  private DroppedEvents() {}

  /** One sentence for each buffer that dropped events. */
  public static List<String> notes(EventLog log) {
    return log.gaps().stream().map(gap -> note(gap, log.retained.hasRescuedEvents())).toList();
  }

  private static String note(EventLog.Gap gap, boolean keptFirstViolation) {
    return String.format(
        Locale.ROOT,
        "%s before %s were dropped%s (%,d %s)",
        describeBuffer(gap.bufferId()),
        LogLine.shortSeconds(gap.keptFromNanos()),
        keptFirstViolation ? ", except around the first violation" : "",
        gap.dropped(),
        gap.dropped() == 1 ? "event" : "events");
  }

  private static String describeBuffer(int bufferId) {
    return switch (bufferId) {
      case EventLog.TEST_BUFFER_ID -> "client operations and test steps";
      case EventLog.CLIENT_MESSAGE_BUFFER_ID -> "client messages";
      default -> "S" + bufferId + "'s messages and other events";
    };
  }
}
