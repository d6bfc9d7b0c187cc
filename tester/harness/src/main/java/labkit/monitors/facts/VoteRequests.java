package labkit.monitors.facts;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A server's latest request for a vote or a pre-vote to each peer, and what became of it. */
final class VoteRequests {

  private final Map<Integer, RaftExchange> byVoter = new TreeMap<>();
  private @Nullable RaftExchange latest;

  void add(RaftExchange request) {
    byVoter.put(request.to, request);
    latest = request;
  }

  /** Says only what the messages show. Empty if the kit has recognized no such request. */
  Optional<String> describe(ClusterFacts facts) {
    RaftExchange request = latest;
    if (request == null) {
      return Optional.empty();
    }
    String replies =
        byVoter.values().stream()
            .filter(rpc -> rpc.term == request.term)
            .map(rpc -> describeReply(rpc, facts.server(rpc.to)))
            .collect(Collectors.joining("; "));
    return Optional.of(
        "in its latest %s, it claimed %s; %s"
            .formatted(request.kind.paperName, describeClaim(request), replies));
  }

  private static String describeReply(RaftExchange rpc, ServerFacts voter) {
    if (rpc.deliveryEventNumber < 0) {
      return "the request did not reach " + voter;
    }
    if (!rpc.isReplySent) {
      return voter + " did not reply";
    }
    if (!rpc.hasReadableResult()) {
      return "the kit could not read %s's reply".formatted(voter);
    }
    if (!rpc.isRejected()) {
      return voter + " granted its vote";
    }
    String refusal = voter + " refused";
    if (rpc.replyTerm() > rpc.term) {
      refusal += " with the later term " + rpc.replyTerm();
    }
    int index = voter.log.lastIndex();
    if (index > 0 && index >= voter.maxSnapshotReceived) {
      refusal += ", and is known to have " + describeEntry(index, voter.log.termAt(index));
      RaftExchange own = voter.ownVoteRequests.latest;
      if (own != null && own.lastIndex == index && own.lastTerm > voter.log.termAt(index)) {
        refusal += ", but has claimed " + describeEntry(index, own.lastTerm);
      }
    }
    return refusal;
  }

  private static String describeClaim(RaftExchange rpc) {
    if (rpc.lastIndex < 0 || rpc.lastTerm < 0) {
      return "a log that the kit could not read";
    }
    return rpc.lastIndex == 0
        ? "an empty log"
        : "a log ending at " + describeEntry(rpc.lastIndex, rpc.lastTerm);
  }

  private static String describeEntry(int index, int term) {
    return "entry %d (term %d)".formatted(index, term);
  }
}
