package labkit.monitors.facts;

import java.util.Arrays;
import java.util.Optional;

/**
 * The entries that are certainly committed: a majority has the log of a leader up to an entry of
 * its own term (§5.4.2), or a leader that may know it says so.
 */
public final class CommittedEntries {

  /** By index: the term of the entry, and the leader's term in which it was committed. */
  private int[] terms = new int[64];

  private int[] committedIn = new int[64];

  /** By index: the leader that committed it, and how often that had started then. */
  private Committer[] committers = new Committer[64];

  private record Committer(ServerFacts leader, int starts) {}

  /** The leader has committed its log up to an index. */
  void add(ServerFacts leader, int upTo) {
    int last = Math.min(upTo, leader.leads.limit() - 1);
    if (last >= terms.length) {
      terms = Arrays.copyOf(terms, 2 * last);
      committedIn = Arrays.copyOf(committedIn, 2 * last);
      committers = Arrays.copyOf(committers, 2 * last);
    }
    Committer committer = new Committer(leader, leader.starts);
    for (int i = last; i > 0 && terms[i] == 0; i--) {
      int known = leader.leads.termAt(i);
      if (known > 0) {
        terms[i] = known;
        committedIn[i] = leader.leads.term;
        committers[i] = committer;
      }
    }
  }

  /** The term of the committed entry at an index; 0 if none is known. */
  public int term(int index) {
    return index < terms.length ? terms[index] : 0;
  }

  /** The term in which it was committed. */
  public int committedIn(int index) {
    return committedIn[index];
  }

  /** The leader that committed it, if that has crashed since. */
  public Optional<ServerFacts> restartedCommitter(int index) {
    Committer committer = committers[index];
    return committer.leader.starts > committer.starts
        ? Optional.of(committer.leader)
        : Optional.empty();
  }

  /** Whether a server that has an entry of this term there, or of an unknown one, may apply it. */
  public boolean allows(int index, int term) {
    return term(index) > 0 && (term < 0 || term == term(index));
  }
}
