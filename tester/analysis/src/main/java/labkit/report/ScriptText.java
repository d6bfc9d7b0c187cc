package labkit.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.events.RecordedRun;
import labkit.timeline.EventFormatter;
import labkit.timeline.ServerState;
import labkit.timeline.ServerTable;
import labkit.timeline.Timeline;

/**
 * The lines of a script, each with what it has done, without times: two solutions that do the same
 * have the same text.
 */
public final class ScriptText {

  private static final String INDENT = "    ";

  private ScriptText() {}

  /** The text of a run, and the state of its servers at the end; empty if it had no script. */
  public static List<String> of(RecordedRun run) {
    Timeline timeline = Timeline.of(run);
    EventFormatter words = new EventFormatter(timeline);
    TextLog log = new TextLog(timeline, words);
    PartitionEnds partitionEnds = new PartitionEnds(timeline);
    List<String> lines = new ArrayList<>();
    boolean hasBegun = false;
    for (RecordedEvent entry : timeline.entries()) {
      Event event = entry.event();
      Optional<String> change = log.take(entry, ServerState::changeSince);
      if (event instanceof Event.ScriptLine(int _, String text)) {
        lines.add(text);
        hasBegun = true;
      } else if (hasBegun && isTold(event) && !partitionEnds.isByCrash(entry)) {
        lines.add(INDENT + words.lane(event) + " " + log.what(entry));
      }
      if (hasBegun && change.isPresent()) {
        lines.add(INDENT + words.lane(event) + " " + change.get());
      }
    }
    if (hasBegun) {
      lines.addAll(ServerTable.of(timeline));
    }
    return lines;
  }

  private static boolean isTold(Event event) {
    return switch (event) {
      case Event.Applied _,
          Event.SnapshotApplied _,
          Event.Accepted _,
          Event.Called _,
          Event.Returned _,
          Event.Parted _ ->
          true;
      default -> false;
    };
  }
}
