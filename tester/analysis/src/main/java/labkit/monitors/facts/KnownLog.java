package labkit.monitors.facts;

import java.util.ArrayList;
import java.util.List;

/**
 * The entries that a server certainly has: it acknowledged them, or sent them as leader, and no
 * later message of a leader may have removed them.
 */
public final class KnownLog {

  public static final int UNKNOWN = -1;

  private static final class Entry {

    private int term = UNKNOWN;

    /** The leader's term in which the server accepted or sent it, and the event of that. */
    private int since;

    private long sinceEvent;

    /** Whether the server only sent it as leader, so that it may not be saved yet. */
    private boolean isOwn;

    /** The term of the entry here before a leader's message may have replaced it. */
    private int formerTerm = UNKNOWN;
  }

  private final List<Entry> entries = new ArrayList<>();

  /** Entries from this index on are unknown. */
  private int end = 1;

  /** Creates a log of which only the imaginary entry 0 of term 0 is known. */
  KnownLog() {
    entries.add(new Entry());
    entries.getFirst().term = 0;
  }

  /** The server has acknowledged the entries of a leader's message. */
  void acknowledged(RaftExchange rpc, long event) {
    learn(rpc, event, false);
  }

  /** The server has sent entries as leader. */
  void sent(RaftExchange rpc, long event) {
    learn(rpc, event, true);
  }

  private void learn(RaftExchange rpc, long event, boolean asLeader) {
    for (int i = rpc.before; rpc.tellsLog() && i <= rpc.end(); i++) {
      if (rpc.termAt(i) >= 0) {
        learn(i, rpc.termAt(i), rpc.term, event, asLeader);
      }
    }
  }

  private void learn(int index, int term, int leadersTerm, long event, boolean asLeader) {
    while (entries.size() <= index) {
      entries.add(new Entry());
    }
    Entry entry = entries.get(index);
    if (entry.term == term) {
      entry.since = Math.min(entry.since, leadersTerm);
      entry.isOwn &= asLeader;
      return;
    }
    entry.term = term;
    entry.since = leadersTerm;
    entry.sinceEvent = event;
    entry.isOwn = asLeader;
    end = Math.max(end, index + 1);
  }

  /** The entries from {@code index} on may be gone. */
  void forgetFrom(int index) {
    int from = Math.max(1, index);
    for (int i = from; i < end; i++) {
      Entry entry = entries.get(i);
      entry.formerTerm = entry.term == UNKNOWN ? entry.formerTerm : entry.term;
      entry.term = UNKNOWN;
    }
    end = Math.min(end, from);
  }

  /** A server deletes only a conflicting entry and all that follow it (Figure 2). */
  void forgetConflicting(RaftExchange rpc) {
    for (int i = rpc.before; i <= rpc.end(); i++) {
      if (term(i) < 0 || term(i) != rpc.termAt(i)) {
        forgetFrom(i);
        return;
      }
    }
  }

  /** The server has crashed: entries that it did not acknowledge may not have been saved. */
  void forgetOwn() {
    entries.stream().skip(1).filter(entry -> entry.isOwn).forEach(entry -> entry.term = UNKNOWN);
  }

  public int term(int index) {
    return index >= 0 && index < end ? entries.get(index).term : UNKNOWN;
  }

  /** Whether a leader's message replaced or removed an entry of this term here. */
  public boolean hasReplaced(int index, int term) {
    return index < entries.size()
        && term > 0
        && entries.get(index).formerTerm == term
        && entries.get(index).term != term;
  }

  /** The last entry that a leader's message may have removed, with nothing in its place; or 0. */
  public int lastRemoved() {
    int index = entries.size() - 1;
    while (index > 0 && (entries.get(index).term >= 0 || entries.get(index).formerTerm <= 0)) {
      index--;
    }
    return index;
  }

  /** The term of that entry. */
  public int formerTerm(int index) {
    return entries.get(index).formerTerm;
  }

  /** Whether the server had another entry here before the one that it has acknowledged. */
  public boolean hasReplaced(int index) {
    return term(index) > 0 && hasReplaced(index, entries.get(index).formerTerm);
  }

  /** Whether the entry was known before an event. */
  public boolean isKnownBefore(int index, long event) {
    return term(index) >= 0 && entries.get(index).sinceEvent < event;
  }

  /** The earliest term of a leader in which the entry was known. */
  public int leadersTerm(int index) {
    return entries.get(index).since;
  }

  /** The index of the last known entry; 0 if there is none. */
  public int last() {
    int last = end - 1;
    while (last > 0 && entries.get(last).term == UNKNOWN) {
      last--;
    }
    return last;
  }
}
