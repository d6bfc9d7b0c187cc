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

/** A run's RPCs, assembled from their events. Omits those whose Sent event the log has evicted. */
public final class RecordedRpcs {

  private final Map<Long, RecordedRpc> rpcs = new LinkedHashMap<>();

  /** Late or duplicate requests that the network injected, each with its own RPC number. */
  private final Map<Long, RecordedRpc> redelivered = new HashMap<>();

  /** By server, the time before which its events were evicted. */
  private final Map<Integer, Long> keptFromNanos = new HashMap<>();

  /** The events must be in chronological order. The gaps say which events were evicted. */
  RecordedRpcs(List<RecordedEvent> entries, List<EventLog.Gap> gaps) {
    gaps.forEach(gap -> keptFromNanos.put(gap.bufferId(), gap.keptFromNanos()));
    entries.forEach(this::add);
  }

  /** In the order in which they were sent. */
  public Collection<RecordedRpc> all() {
    return Collections.unmodifiableCollection(rpcs.values());
  }

  /** The RPC or redelivered request that an event is part of. */
  public Optional<RecordedRpc> of(Event event) {
    long number =
        switch (event) {
          case Event.Sent sent -> sent.rpc();
          case Event.Redelivered(Event.Sent copy) -> copy.rpc();
          default -> Event.rpcNumberOf(event);
        };
    return Optional.ofNullable(rpcs.get(number))
        .or(() -> Optional.ofNullable(redelivered.get(number)));
  }

  private void add(RecordedEvent entry) {
    switch (entry.event()) {
      case Event.Sent sent -> rpcs.putIfAbsent(sent.rpc(), newRpc(entry, sent));
      case Event.Redelivered(Event.Sent copy) -> redelivered.put(copy.rpc(), newRpc(entry, copy));
      default -> of(entry.event()).ifPresent(rpc -> rpc.add(entry));
    }
  }

  private RecordedRpc newRpc(RecordedEvent entry, Event.Sent sent) {
    return new RecordedRpc(entry, sent, keptFromNanos.getOrDefault(sent.to(), 0L));
  }
}
