package labkit.events;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes in words which events the log has dropped. */
public final class DroppedEvents {

  private static final double NANOS_PER_SECOND = 1e9;

  private DroppedEvents() {}

  public static List<String> notes(EventLog log) {
    return log.gaps().stream().map(gap -> note(gap, log.kept.hasPinned())).toList();
  }

  /** The dropped events of servers in one line; empty if there are none. */
  public static Optional<String> ofServers(EventLog log) {
    List<EventLog.Gap> gaps = log.gaps().stream().filter(gap -> gap.lane() >= 0).toList();
    if (gaps.isEmpty()) {
      return Optional.empty();
    }
    String whose =
        gaps.stream()
            .map(gap ->
                String.format(
                    Locale.ROOT,
                    "S%d before %.3f s",
                    gap.lane(),
                    gap.keptFromNanos() / NANOS_PER_SECOND))
            .collect(Collectors.joining(", "));
    long dropped = gaps.stream().mapToLong(EventLog.Gap::dropped).sum();
    return Optional.of(
        String.format(
            Locale.ROOT,
            "(%,d %s dropped: %s)",
            dropped,
            dropped == 1 ? "event was" : "events were",
            whose));
  }

  private static String note(EventLog.Gap gap, boolean hasPinned) {
    return String.format(
        Locale.ROOT,
        "%s before %.3f s were dropped%s (%,d %s)",
        whose(gap.lane()),
        gap.keptFromNanos() / NANOS_PER_SECOND,
        hasPinned ? ", except around the first violation" : "",
        gap.dropped(),
        gap.dropped() == 1 ? "event" : "events");
  }

  private static String whose(int lane) {
    return switch (lane) {
      case EventLog.TEST -> "client operations and test steps";
      case EventLog.CLIENTS_MESSAGES -> "client messages";
      default -> "S" + lane + "'s messages and other events";
    };
  }
}
