package labkit.timeline;

import java.util.HashMap;
import java.util.Map;

/**
 * Finds out how a Raft marks its pre-votes (Ongaro's thesis, 9.6) if the mark has a name of its
 * own. A pre-vote asks for a term that the server does not take yet. If most would vote for it, the
 * server takes the term and asks again: with another mark.
 *
 * <p>Until a server has done so, no request with such a mark counts as one for a vote: any may be a
 * pre-vote.
 */
public final class PreVoteMarks {

  private record Asked(int server, int term) {}

  /** The marks of the first request in which a server has asked for a term. */
  private final Map<Asked, String> first = new HashMap<>();

  /** Those of pre-votes; empty if they are not known. */
  private String ofPreVotes = "";

  /** Whether a request certainly is one for a vote. Call it for each, in order of time. */
  public boolean isVote(int server, RaftMessage request) {
    if (!request.isVote() || request.marks.isEmpty()) {
      return request.isVote();
    }
    if (ofPreVotes.isEmpty()) {
      String before = first.putIfAbsent(new Asked(server, request.term), request.marks);
      ofPreVotes = before == null || before.equals(request.marks) ? "" : before;
      return !ofPreVotes.isEmpty();
    }
    return !request.marks.equals(ofPreVotes);
  }
}
