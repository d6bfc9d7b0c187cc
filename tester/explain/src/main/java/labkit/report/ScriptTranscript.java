package labkit.report;

import java.util.ArrayList;
import java.util.List;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.events.RecordedRun;
import labkit.timeline.EventFormatter;
import labkit.timeline.ServerState;
import labkit.timeline.ServerTable;
import labkit.timeline.Timeline;

/**
 * Formats a script's transcript: each line followed by its effects, labeled with their lane (such
 * as S2, C0 or net). Times are omitted, so that two solutions that behave alike produce the same
 * text.
 */
public final class ScriptTranscript {

  private static final String INDENT = "    ";

  private ScriptTranscript() {}

  /**
   * Returns the transcript and the servers' final state, or nothing if the run had no script. Omits
   * the end of a partition if a crash caused it, since the script did not heal it.
   */
  public static List<String> of(RecordedRun run) {
    Timeline timeline = Timeline.of(run);
    EventFormatter formatter = new EventFormatter(timeline);

    List<String> lines = new ArrayList<>();
    for (RecordedEvent entry : timeline.entries()) {
      Event event = entry.event();
      if (event instanceof Event.ScriptLine(int _, String text, _)) {
        lines.add(text);
      } else if (lines.isEmpty()) {
        continue; // the script has not begun
      } else if (isIncluded(event) && !timeline.isPartitionEndedByCrash(entry)) {
        lines.add(INDENT + formatter.laneName(event) + " " + formatter.describe(entry));
      }
      timeline
          .states()
          .describeChange(entry, ServerState::describeChangeSince)
          .ifPresent(it -> lines.add(INDENT + formatter.laneName(event) + " " + it));
    }
    if (!lines.isEmpty()) {
      lines.addAll(ServerTable.of(timeline));
    }
    return lines;
  }

  private static boolean isIncluded(Event event) {
    return switch (event) {
      case Event.Applied _,
          Event.SnapshotApplied _,
          Event.Accepted _,
          Event.Called _,
          Event.Returned _,
          Event.PartitionChanged _ ->
          true;
      default -> false;
    };
  }
}
