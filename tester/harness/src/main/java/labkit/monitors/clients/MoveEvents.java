package labkit.monitors.clients;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.messages.MessageFields;
import labkit.messages.ShardStep;
import labkit.monitors.facts.ClientExchange;
import org.jspecify.annotations.Nullable;

/**
 * Retains the events that show who owned each Lab 5 shard: the requests (steps) that move shards,
 * and groups joining and leaving. In a long run, the event log would otherwise drop them.
 */
final class MoveEvents {

  /** Limits requests with the same step and reply. Some solutions retry until the test ends. */
  private static final int MAX_PER_OUTCOME = 3;

  private static final int MAX_EVENTS = 30_000;

  private record Outcome(ShardStep step, String reply) {}

  private final Map<ClientExchange, List<RecordedEvent>> inFlight = new HashMap<>();
  private final Map<Outcome, Integer> outcomeCounts = new HashMap<>();
  private final List<RecordedEvent> kept = new ArrayList<>();

  void record(RecordedEvent recorded, @Nullable ClientExchange request) {
    if (recorded.event() instanceof Event.GroupAdded
        || recorded.event() instanceof Event.GroupRemoved) {
      kept.add(recorded);
    }
    if (request == null || request.shardStep == null) {
      return;
    }
    ShardStep step = request.shardStep;
    if (recorded.event() instanceof Event.Sent) {
      inFlight.put(request, new ArrayList<>());
    }
    List<RecordedEvent> events = inFlight.get(request);
    if (events == null) {
      return; // the request has already ended, so this event is late
    }
    events.add(recorded.truncated());
    if (recorded.event() instanceof Event.Arrived || recorded.event() instanceof Event.Lost) {
      inFlight.remove(request);
      Outcome outcome =
          new Outcome(step, ShardStep.outcome(MessageFields.of(request.reply().truncated())));
      if (kept.size() < MAX_EVENTS
          && outcomeCounts.merge(outcome, 1, Integer::sum) <= MAX_PER_OUTCOME) {
        kept.addAll(events);
      }
    }
  }

  /** Includes the events of requests that are still in flight. */
  List<RecordedEvent> all() {
    List<RecordedEvent> all = new ArrayList<>(kept);
    inFlight.values().forEach(all::addAll);
    return all;
  }
}
