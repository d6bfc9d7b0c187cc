package labkit.report;

import java.util.ArrayList;
import java.util.List;
import labkit.events.RecordedRun;
import labkit.timeline.RpcCounts;
import labkit.timeline.ServerTable;
import labkit.timeline.Timeline;
import labkit.timeline.UnreadMessages;

/** Formats what is printed below a failure: the state of the servers and the last events. */
public final class FailureSummary {

  /** A failure should fit on a screen. */
  private static final int LINES_OF_A_SCREEN = 40;

  private static final int MOST_EVENTS = 8;
  private static final String INDENT = "    ";

  private FailureSummary() {}

  /** The lines below the failure, of which {@code printedLines} lines are printed already. */
  public static List<String> of(RecordedRun recording, int printedLines) {
    Timeline timeline = Timeline.of(recording);
    List<String> lines = new ArrayList<>();
    ServerTable.of(timeline).forEach(line -> lines.add(INDENT + line));
    UnreadMessages.of(timeline).ifPresent(what -> lines.add(INDENT + "note: " + what));
    RpcCounts.of(timeline)
        .ifPresent(counts -> {
          lines.add(INDENT + "RPCs before the failure, by type, sender and receiver:");
          counts.lines().forEach(line -> lines.add(INDENT + "  " + line));
        });
    int left = LINES_OF_A_SCREEN - printedLines - lines.size();
    List<String> events =
        left > 0 ? LastEvents.of(timeline, Math.min(left, MOST_EVENTS)) : List.of();
    if (!events.isEmpty()) {
      lines.add(INDENT + "last events:");
      events.forEach(line -> lines.add(INDENT + line));
    }
    return lines;
  }
}
