package labkit.timeline;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.events.ServerId;
import labkit.index.Rpc;
import labkit.messages.RaftMessage;

/**
 * Two different commands that were applied at the same log index, usually by two servers.
 *
 * @param entry the timeline's record of {@code event}, which names the index and the two servers
 * @param firstApply when the first server applied its command; empty if that event was evicted
 * @param secondApply the same for the second server; empty if it got the command in a snapshot
 * @param replication for each sender, receiver and term, the first accepted AppendEntries with an
 *     entry at that index
 */
public record CommandConflict(
    RecordedEvent entry,
    Event.Conflict event,
    Optional<RecordedEvent> firstApply,
    Optional<RecordedEvent> secondApply,
    List<Rpc> replication) {

  public static Optional<CommandConflict> of(Timeline timeline) {
    return timeline.entriesOf(Event.Conflict.class).findFirst().map(entry -> of(timeline, entry));
  }

  private static CommandConflict of(Timeline timeline, RecordedEvent entry) {
    Event.Conflict event = (Event.Conflict) entry.event();
    return new CommandConflict(
        entry,
        event,
        appliesAt(timeline, event.first(), event.index()).stream().findFirst(),
        appliesAt(timeline, event.second(), event.index()).reversed().stream().findFirst(),
        replication(timeline, event));
  }

  /** Whether this event applies one of the two commands. */
  public boolean involves(RecordedEvent apply) {
    // Compare event numbers, since equals would call the student's code for the commands.
    return firstApply.filter(it -> it.number() == apply.number()).isPresent()
        || secondApply.filter(it -> it.number() == apply.number()).isPresent();
  }

  private static List<RecordedEvent> appliesAt(Timeline timeline, int server, int index) {
    return timeline.entries().stream()
        .filter(entry ->
            entry.event() instanceof Event.Applied(int who, int where, Object _)
                && who == server
                && where == index)
        .toList();
  }

  private static List<Rpc> replication(Timeline timeline, Event.Conflict event) {
    List<Rpc> found = new ArrayList<>();
    Set<List<Object>> seen = new HashSet<>();
    for (Rpc rpc : timeline.rpcs()) {
      RaftMessage request = rpc.request();
      if (rpc.isAccepted()
          && ServerId.groupOf(rpc.to()) == ServerId.groupOf(event.second())
          && request.isAppend()
          && request.prevLogIndex < event.index()
          && event.index() <= request.lastCoveredIndex()
          && seen.add(List.of(rpc.from(), rpc.to(), request.term))) {
        found.add(rpc);
      }
    }
    return found;
  }

  /** Describes an RPC's log entries, and the term of its entry at the conflicting index. */
  public String describe(Rpc rpc) {
    String what = rpc.request().describeEntries();
    int term = rpc.request().termAt(event.index());
    return what + RaftMessage.formatIfKnown(" (" + event.index() + " of t", term, ")");
  }
}
