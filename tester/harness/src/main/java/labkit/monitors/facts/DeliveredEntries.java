package labkit.monitors.facts;

import java.util.HashMap;
import java.util.Map;

/**
 * An upper bound on the entries that leaders have ever delivered to a server, whether or not it
 * accepted them. {@link KnownLog} is the lower bound.
 */
final class DeliveredEntries {

  private record Range(int first, int last) {

    Range span(Range other) {
      return new Range(Math.min(first, other.first), Math.max(last, other.last));
    }
  }

  private final Map<Integer, Range> indexesByTerm = new HashMap<>();
  private boolean hasUnreadableEntries;

  /** Takes any request from a leader. Of a snapshot, a server learns only the last entry's term. */
  void add(RaftExchange rpc) {
    if (!rpc.isAppend()) {
      add(rpc.lastIndex, rpc.lastIndex, rpc.lastTerm);
    } else if (rpc.hasKnownEntries()) {
      int first = rpc.prevLogIndex + 1;
      for (int i = first; i <= rpc.lastCoveredIndex(); i++) {
        if (i == rpc.lastCoveredIndex() || rpc.termAt(i + 1) != rpc.termAt(i)) {
          add(first, i, rpc.termAt(i));
          first = i + 1;
        }
      }
    } else if (!rpc.lacksLogFields) {
      hasUnreadableEntries = true;
    }
  }

  private void add(int first, int last, int term) {
    hasUnreadableEntries |= first < 0 || term < 0;
    indexesByTerm.merge(term, new Range(first, last), Range::span);
  }

  boolean mayInclude(int index, int term) {
    Range range = indexesByTerm.get(term);
    return hasUnreadableEntries || (range != null && range.first <= index && index <= range.last);
  }
}
