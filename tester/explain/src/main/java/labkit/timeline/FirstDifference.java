package labkit.timeline;

import java.util.List;
import java.util.Optional;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.LogLine;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.index.Rpc;

/**
 * The moment at which two runs of a test diverge.
 *
 * @param here what happens at that moment in the first run
 * @param there what happens instead in the other run
 */
public record FirstDifference(long atMicros, String here, String there) {

  private static final int MAX_TEXT_LENGTH = 160;

  /** Empty if both runs have the same events. */
  public static Optional<FirstDifference> of(Timeline first, Timeline other) {
    EventFormatter formatter = new EventFormatter(first);
    EventFormatter otherFormatter = new EventFormatter(other);
    List<RecordedEvent> entries = first.entries();
    List<RecordedEvent> others = other.entries();
    for (int i = 0; i < Math.max(entries.size(), others.size()); i++) {
      String here = lineAt(formatter, entries, i);
      String there = lineAt(otherFormatter, others, i);
      if (!here.equals(there)) {
        String instead =
            i < entries.size() ? replyIn(other, entries.get(i).event()).orElse(there) : there;
        long micros = Math.min(micros(entries, i), micros(others, i));
        return Optional.of(new FirstDifference(micros, here, instead));
      }
    }
    return Optional.empty();
  }

  /** If the event is the loss of an RPC, describes its reply in the other run, if one arrived. */
  private static Optional<String> replyIn(Timeline other, Event event) {
    if (!(event instanceof Event.Lost(long number, Caller _, Event.Loss _))) {
      return Optional.empty();
    }
    Optional<Rpc> rpc = other.rpcOf(event);
    return rpc.flatMap(Rpc::arrived)
        .map(entry ->
            time(entry)
                + " #"
                + number
                + " gets its reply: "
                + new EventFormatter(other).describeOutcome(rpc.get()));
  }

  private static long micros(List<RecordedEvent> entries, int index) {
    return index < entries.size() ? entries.get(index).micros() : Long.MAX_VALUE;
  }

  private static String lineAt(EventFormatter formatter, List<RecordedEvent> entries, int index) {
    if (index >= entries.size()) {
      return "nothing further";
    }
    Event event = entries.get(index).event();
    return time(entries.get(index))
        + " "
        + OneLine.of(formatter.laneName(event) + " " + formatter.describe(event), MAX_TEXT_LENGTH);
  }

  private static String time(RecordedEvent entry) {
    return LogLine.time(entry.nanos()).strip();
  }
}
