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
 * Two servers have applied different commands at an index.
 *
 * @param entry the event that reports the conflict
 * @param first when the first server applied its command; empty if the log has dropped that
 * @param second when the second server applied its command; empty if it took a snapshot instead
 * @param replication for each sender, receiver and term, the first message that brought an entry
 *     for the index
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

  public boolean isOne(RecordedEvent applied) {
    return isSame(first, applied) || isSame(second, applied);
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
      if (rpc.isAgreed()
          && ServerId.groupOf(rpc.sent().to()) == ServerId.groupOf(event.second())
          && brings(rpc.request(), event.index())
          && known.add(List.of(rpc.sent().from(), rpc.sent().to(), rpc.request().term))) {
        found.add(rpc);
      }
    }
    return found;
  }

  /** A message in words: the entries that it brings, and the term of the entry at the index. */
  public String words(RecordedRpc rpc) {
    String what = rpc.request().whatItBrings();
    int term = rpc.request().termAt(event.index());
    return what + RaftMessage.number(" (" + event.index() + " of t", term, ")");
  }

  private static boolean brings(RaftMessage request, int index) {
    return request.isAppend()
        && request.before >= 0
        && request.before < index
        && index <= request.end();
  }
}
