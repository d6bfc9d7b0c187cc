package labkit.monitors.facts;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What a server has sent and received as the leader of one term. */
public final class Leadership {

  /** -1 if the server has not been leader since it started. */
  public final int term;

  /** By log index: the term of each sent entry plus one, so that 0 means unknown. */
  private int[] termsPlusOne = new int[64];

  /** By log index: a hash of each sent entry's command, or 0 if unknown. */
  private int[] commandHashes = new int[64];

  private final Map<Integer, Integer> matchIndex = new HashMap<>();
  int majorityIndex;
  @Nullable RaftExchange lastStaleAck;

  Leadership(int term) {
    this.term = term;
  }

  /** The term of the entry that the leader sent at this index, or -1. */
  public int termAt(int index) {
    return index >= 0 && index < termsPlusOne.length ? termsPlusOne[index] - 1 : KnownLog.UNKNOWN;
  }

  /** Greater than every index that the leader has sent, possibly by a wide margin. */
  int sentIndexBound() {
    return termsPlusOne.length;
  }

  /** Whether a majority has an entry from this term, which commits it (§5.4.2). */
  public boolean isCurrentTermReplicated() {
    return majorityIndex > 0 && termAt(majorityIndex) == term;
  }

  public int countFollowersWith(int index) {
    return (int) matchIndex.values().stream().filter(last -> last >= index).count();
  }

  /** Learns an entry from a request, and marks the request if it contradicts an earlier one. */
  void learnEntry(RaftExchange rpc, int index) {
    int sentTerm = rpc.termAt(index);
    if (sentTerm < 0) {
      return;
    }
    if (index >= termsPlusOne.length) {
      termsPlusOne = Arrays.copyOf(termsPlusOne, 2 * index);
      commandHashes = Arrays.copyOf(commandHashes, 2 * index);
    }
    int commandHash = rpc.commandHashAt(index);
    if (termAt(index) >= 0 && termAt(index) != sentTerm) {
      rpc.overwrittenIndex = rpc.overwrittenIndex < 0 ? index : rpc.overwrittenIndex;
    } else if (commandHash != 0
        && commandHashes[index] != 0
        && commandHash != commandHashes[index]) {
      rpc.changedCommandIndex = rpc.changedCommandIndex < 0 ? index : rpc.changedCommandIndex;
    }
    termsPlusOne[index] = sentTerm + 1;
    commandHashes[index] = commandHash == 0 ? commandHashes[index] : commandHash;
  }

  /** Returns whether the follower's matchIndex increased. */
  boolean advanceMatchIndex(int follower, int index) {
    boolean isHigher = index > matchIndex.getOrDefault(follower, 0);
    if (isHigher) {
      matchIndex.put(follower, index);
    }
    return isHigher;
  }

  /** The last index that this many servers have, counting the leader, or 0. */
  int lastIndexHeldBy(int serverCount) {
    int followers = serverCount - 1;
    List<Integer> indexes = new ArrayList<>(matchIndex.values());
    indexes.sort(Comparator.reverseOrder());
    return followers <= indexes.size() ? indexes.get(followers - 1) : 0;
  }

  /** The last index that a majority is known to have, counting the leader, or 0. */
  public int majorityIndex() {
    return majorityIndex;
  }

  /** The last request from an earlier term that was acknowledged during this term, if any. */
  public @Nullable RaftExchange lastStaleAck() {
    return lastStaleAck;
  }
}
