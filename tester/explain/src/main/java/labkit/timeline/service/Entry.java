package labkit.timeline.service;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import labkit.events.RecordedEvent;
import labkit.events.Request;
import org.jspecify.annotations.Nullable;

/** An entry that some server's log has held, whether or not it was committed. */
final class Entry {

  static final int UNKNOWN_TERM = 0;

  /** One log index: its entries, the one that was applied, and when each server first did so. */
  static final class Position {
    final int group;
    final int index;
    final List<Entry> entries = new ArrayList<>(1);
    final Map<Integer, RecordedEvent> appliedBy = new HashMap<>();
    @Nullable Entry committed;
    @Nullable RecordedEvent firstApplied;

    Position(int group, int index) {
      this.group = group;
      this.index = index;
    }
  }

  final Position position;

  /** When a message first carried it or, failing that, when it was first applied. */
  final RecordedEvent firstSeen;

  final List<LoggedRequest> requests;

  /** Whether it may hold a request in a form that {@link RequestReader} cannot read. */
  final boolean isSuspect;

  /** 0 if the entry is known only from having been applied. */
  int term;

  /** The leader of {@link #term}; null if the RPCs do not show it. */
  ServiceLog.@Nullable Leader leader;

  Entry(
      Position position,
      int term,
      RecordedEvent firstSeen,
      List<Request> requests,
      boolean isSuspect) {
    this.position = position;
    this.term = term;
    this.firstSeen = firstSeen;
    this.requests = requests.stream().map(it -> new LoggedRequest(this, it)).toList();
    this.isSuspect = isSuspect;
  }

  boolean isCommitted() {
    return equals(position.committed);
  }

  boolean holds(List<Request> others) {
    return requests.stream().map(it -> it.request).toList().equals(others);
  }
}
