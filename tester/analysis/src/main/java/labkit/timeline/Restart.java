package labkit.timeline;

import static labkit.timeline.MessageFields.UNKNOWN;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import labkit.events.Counted;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.events.ServerId;

/** Compares a server's state at a crash with the first signs of its state after the restart. */
public final class Restart {

  private final ServerState before;
  private int term = UNKNOWN;
  private int lastIndex = UNKNOWN;
  private int applied = UNKNOWN;
  private int snapshot = UNKNOWN;

  /** If so, its log no longer shows what it restored from disk. */
  private boolean hasHeardFromLeader;

  private Restart(ServerState before) {
    this.before = before;
  }

  /** A run's restarts, keyed by their {@link Event.Started}. A first start is not a restart. */
  public static IdentityHashMap<RecordedEvent, Restart> of(Timeline timeline) {
    IdentityHashMap<RecordedEvent, Restart> all = new IdentityHashMap<>();
    Map<Integer, ServerState> crashed = new HashMap<>();
    Map<Integer, Restart> latest = new HashMap<>();
    ServerStates servers = new ServerStates(timeline);
    for (RecordedEvent entry : timeline.entries()) {
      if (entry.event()
          instanceof Event.GroupAdded(int group, int _)) { // a new group has empty disks
        crashed.keySet().removeIf(server -> ServerId.groupOf(server) == group);
      }
      int server = entry.event().lane().orElse(UNKNOWN);
      ServerState before = crashed.get(server);
      Restart current = latest.get(server);
      if (entry.event() instanceof Event.Crashed || entry.event() instanceof Event.Exited) {
        crashed.put(server, servers.of(server));
        latest.remove(server);
      } else if (entry.event() instanceof Event.Started && before != null) {
        Restart restart = new Restart(before);
        latest.put(server, restart);
        all.put(entry, restart);
      } else if (current != null) {
        current.update(entry.event(), timeline.rpcs());
      }
      servers.update(entry);
    }
    return all;
  }

  private void update(Event event, RecordedRpcs rpcs) {
    boolean hasApplied = applied >= 0 || snapshot >= 0;
    switch (event) {
      case Event.Sent sent ->
          rpcs.get(sent.rpc()).map(RecordedRpc::request).ifPresent(this::onSent);
      case Event.Delivered(long rpc, int _) ->
          hasHeardFromLeader |= rpcs.get(rpc).filter(each -> !each.request().isVote()).isPresent();
      case Event.StateObserved(int _, int observed, boolean _) -> term = term < 0 ? observed : term;
      case Event.Applied(int _, int index, Object _) -> applied = hasApplied ? applied : index;
      case Event.SnapshotApplied(int _, int index) -> snapshot = hasApplied ? snapshot : index;
      default -> {}
    }
  }

  private void onSent(RaftMessage message) {
    term = term < 0 ? message.term : term;
    if (message.isVote() && lastIndex < 0 && !hasHeardFromLeader) {
      lastIndex = message.lastIndex;
    }
  }

  /** How the restart changed the log, or else the term; empty if no change is known. */
  public Optional<String> describeChange() {
    if (lastIndex >= 0 && before.lastIndex() >= 0 && lastIndex != before.lastIndex()) {
      return Optional.of(
          "has %s, had %d".formatted(Counted.entries(lastIndex), before.lastIndex()));
    }
    return term >= 0 && term < before.term()
        ? Optional.of("in term %d, was in %d".formatted(term, before.term()))
        : Optional.empty();
  }

  /** Two lines, such as {@code crashed with: term 5, ...} and {@code restarted with: term 5}. */
  public String beforeAndAfter() {
    List<String> atCrash = new ArrayList<>();
    add(atCrash, "term %d", before.term());
    add(atCrash, "vote for S%d", before.votedFor());
    add(atCrash, "entries through index %d", before.lastIndex());
    if (before.snapshotBytes() > 0) {
      add(atCrash, "a snapshot through index %d", before.snapshot());
    }
    add(atCrash, "applied %d", Math.max(0, before.applied()));
    List<String> afterRestart = new ArrayList<>();
    add(afterRestart, "term %d", term);
    add(afterRestart, "entries through index %d", lastIndex);
    add(afterRestart, "applies %d first", applied);
    add(afterRestart, "applies a snapshot through index %d first", snapshot);
    return "crashed with: %s\nrestarted with: %s"
        .formatted(String.join(", ", atCrash), String.join(", ", afterRestart));
  }

  private static void add(List<String> parts, String format, int value) {
    if (value >= 0) {
      parts.add(format.formatted(value));
    }
  }
}
