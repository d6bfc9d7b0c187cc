package labkit.timeline;

import java.util.List;
import java.util.Optional;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.LogLine;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;

/** The first difference between two runs of a test: what happens here and there at that time. */
public record FirstDifference(long atMicros, String here, String there) {

  private static final int TEXT_CHARACTERS = 160;
  private static final String NOTHING = "nothing further";

  /** The first difference; empty if both runs have the same events. */
  public static Optional<FirstDifference> of(Timeline first, Timeline other) {
    EventFormatter words = new EventFormatter(first);
    EventFormatter otherWords = new EventFormatter(other);
    List<RecordedEvent> entries = first.entries();
    List<RecordedEvent> others = other.entries();
    for (int i = 0; i < Math.max(entries.size(), others.size()); i++) {
      String here = line(words, entries, i);
      String there = line(otherWords, others, i);
      if (!here.equals(there)) {
        String instead =
            i < entries.size() ? fate(other, entries.get(i).event()).orElse(there) : there;
        long micros = Math.min(micros(entries, i), micros(others, i));
        return Optional.of(new FirstDifference(micros, here, instead));
      }
    }
    return Optional.empty();
  }

  /** The outcome, in the other run, of an RPC that is lost in the first one. */
  private static Optional<String> fate(Timeline other, Event event) {
    if (!(event instanceof Event.Lost(long number, Caller _, Event.Loss _))) {
      return Optional.empty();
    }
    Optional<RecordedRpc> rpc = other.rpcs().get(number);
    return rpc.flatMap(RecordedRpc::arrived)
        .map(entry -> time(entry) + " #" + number + " gets its reply: " + rpc.get().outcome());
  }

  private static long micros(List<RecordedEvent> entries, int place) {
    return place < entries.size() ? entries.get(place).micros() : Long.MAX_VALUE;
  }

  private static String line(EventFormatter words, List<RecordedEvent> entries, int place) {
    if (place >= entries.size()) {
      return NOTHING;
    }
    Event event = entries.get(place).event();
    return time(entries.get(place))
        + " "
        + OneLine.of(words.lane(event) + " " + words.of(event), TEXT_CHARACTERS);
  }

  private static String time(RecordedEvent entry) {
    return LogLine.time(entry.nanos()).strip();
  }
}
