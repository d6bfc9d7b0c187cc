package labkit.monitors.facts;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The entries that are certainly committed. Either a majority has the leader's log up to an entry
 * of the leader's term (§5.4.2), or a leader sent them as committed (leaderCommit), justified by
 * the replies that it received or by commits that it learned of as a follower.
 */
public final class CommittedEntries {

  /** By log index: the entry's term, or 0. {@link #committers} is indexed the same way. */
  private int[] entryTerms = new int[64];

  private Committer[] committers = new Committer[64];

  /** A leader at the time of a commit. Its incarnation increases with each restart. */
  private record Committer(ServerFacts leader, int incarnation, int term) {}

  /** Records that the leader has committed its log through this index, where terms are known. */
  void add(ServerFacts leader, int upTo) {
    int last = Math.min(upTo, leader.leadership.sentIndexBound() - 1);
    if (last >= entryTerms.length) {
      entryTerms = Arrays.copyOf(entryTerms, 2 * last);
      committers = Arrays.copyOf(committers, 2 * last);
    }
    Committer committer = new Committer(leader, leader.incarnation, leader.leadership.term);
    for (int i = last; i > 0 && entryTerms[i] == 0; i--) {
      int entryTerm = leader.leadership.termAt(i);
      if (entryTerm > 0) {
        entryTerms[i] = entryTerm;
        committers[i] = committer;
      }
    }
  }

  /** The term of the committed entry at this index, or 0 if none is known. */
  public int termAt(int index) {
    return index < entryTerms.length ? entryTerms[index] : 0;
  }

  /** The term in which the entry was committed. Requires that {@link #termAt} is not 0. */
  public int commitTermAt(int index) {
    return committers[index].term;
  }

  /** The leader that committed the entry, if that server has restarted since. */
  public @Nullable ServerFacts restartedCommitter(int index) {
    Committer committer = committers[index];
    return committer.leader.incarnation > committer.incarnation ? committer.leader : null;
  }

  /** Whether a server whose entry at this index has this term (-1 if unknown) may apply it. */
  public boolean mayApply(int index, int term) {
    return termAt(index) > 0 && (term < 0 || term == termAt(index));
  }
}
