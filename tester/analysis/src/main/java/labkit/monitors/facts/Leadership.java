package labkit.monitors.facts;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What a server has sent and heard as the leader of one term. */
public final class Leadership {

  /** -1 if the server has led no term since its start. */
  public final int term;

  /** By index: one more than the term of an entry that it has sent; 0 if unknown. */
  private int[] terms = new int[64];

  /** By index: {@link labkit.timeline.RaftMessage#commandAt} of the same entries. */
  private int[] commands = new int[64];

  /** matchIndex by follower. */
  private final Map<Integer, Integer> match = new HashMap<>();

  /** The last entry that a majority has, counting this leader; 0 if that is not known. */
  public int replicated;

  /** The last request of an earlier term of its own that was acknowledged in this one. */
  public @Nullable RaftExchange lateAcknowledgement;

  Leadership(int term) {
    this.term = term;
  }

  /** The term of an entry that it has sent; -1 if it has not sent it. */
  public int termAt(int index) {
    return index >= 0 && index < terms.length ? terms[index] - 1 : KnownLog.UNKNOWN;
  }

  /** It has sent no entry from this index on. */
  int limit() {
    return terms.length;
  }

  /** Whether a majority has the log up to an entry of this term, which commits it (§5.4.2). */
  public boolean isOwnEntryReplicated() {
    return replicated > 0 && termAt(replicated) == term;
  }

  /** How many followers have acknowledged an entry. */
  public int followersWith(int index) {
    return (int) match.values().stream().filter(last -> last >= index).count();
  }

  /** Learns an entry of its log from a message, and notes there if it differs from before. */
  void tellsEntry(RaftExchange rpc, int index) {
    int told = rpc.termAt(index);
    if (told < 0) {
      return;
    }
    if (index >= terms.length) {
      terms = Arrays.copyOf(terms, 2 * index);
      commands = Arrays.copyOf(commands, 2 * index);
    }
    int command = rpc.commandAt(index);
    if (termAt(index) >= 0 && termAt(index) != told) {
      rpc.rewrites = rpc.rewrites < 0 ? index : rpc.rewrites;
    } else if (command != 0 && commands[index] != 0 && command != commands[index]) {
      rpc.exchanges = rpc.exchanges < 0 ? index : rpc.exchanges;
    }
    terms[index] = told + 1;
    commands[index] = command == 0 ? commands[index] : command;
  }

  /** A follower has the log up to an index. Returns whether that is more than before. */
  boolean matches(int follower, int index) {
    boolean isMore = index > match.getOrDefault(follower, 0);
    if (isMore) {
      match.put(follower, index);
    }
    return isMore;
  }

  /** The last entry that so many servers have, counting the leader; 0 if there is none. */
  int lastWith(int servers) {
    return match.values().stream()
        .sorted(Comparator.reverseOrder())
        .skip(servers - 2L)
        .findFirst()
        .orElse(0);
  }
}
