package labkit.events;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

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

  /** One line about the servers' dropped events, if any. */
  public static Optional<String> serverSummary(EventLog log) {
    List<EventLog.Gap> gaps = log.gaps().stream().filter(gap -> gap.bufferId() >= 0).toList();
    if (gaps.isEmpty()) {
      return Optional.empty();
    }
    String servers =
        gaps.stream()
            .map(gap -> "S" + gap.bufferId() + " " + describeTime(gap))
            .collect(Collectors.joining(", "));
    long dropped = gaps.stream().mapToLong(EventLog.Gap::dropped).sum();
    String noun = dropped == 1 ? "event was" : "events were";
    return Optional.of(String.format(Locale.ROOT, "(%,d %s dropped: %s)", dropped, noun, servers));
  }

  private static String note(EventLog.Gap gap, boolean keptFirstViolation) {
    return String.format(
        Locale.ROOT,
        "%s %s were dropped%s (%,d %s)",
        describeBuffer(gap.bufferId()),
        describeTime(gap),
        keptFirstViolation ? ", except around the first violation" : "",
        gap.dropped(),
        gap.dropped() == 1 ? "event" : "events");
  }

  private static String describeTime(EventLog.Gap gap) {
    return "before " + LogLine.shortSeconds(gap.keptFromNanos());
  }

  private static String describeBuffer(int bufferId) {
    return switch (bufferId) {
      case EventLog.TEST_BUFFER_ID -> "client operations and test steps";
      case EventLog.CLIENT_MESSAGE_BUFFER_ID -> "client messages";
      default -> "S" + bufferId + "'s messages and other events";
    };
  }
}
