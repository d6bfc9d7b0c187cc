package labkit.timeline;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.events.ServerId;

/**
 * Two servers that applied different commands at the same index.
 *
 * @param entry the event that reported the conflict
 * @param first the first server's apply; empty if that event was dropped
 * @param second the second server's apply; empty if it got the command in a snapshot
 * @param replication for each sender, receiver and term, the first RPC that carried the index
 */
public record CommandConflict(
    RecordedEvent entry,
    Event.Conflict event,
    Optional<RecordedEvent> first,
    Optional<RecordedEvent> second,
    List<RecordedRpc> replication) {

  public static Optional<CommandConflict> of(Timeline timeline) {
    return timeline.entries().stream()
        .filter(entry -> entry.event() instanceof Event.Conflict)
        .findFirst()
        .map(entry -> of(timeline, entry, (Event.Conflict) entry.event()));
  }

  private static CommandConflict of(Timeline timeline, RecordedEvent entry, Event.Conflict event) {
    List<RecordedEvent> firsts = applied(timeline, event.first(), event.index());
    List<RecordedEvent> seconds = applied(timeline, event.second(), event.index());
    return new CommandConflict(
        entry,
        event,
        firsts.stream().findFirst(),
        seconds.reversed().stream().findFirst(),
        replication(timeline, event));
  }

  public long secondNanos() {
    return second.orElse(entry).nanos();
  }

  public boolean involves(RecordedEvent apply) {
    return isSame(first, apply) || isSame(second, apply);
  }

  // Compares references, since equals would call the student's code for the commands.
  @SuppressWarnings("ReferenceEquality")
  private static boolean isSame(Optional<RecordedEvent> known, RecordedEvent entry) {
    return known.isPresent() && known.get() == entry;
  }

  private static List<RecordedEvent> applied(Timeline timeline, int server, int index) {
    return timeline.entries().stream()
        .filter(entry ->
            entry.event() instanceof Event.Applied(int who, int where, Object _)
                && who == server
                && where == index)
        .toList();
  }

  private static List<RecordedRpc> replication(Timeline timeline, Event.Conflict event) {
    List<RecordedRpc> found = new ArrayList<>();
    Set<List<Object>> known = new HashSet<>();
    for (RecordedRpc rpc : timeline.rpcs().all()) {
      if (rpc.isAccepted()
          && ServerId.groupOf(rpc.sent().to()) == ServerId.groupOf(event.second())
          && carriesIndex(rpc.request(), event.index())
          && known.add(List.of(rpc.sent().from(), rpc.sent().to(), rpc.request().term))) {
        found.add(rpc);
      }
    }
    return found;
  }

  /** Describes an RPC's entries, and the term of its entry at the conflicting index. */
  public String describe(RecordedRpc rpc) {
    String what = rpc.request().describeEntries();
    int term = rpc.request().termAt(event.index());
    return what + RaftMessage.ifKnown(" (" + event.index() + " of t", term, ")");
  }

  private static boolean carriesIndex(RaftMessage request, int index) {
    return request.isAppend()
        && request.prevLogIndex >= 0
        && request.prevLogIndex < index
        && index <= request.end();
  }
}
