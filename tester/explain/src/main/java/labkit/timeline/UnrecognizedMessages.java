package labkit.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.index.Rpc;
import labkit.messages.MessageFields;
import labkit.messages.RaftMessage;
import labkit.messages.RaftReply;
import labkit.messages.ShardStep;

/**
 * Explains which of a run's messages the kit could not interpret, and which RPC and field names
 * would fix that. The kit cannot check invariants on such messages, so a bug in them may go
 * unreported.
 */
public final class UnrecognizedMessages {

  /** A Raft note needs this many messages, since a few may be an RPC that is not in the paper. */
  private static final int MIN_MESSAGES = 10;

  private static final int MAX_LISTED_METHODS = 3;

  private UnrecognizedMessages() {}

  /** Returns a one-sentence note, or empty if the important messages were recognized. */
  public static Optional<String> note(Timeline timeline) {
    return raftNote(timeline).or(() -> shardNote(timeline));
  }

  /** Whether log lengths are unknown: requests may carry entries, but none has prevLogIndex. */
  static boolean areLogLengthsUnknown(List<Rpc> rpcs) {
    return rpcs.stream().map(Rpc::request).noneMatch(it -> it.prevLogIndex >= 0)
        && rpcs.stream()
            .map(Rpc::request)
            .anyMatch(
                it -> it.kind == RaftMessage.Kind.OTHER || (it.isAppend() && it.entryCount() > 0));
  }

  /** Whether the kit can tell which entries were sent, and whether followers accepted them. */
  static boolean areEntriesReadable(List<Rpc> rpcs) {
    List<Rpc> appends = rpcs.stream().filter(it -> it.request().isAppend()).toList();
    List<RaftReply> replies = appends.stream().flatMap(it -> it.reply().stream()).toList();
    return appends.stream()
            .map(Rpc::request)
            .allMatch(it -> it.entryCount() == 0 || (it.hasTerm() && it.prevLogIndex >= 0))
        && (replies.isEmpty() || replies.stream().anyMatch(RaftReply::hasResult));
  }

  /** Like {@link #note}, for the requests that move shards in Lab 5. */
  static Optional<String> shardNote(Timeline timeline) {
    String methods =
        listMethods(
            timeline.rpcs().stream()
                .map(it -> it.sent)
                .filter(ShardStep::isCustomRequest)
                .filter(sent -> !MessageFields.of(sent.request()).has("key"))); // not a Get or Put
    return methods.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the kit cannot interpret %s, so it skips most checks on shard migration"
                .formatted(methods));
  }

  private static Optional<String> raftNote(Timeline timeline) {
    List<Rpc> rpcs =
        timeline.rpcs().stream()
            .filter(rpc -> rpc.from().kind() == Caller.Kind.SERVER)
            .filter(rpc -> rpc.request().kind != RaftMessage.Kind.CLIENT)
            .toList();
    List<Rpc> unrecognized =
        rpcs.stream()
            .filter(rpc -> !rpc.request().hasTerm() && !rpc.request().isPreVote())
            .toList();
    boolean hasLeaderRpc =
        rpcs.stream().anyMatch(rpc -> rpc.request().isFromLeader() && rpc.request().hasTerm());
    List<Rpc> votes = rpcs.stream().filter(rpc -> rpc.request().isRequestVote()).toList();
    // A long run may have dropped its only election, so this needs more than the lack of one.
    boolean areVotesUnread =
        !unrecognized.isEmpty()
            && unrecognized.getFirst().equals(rpcs.getFirst())
            && votes.isEmpty()
            && timeline.recording().log().gaps().isEmpty();
    if ((unrecognized.size() >= MIN_MESSAGES && !hasLeaderRpc)
        || (areVotesUnread && hasLeaderRpc)) {
      String methods = listMethods(unrecognized.stream().map(it -> it.sent));
      return Optional.of(
          ("the kit cannot interpret %s, so it skips most invariant checks; use the"
                  + " names from Figure 2: requestVote, appendEntries, term, prevLogIndex ...")
              .formatted(methods));
    }
    String missing = String.join(", ", missingFields(rpcs));
    if (missing.equals("success") && areRepliesEmpty(rpcs)) {
      return Optional.of(
          "the kit skips most log invariants, because it cannot read the answers to AppendEntries"
              + " from that RPC's replies");
    }
    return missing.isEmpty()
        ? voteNote(votes)
        : Optional.of(
            "the kit skips most log invariants because it finds no field named "
                + missing
                + " in AppendEntries and its replies");
  }

  private static Optional<String> voteNote(List<Rpc> votes) {
    List<RaftReply> replies =
        votes.stream().flatMap(it -> it.reply().stream()).filter(it -> it.term() >= 0).toList();
    return replies.isEmpty() || replies.stream().anyMatch(RaftReply::hasResult)
        ? Optional.empty()
        : Optional.of(
            "the kit cannot count votes, because it finds no field named voteGranted in the replies to RequestVote");
  }

  /** As when answers travel as RPCs of their own, in which case renaming a field would not help. */
  private static boolean areRepliesEmpty(List<Rpc> rpcs) {
    return rpcs.stream()
        .filter(rpc -> rpc.request().isAppend())
        .flatMap(rpc -> rpc.reply().stream())
        .allMatch(reply -> reply.term() < 0);
  }

  private static String listMethods(Stream<Event.Sent> requests) {
    return requests
        .map(Event.Sent::method)
        .distinct()
        .limit(MAX_LISTED_METHODS)
        .collect(Collectors.joining(", "));
  }

  /**
   * The Figure 2 fields that no AppendEntries or reply has. Considers only requests with entries,
   * because an early solution may have no log yet.
   */
  private static List<String> missingFields(List<Rpc> rpcs) {
    List<Rpc> appends =
        rpcs.stream()
            .filter(rpc -> rpc.request().isAppend() && rpc.request().hasTerm())
            .filter(rpc -> rpc.request().entryCount() > 0)
            .toList();
    List<String> missing = new ArrayList<>();
    if (appends.stream().noneMatch(rpc -> rpc.request().prevLogIndex >= 0)) {
      missing.add("prevLogIndex");
    }
    if (appends.stream().noneMatch(rpc -> rpc.request().hasEntryTerms())) {
      missing.add("entries[].term");
    }
    if (appends.stream().flatMap(rpc -> rpc.reply().stream()).noneMatch(RaftReply::hasResult)) {
      missing.add("success");
    }
    return appends.size() >= MIN_MESSAGES ? missing : List.of();
  }
}
