package labkit.index;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import labkit.events.Caller;
import labkit.events.ContractEvent;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.events.ServerId;
import org.jspecify.annotations.Nullable;

/**
 * A run's calls, RPCs and lifetimes, updated event by event. A {@linkplain #live live} index
 * forgets whatever has ended, so that it stays small however long the run is.
 *
 * <p>The event log evicts the old events of a long run. The index then omits each call or RPC whose
 * first event is missing.
 *
 * <p>Threading: one thread at a time.
 */
public final class RunIndex {

  private record Request(Caller client, String json) {}

  private final boolean keepsHistory;
  private final Set<Caller.Kind> senders;
  private final Map<Integer, Call> calls = new LinkedHashMap<>();
  private final Map<Long, Rpc> rpcs = new LinkedHashMap<>();

  /** By client, its pending calls. The lists are immutable, because RPCs share them. */
  private final Map<Integer, List<Call>> pendingCalls = new HashMap<>();

  /** The last RPC with each request of a client. A redelivered copy belongs to the same call. */
  private final Map<Request, Rpc> originals = new HashMap<>();

  // By ID, oldest first.
  private final Map<Integer, List<Lifetime>> servers = new TreeMap<>();
  private final Map<Integer, List<Lifetime>> groups = new TreeMap<>();

  private boolean isShuttingDown;

  private RunIndex(boolean keepsHistory, Set<Caller.Kind> senders) {
    this.senders = senders;
    this.keepsHistory = keepsHistory;
  }

  /**
   * An index of what is under way in a running test. It has only the RPCs of these senders, and no
   * redelivered copies.
   */
  public static RunIndex live(Set<Caller.Kind> senders) {
    return new RunIndex(/* keepsHistory= */ false, senders);
  }

  /** An index of a whole run, whose events must be in chronological order. */
  public static RunIndex of(List<RecordedEvent> entries) {
    RunIndex index = new RunIndex(/* keepsHistory= */ true, EnumSet.allOf(Caller.Kind.class));
    entries.forEach(index::add);
    return index;
  }

  // ---- Queries

  /** In the order in which they were made. */
  public Collection<Call> calls() {
    return Collections.unmodifiableCollection(calls.values());
  }

  public Optional<Call> call(int operation) {
    return Optional.ofNullable(calls.get(operation));
  }

  /** In the order in which they were sent, including redelivered copies. */
  public Collection<Rpc> rpcs() {
    return Collections.unmodifiableCollection(rpcs.values());
  }

  /** The RPC that an event sends, delivers, answers or ends. */
  public Optional<Rpc> rpcOf(Event event) {
    long number =
        switch (event) {
          case Event.Sent sent -> sent.rpc();
          case Event.Redelivered(Event.Sent copy) -> copy.rpc();
          default -> Event.rpcNumberOf(event);
        };
    return Optional.ofNullable(rpcs.get(number));
  }

  /** A server's lifetimes, oldest first. A live index has only the last two. */
  public List<Lifetime> lifetimesOf(int server) {
    return Collections.unmodifiableList(servers.getOrDefault(server, List.of()));
  }

  /** A server's latest lifetime. */
  public Lifetime server(int id) {
    return find(servers, id, Long.MAX_VALUE);
  }

  /** A server's latest lifetime as of an event. */
  public Lifetime serverAt(int id, RecordedEvent entry) {
    return find(servers, id, entry.number());
  }

  /** The IDs of the servers that have started and not stopped, in order. */
  public List<Integer> runningServers() {
    return servers.keySet().stream().filter(id -> server(id).isRunning()).toList();
  }

  /** The lifetimes of all groups. Lab 5 reuses group numbers, so a group may have several. */
  public List<Lifetime> groups() {
    return groups.values().stream().flatMap(List::stream).toList();
  }

  /** A group's latest lifetime. */
  public Lifetime group(int number) {
    return find(groups, number, Long.MAX_VALUE);
  }

  /** A group's latest lifetime as of an event. */
  public Lifetime groupAt(int number, RecordedEvent entry) {
    return find(groups, number, entry.number());
  }

  /** Returns an empty lifetime, with neither a start nor an end, if none had begun. */
  private static Lifetime find(Map<Integer, List<Lifetime>> lifetimes, int id, long eventNumber) {
    for (Lifetime lifetime : lifetimes.getOrDefault(id, List.of()).reversed()) {
      if (lifetime.firstEventNumber <= eventNumber) {
        return lifetime;
      }
    }
    return new Lifetime(id, -1);
  }

  // ---- Events

  /** Adds the next event. Returns its RPC, if any, which a live index may just have forgotten. */
  public Optional<Rpc> add(RecordedEvent entry) {
    switch (entry.event()) {
      case Event.Sent sent when senders.contains(sent.from().kind()) -> {
        return Optional.of(rpcs.computeIfAbsent(sent.rpc(), _ -> newRpc(entry, sent)));
      }
      case Event.Delivered _, Event.Answered _, Event.Arrived _, Event.Lost _ -> {
        return Optional.ofNullable(updateRpc(entry));
      }
      case Event.Redelivered(Event.Sent copy) when keepsHistory -> {
        Rpc original = originals.get(new Request(copy.from(), copy.request().text()));
        rpcs.put(copy.rpc(), new Rpc(entry, copy, original == null ? List.of() : original.calls));
        return rpcOf(copy);
      }
      case Event.Called called when !calls.containsKey(called.operation()) -> onCall(entry, called);
      case Event.Returned returned -> onCallEnded(entry, returned.operation());
      case Event.Abandoned(int operation) -> onCallEnded(entry, operation);
      case ContractEvent.OfSubmit step -> onSubmitStep(entry, step);
      case Event.Started(int server) -> onStarted(entry, server);
      case Event.StateRestored restored -> server(restored.server()).restore = entry;
      case Event.Crashed(int server) -> onStopped(entry, server).isShutdown = isShuttingDown;
      case Event.Exited(int server) -> onStopped(entry, server);
      case Event.GroupAdded(int group, int _) -> begin(groups, group, entry).start = entry;
      case Event.GroupRemoved(int group) -> end(groups, group, entry);
      case Event.Step step -> isShuttingDown = step.equals(Event.Step.SHUTDOWN);
      default -> {}
    }
    return Optional.empty();
  }

  private Rpc newRpc(RecordedEvent entry, Event.Sent sent) {
    boolean isClient = sent.from().kind() == Caller.Kind.CLIENT;
    Rpc rpc = new Rpc(entry, sent, isClient ? pendingCallsOf(sent.from().number()) : List.of());
    if (keepsHistory && rpc.call().isPresent()) {
      rpc.call().get().rpcs.add(rpc);
      originals.put(new Request(sent.from(), sent.request().text()), rpc);
    }
    return rpc;
  }

  private @Nullable Rpc updateRpc(RecordedEvent entry) {
    Event event = entry.event();
    boolean hasEnded = event instanceof Event.Arrived || event instanceof Event.Lost;
    long number = Event.rpcNumberOf(event);
    Rpc rpc = hasEnded && !keepsHistory ? rpcs.remove(number) : rpcs.get(number);
    if (rpc != null) {
      rpc.add(entry);
    }
    return rpc;
  }

  private List<Call> pendingCallsOf(int client) {
    return pendingCalls.getOrDefault(client, List.of());
  }

  private void onCall(RecordedEvent entry, Event.Called called) {
    Call call = new Call(calls.size(), entry, called);
    calls.put(called.operation(), call);
    List<Call> pending = new ArrayList<>(pendingCallsOf(called.client()));
    pending.add(call);
    pendingCalls.put(called.client(), List.copyOf(pending));
  }

  private void onCallEnded(RecordedEvent entry, int operation) {
    Call call = keepsHistory ? calls.get(operation) : calls.remove(operation);
    if (call != null && call.end == null) {
      call.end = entry;
      List<Call> pending = new ArrayList<>(pendingCallsOf(call.called.client()));
      pending.remove(call);
      pendingCalls.put(call.called.client(), List.copyOf(pending));
    }
  }

  private void onSubmitStep(RecordedEvent entry, ContractEvent.OfSubmit step) {
    int id = step.server();
    Lifetime server = servers.containsKey(id) ? server(id) : begin(servers, id, entry);
    server.add(entry, step, keepsHistory);
  }

  private void onStarted(RecordedEvent entry, int id) {
    boolean isRestart = server(id).firstEventNumber > group(ServerId.groupOf(id)).firstEventNumber;
    Lifetime server = begin(servers, id, entry);
    server.start = entry;
    server.isRestart = isRestart;
    isShuttingDown = false;
  }

  private Lifetime onStopped(RecordedEvent entry, int id) {
    if (!keepsHistory) { // a stopped server's requests may never end
      rpcs.values().removeIf(rpc -> rpc.from().equals(Caller.server(id)));
    }
    return end(servers, id, entry);
  }

  private Lifetime begin(Map<Integer, List<Lifetime>> lifetimes, int id, RecordedEvent entry) {
    List<Lifetime> all = lifetimes.computeIfAbsent(id, _ -> new ArrayList<>());
    if (!keepsHistory && all.size() > 1) {
      all.removeFirst();
    }
    all.add(new Lifetime(id, entry.number()));
    return all.getLast();
  }

  /** If the start was evicted, adds a lifetime without one. */
  private Lifetime end(Map<Integer, List<Lifetime>> lifetimes, int id, RecordedEvent entry) {
    Lifetime latest = find(lifetimes, id, Long.MAX_VALUE);
    Lifetime ending =
        lifetimes.containsKey(id) && latest.end == null ? latest : begin(lifetimes, id, entry);
    ending.end = entry;
    return ending;
  }
}
