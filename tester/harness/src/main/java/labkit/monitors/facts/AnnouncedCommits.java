package labkit.monitors.facts;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * What leaders have told a follower about the commit index. In each term, the follower may commit
 * up to leaderCommit, capped at the request's last entry, as in Figure 2. Terms are tracked
 * separately because an old leader's request can be answered after a new leader's.
 */
public final class AnnouncedCommits {

  private static final Announcement NONE = new Announcement(-1, 0, 0);

  private final Map<Integer, Announcement> byTerm = new HashMap<>();
  private Announcement newest = NONE;

  /** The highest entry index and the highest leaderCommit in the requests accepted in one term. */
  public record Announcement(int term, int lastIndex, int leaderCommit) {

    /** An unreadable index counts as infinite, so that it never causes a false violation. */
    private Announcement with(RaftExchange rpc) {
      int rpcLastIndex = rpc.lastCoveredIndex() < 0 ? Integer.MAX_VALUE : rpc.lastCoveredIndex();
      int rpcCommit = rpc.leaderCommit < 0 ? Integer.MAX_VALUE : rpc.leaderCommit;
      return new Announcement(
          rpc.term, Math.max(lastIndex, rpcLastIndex), Math.max(leaderCommit, rpcCommit));
    }

    private int commitIndex() {
      return Math.min(lastIndex, leaderCommit);
    }
  }

  /** Records an accepted AppendEntries, and returns the commit index that it allows. */
  int accept(RaftExchange append) {
    Announcement announcement = forTerm(append.term).with(append);
    byTerm.put(append.term, announcement);
    if (announcement.term >= newest.term) {
      newest = announcement;
    }
    return announcement.commitIndex();
  }

  /** The highest commit index that these requests would allow if accepted; 0 if there are none. */
  int commitIndexWith(Collection<RaftExchange> appends) {
    Map<Integer, Announcement> tentativeByTerm = new HashMap<>();
    int committed = 0;
    for (RaftExchange append : appends) {
      Announcement announcement =
          tentativeByTerm.getOrDefault(append.term, forTerm(append.term)).with(append);
      tentativeByTerm.put(append.term, announcement);
      committed = Math.max(committed, announcement.commitIndex());
    }
    return committed;
  }

  private Announcement forTerm(int term) {
    return byTerm.getOrDefault(term, NONE);
  }

  /** The announcement from the highest term. Its term is -1 if there is none. */
  public Announcement newest() {
    return newest;
  }

  void clear() {
    byTerm.clear();
    newest = NONE;
  }
}
