package labkit.monitors.facts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.messages.MessageFields;
import org.jspecify.annotations.Nullable;

/**
 * The entries that a server certainly has: it acknowledged them or sent them as leader, and no
 * later request from a leader could have removed them.
 */
public final class KnownLog {

  public static final int UNKNOWN = -1;

  private static final class Entry {

    private int term = UNKNOWN;
    private int firstSeenInTerm;
    private int commandHash; // 0 if unknown

    private long learnedEventNumber;

    /** Whether the server has only sent the entry as leader, and so may not have persisted it. */
    private boolean isUnacknowledged;

    /** The term of the entry at this index before a leader's request may have replaced it. */
    private int formerTerm = UNKNOWN;

    private @Nullable RaftExchange unstoredDelivery;
  }

  private final List<Entry> entries = new ArrayList<>();

  /** All entries from this index on are unknown. */
  private int endExclusive = 1;

  /** Starts with only the sentinel entry at index 0, whose term is 0. */
  KnownLog() {
    entries.add(new Entry());
    entries.getFirst().term = 0;
  }

  /** Learns the entries of a request that the server has acknowledged, or has sent as leader. */
  void learn(RaftExchange rpc, long eventNumber, boolean asLeader) {
    for (int i = rpc.prevLogIndex; rpc.hasKnownEntries() && i <= rpc.lastCoveredIndex(); i++) {
      if (rpc.termAt(i) >= 0) {
        boolean isNew = termAt(i) != rpc.termAt(i);
        learn(i, rpc.termAt(i), rpc.term, eventNumber, asLeader);
        if (isNew || entries.get(i).commandHash == 0) {
          entries.get(i).commandHash = rpc.commandHashAt(i);
        }
        if (isNew || !rpc.seemsUnstored) {
          entries.get(i).unstoredDelivery = rpc.seemsUnstored && i > rpc.prevLogIndex ? rpc : null;
        }
      }
    }
  }

  private void learn(int index, int term, int rpcTerm, long eventNumber, boolean asLeader) {
    while (entries.size() <= index) {
      entries.add(new Entry());
    }
    Entry entry = entries.get(index);
    if (entry.term == term) {
      entry.firstSeenInTerm = Math.min(entry.firstSeenInTerm, rpcTerm);
      entry.isUnacknowledged &= asLeader;
      return;
    }
    entry.term = term;
    entry.firstSeenInTerm = rpcTerm;
    entry.learnedEventNumber = eventNumber;
    entry.isUnacknowledged = asLeader;
    endExclusive = Math.max(endExclusive, index + 1);
  }

  /** Marks the entries from {@code index} on as unknown, because they may have been deleted. */
  void forgetFrom(int index) {
    int from = Math.max(1, index);
    for (int i = from; i < endExclusive; i++) {
      Entry entry = entries.get(i);
      entry.formerTerm = entry.term == UNKNOWN ? entry.formerTerm : entry.term;
      entry.term = UNKNOWN;
    }
    endExclusive = Math.min(endExclusive, from);
  }

  /**
   * Forgets the entries that this request may delete: the first that conflicts with it (Figure 2 of
   * the Raft paper) or is unknown, and all after it.
   */
  void forgetConflicting(RaftExchange rpc) {
    for (int i = rpc.prevLogIndex; i <= rpc.lastCoveredIndex(); i++) {
      if (termAt(i) < 0 || termAt(i) != rpc.termAt(i)) {
        forgetFrom(i);
        return;
      }
    }
  }

  /** Called after a crash, because unacknowledged entries may not have been persisted. */
  void forgetUnacknowledged() {
    entries.stream()
        .skip(1) // the sentinel
        .filter(entry -> entry.isUnacknowledged)
        .forEach(entry -> entry.term = UNKNOWN);
  }

  public int termAt(int index) {
    return index >= 0 && index < endExclusive ? entries.get(index).term : UNKNOWN;
  }

  /** Whether a leader's request replaced or removed an entry with this index and term. */
  public boolean wasEntryReplaced(int index, int term) {
    return index < entries.size()
        && term > 0
        && entries.get(index).formerTerm == term
        && entries.get(index).term != term;
  }

  /** The last index whose entry a leader may have removed without replacing it, or 0. */
  public int lastRemovedIndex() {
    int index = entries.size() - 1;
    while (index > 0 && (entries.get(index).term >= 0 || entries.get(index).formerTerm <= 0)) {
      index--;
    }
    return index;
  }

  /** The request that delivered this entry, if nothing shows that the server ever stored it. */
  public Optional<RaftExchange> unstoredDeliveryOf(int index) {
    return Optional.ofNullable(termAt(index) > 0 ? entries.get(index).unstoredDelivery : null);
  }

  public int formerTermAt(int index) {
    return entries.get(index).formerTerm;
  }

  /** Whether the known entry at this index replaced a different one. */
  public boolean holdsReplacementAt(int index) {
    return termAt(index) > 0 && wasEntryReplaced(index, entries.get(index).formerTerm);
  }

  /** Whether the server was known to have its current entry at this index before the event. */
  public boolean hadEntryBefore(int index, long eventNumber) {
    return termAt(index) >= 0 && entries.get(index).learnedEventNumber < eventNumber;
  }

  /** Whether the known entry at this index holds this command; false if that is unknown. */
  public boolean holdsCommand(int index, Object command) {
    return termAt(index) > 0 && entries.get(index).commandHash == MessageFields.hashOf(command);
  }

  /** False if the server has only sent the known entry at this index, as leader. */
  public boolean isAcknowledged(int index) {
    return !entries.get(index).isUnacknowledged;
  }

  /** The earliest term in which the server acknowledged or sent the entry at this index. */
  public int firstSeenInTerm(int index) {
    return entries.get(index).firstSeenInTerm;
  }

  /** The index of the last known entry, or 0. */
  public int lastIndex() {
    int last = endExclusive - 1;
    while (last > 0 && entries.get(last).term == UNKNOWN) {
      last--;
    }
    return last;
  }
}
