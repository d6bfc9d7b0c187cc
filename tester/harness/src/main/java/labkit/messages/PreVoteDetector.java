package labkit.messages;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Tells real vote requests from pre-votes (Ongaro's thesis, §9.6) when the solution may mark them
 * in a way that the kit does not know: with a boolean or enum field, or by calling another method.
 * A request with such a mark counts only once the mark is known to be a real vote's.
 */
public final class PreVoteDetector {

  /** Names such as voteRequest or askForVote, which cannot mean a pre-vote. */
  private static final Pattern PLAIN_NAME =
      Pattern.compile(".*requestvote.*|(ask|for|handle|on|request)*vote(request)?");

  private record Campaign(int server, int term) {}

  /** The mark of each campaign's first request. */
  private final Map<Campaign, String> firstMarks = new HashMap<>();

  private final Set<String> realMarks = new HashSet<>(Set.of(""));
  private final Set<String> preVoteMarks = new HashSet<>();

  /** Whether a RequestVote is certainly a real one. Call this for each of them, in order. */
  public boolean isRealVote(int server, String method, RaftMessage request) {
    String name = MessageFields.normalize(method.substring(method.lastIndexOf('.') + 1));
    String mark = (PLAIN_NAME.matcher(name).matches() ? "" : name) + request.unrecognizedFlags;
    Campaign campaign = new Campaign(server, request.term);
    String first = firstMarks.putIfAbsent(campaign, mark);
    // A campaign asks in a second way only after a pre-vote.
    if (first != null && !first.equals(mark) && !realMarks.contains(first)) {
      preVoteMarks.add(first);
    }
    return realMarks.contains(mark) || !(preVoteMarks.isEmpty() || preVoteMarks.contains(mark));
  }

  /** A server that wins after asking in only one way has not held a pre-vote. */
  public void onLeading(int server, int term) {
    String first = firstMarks.get(new Campaign(server, term));
    if (first != null && !preVoteMarks.contains(first)) {
      realMarks.add(first);
    }
  }
}
