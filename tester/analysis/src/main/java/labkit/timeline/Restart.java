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

/**
 * What a server had when it went down, and what its messages and its service showed first after it
 * had started again.
 */
public final class Restart {

  private final ServerState before;
  private int term = UNKNOWN;
  private int last = UNKNOWN;
  private int applied = UNKNOWN;
  private int snapshot = UNKNOWN;

  /** Whether a leader has sent it entries since, so that its log says nothing about its disk. */
  private boolean hasHeardLeader;

  private Restart(ServerState before) {
    this.before = before;
  }

  /** The restarts of a run by their {@link Event.Started}. First starts are none. */
  public static IdentityHashMap<RecordedEvent, Restart> of(Timeline timeline) {
    IdentityHashMap<RecordedEvent, Restart> all = new IdentityHashMap<>();
    Map<Integer, ServerState> crashed = new HashMap<>();
    Map<Integer, Restart> latest = new HashMap<>();
    ServerStates servers = new ServerStates(timeline);
    for (RecordedEvent entry : timeline.entries()) {
      if (entry.event() instanceof Event.GroupAdded(int group, int _)) { // with empty disks
        crashed.keySet().removeIf(server -> ServerId.groupOf(server) == group);
      }
      int server = entry.event().lane().orElse(UNKNOWN);
      ServerState before = crashed.get(server);
      Restart current = latest.get(server);
      if (entry.event() instanceof Event.Crashed || entry.event() instanceof Event.Ended) {
        crashed.put(server, servers.of(server));
        latest.remove(server);
      } else if (entry.event() instanceof Event.Started && before != null) {
        Restart restart = new Restart(before);
        latest.put(server, restart);
        all.put(entry, restart);
      } else if (current != null) {
        current.take(entry.event(), timeline.rpcs());
      }
      servers.take(entry);
    }
    return all;
  }

  private void take(Event event, RecordedRpcs rpcs) {
    boolean hasApplied = applied >= 0 || snapshot >= 0;
    switch (event) {
      case Event.Sent sent -> rpcs.get(sent.rpc()).map(RecordedRpc::request).ifPresent(this::sends);
      case Event.Delivered(long rpc, int _) ->
          hasHeardLeader |= rpcs.get(rpc).filter(each -> !each.request().isVote()).isPresent();
      case Event.Observed(int _, int itsTerm, boolean _) -> term = term < 0 ? itsTerm : term;
      case Event.Applied(int _, int index, Object _) -> applied = hasApplied ? applied : index;
      case Event.SnapshotApplied(int _, int index) -> snapshot = hasApplied ? snapshot : index;
      default -> {}
    }
  }

  private void sends(RaftMessage message) {
    term = term < 0 ? message.term : term;
    if (message.isVote() && last < 0 && !hasHeardLeader) {
      last = message.last;
    }
  }

  /** What is not as before, of its log or else of its term; empty if that is not known. */
  public Optional<String> change() {
    if (last >= 0 && before.last() >= 0 && last != before.last()) {
      return Optional.of("has %s, had %d".formatted(Counted.entries(last), before.last()));
    }
    return term >= 0 && term < before.term()
        ? Optional.of("in term %d, was in %d".formatted(term, before.term()))
        : Optional.empty();
  }

  /**
   * What it had before and after, in two lines: {@code went down with: term 5, entries up to 12,
   * applied 12}.
   */
  public String compared() {
    List<String> had = new ArrayList<>();
    add(had, "term %d", before.term());
    add(had, "vote for S%d", before.votedFor());
    add(had, "entries through index %d", before.last());
    if (before.snapshotBytes() > 0) {
      add(had, "a snapshot through index %d", before.snapshot());
    }
    add(had, "applied %d", Math.max(0, before.applied()));
    List<String> shows = new ArrayList<>();
    add(shows, "term %d", term);
    add(shows, "entries through index %d", last);
    add(shows, "applies %d first", applied);
    add(shows, "applies a snapshot through index %d first", snapshot);
    return "crashed with: %s\nrestarted with: %s"
        .formatted(String.join(", ", had), String.join(", ", shows));
  }

  private static void add(List<String> parts, String format, int value) {
    if (value >= 0) {
      parts.add(format.formatted(value));
    }
  }
}
