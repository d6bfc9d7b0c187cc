package labkit.monitors.facts;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * What a follower may regard as committed, because leaders have said so: of each term, the entries
 * that it has accepted, up to the leader's commit index (Figure 2: min(leaderCommit, index of last
 * new entry)).
 *
 * <p>A request of one leader may be answered after a request of the next: it counts all the same if
 * it was accepted.
 */
public final class AnnouncedCommits {

  /** In a term in which it has accepted nothing. */
  private static final Told NOTHING = new Told(-1, 0, 0);

  private final Map<Integer, Told> byTerm = new HashMap<>();
  private Told newest = NOTHING;

  /** The last entry that a leader's requests have brought or confirmed, and its commit index. */
  public record Told(int term, int upTo, int commit) {

    private Told with(RaftExchange rpc) {
      int itsEnd = rpc.end() < 0 ? Integer.MAX_VALUE : rpc.end();
      int itsCommit = rpc.commit < 0 ? Integer.MAX_VALUE : rpc.commit;
      return new Told(rpc.term, Math.max(upTo, itsEnd), Math.max(commit, itsCommit));
    }

    private int committed() {
      return Math.min(upTo, commit);
    }
  }

  /**
   * The follower has accepted a request.
   *
   * @return the entry up to which it justifies a commit
   */
  int accepts(RaftExchange append) {
    Told told = of(append.term).with(append);
    byTerm.put(append.term, told);
    if (told.term >= newest.term) {
      newest = told;
    }
    return told.committed();
  }

  /** The same if all these requests are accepted, too. */
  int committedWith(Collection<RaftExchange> appends) {
    Map<Integer, Told> all = new HashMap<>();
    int committed = 0;
    for (RaftExchange append : appends) {
      Told told = all.getOrDefault(append.term, of(append.term)).with(append);
      all.put(append.term, told);
      committed = Math.max(committed, told.committed());
    }
    return committed;
  }

  private Told of(int term) {
    return byTerm.getOrDefault(term, NOTHING);
  }

  /** What the newest leader has told. */
  public Told newest() {
    return newest;
  }

  void forget() {
    byTerm.clear();
    newest = NOTHING;
  }
}
