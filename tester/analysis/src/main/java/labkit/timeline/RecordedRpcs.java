package labkit.timeline;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.RecordedEvent;

/**
 * The RPCs of a run, joined from their events. Events whose request the log has dropped are left
 * out.
 */
public final class RecordedRpcs {

  private final Map<Long, RecordedRpc> rpcs = new LinkedHashMap<>();

  /** Requests that the network delivered once more; no server or client sent them. */
  private final Map<Long, RecordedRpc> copies = new HashMap<>();

  private final Map<Integer, Long> keptFromNanos = new HashMap<>();

  private RecordedRpcs(List<EventLog.Gap> gaps) {
    gaps.forEach(gap -> keptFromNanos.put(gap.lane(), gap.keptFromNanos()));
  }

  /** Joins the events of a run, given in order of time and without those that the log dropped. */
  static RecordedRpcs of(List<RecordedEvent> entries, List<EventLog.Gap> gaps) {
    RecordedRpcs joined = new RecordedRpcs(gaps);
    entries.forEach(joined::take);
    return joined;
  }

  /** All of them, in the order in which they were sent. */
  public Collection<RecordedRpc> all() {
    return Collections.unmodifiableCollection(rpcs.values());
  }

  /** The RPC or network copy with this number. */
  public Optional<RecordedRpc> get(long number) {
    return Optional.ofNullable(rpcs.get(number)).or(() -> Optional.ofNullable(copies.get(number)));
  }

  private void take(RecordedEvent entry) {
    switch (entry.event()) {
      case Event.Sent sent -> rpcs.putIfAbsent(sent.rpc(), begin(entry, sent));
      case Event.CameAgain(Event.Sent copy) -> copies.put(copy.rpc(), begin(entry, copy));
      default -> get(RecordedRpc.numberIn(entry.event())).ifPresent(rpc -> rpc.take(entry));
    }
  }

  private RecordedRpc begin(RecordedEvent entry, Event.Sent sent) {
    return new RecordedRpc(entry, sent, keptFromNanos.getOrDefault(sent.to(), 0L));
  }
}
