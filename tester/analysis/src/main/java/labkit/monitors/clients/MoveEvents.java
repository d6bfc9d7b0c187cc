package labkit.monitors.clients;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.monitors.facts.ClientExchange;
import labkit.timeline.MessageFields;
import labkit.timeline.ShardStep;

/**
 * The events by which reports know who has had each shard of Lab 5: the steps of all moves, and the
 * groups that come and go. A long run has so many other events that the log drops these.
 */
final class MoveEvents {

  /** Some solutions repeat a step until the test ends. */
  private static final int MOST_OF_A_STEP = 3;

  private static final int MOST = 30_000;

  private record Outcome(ShardStep step, String what) {}

  /** The events so far of the requests for steps that are under way. */
  private final Map<ClientExchange, List<RecordedEvent>> open = new HashMap<>();

  private final Map<Outcome, Integer> times = new HashMap<>();
  private final List<RecordedEvent> kept = new ArrayList<>();

  /** Takes an event, with the request that it belongs to. */
  void take(RecordedEvent entry, Optional<ClientExchange> request) {
    if (entry.event() instanceof Event.GroupAdded || entry.event() instanceof Event.GroupRemoved) {
      kept.add(entry);
    }
    request.ifPresent(it -> it.step.ifPresent(step -> add(entry, it, step)));
  }

  private void add(RecordedEvent entry, ClientExchange request, ShardStep step) {
    if (entry.event() instanceof Event.Sent) {
      open.put(request, new ArrayList<>());
    }
    List<RecordedEvent> events = open.get(request);
    if (events == null) {
      return; // the client has given up
    }
    events.add(entry.kept());
    if (entry.event() instanceof Event.Arrived || entry.event() instanceof Event.Lost) {
      open.remove(request);
      Outcome outcome =
          new Outcome(step, ShardStep.outcome(MessageFields.of(request.reply().kept())));
      if (kept.size() < MOST && times.merge(outcome, 1, Integer::sum) <= MOST_OF_A_STEP) {
        kept.addAll(events);
      }
    }
  }

  /** All of them, also those of requests that are under way. */
  List<RecordedEvent> all() {
    List<RecordedEvent> all = new ArrayList<>(kept);
    open.values().forEach(all::addAll);
    return all;
  }
}
