package labkit.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.events.Caller;
import labkit.events.Event;

/**
 * Tells which messages of a run could not be read, and which names would help. The rules about such
 * messages were not checked, so that no finding means little.
 */
public final class UnreadMessages {

  /** Fewer may be of a kind that the paper does not have. */
  private static final int SEVERAL = 10;

  private static final int MAX_NAMED = 3;

  private UnreadMessages() {}

  /** One sentence; empty if enough was read. */
  public static Optional<String> of(Timeline timeline) {
    return ofRaft(timeline).or(() -> ofMoves(timeline));
  }

  /** Whether servers send requests that may carry entries, and none says where these belong. */
  static boolean hideLogs(RecordedRpcs rpcs) {
    return rpcs.all().stream().map(RecordedRpc::request).noneMatch(it -> it.before >= 0)
        && rpcs.all().stream()
            .map(RecordedRpc::request)
            .anyMatch(
                it -> it.kind == RaftMessage.Kind.OTHER || (it.isAppend() && it.entries() > 0));
  }

  /** Whether the kit can tell which entries were sent, and whether followers accepted them. */
  static boolean areEntriesReadable(RecordedRpcs rpcs) {
    List<RecordedRpc> appends = rpcs.all().stream().filter(it -> it.request().isAppend()).toList();
    List<RaftReply> replies = appends.stream().flatMap(it -> it.reply().stream()).toList();
    return appends.stream()
            .map(RecordedRpc::request)
            .allMatch(it -> it.entries() == 0 || (it.tellsTerm() && it.before >= 0))
        && (replies.isEmpty() || replies.stream().anyMatch(RaftReply::tellsResult));
  }

  /** The same about the requests that move shards in Lab 5. */
  static Optional<String> ofMoves(Timeline timeline) {
    String methods =
        methods(
            timeline.rpcs().all().stream()
                .map(RecordedRpc::sent)
                .filter(ShardStep::isUnread)
                .filter(sent -> !MessageFields.of(sent.request()).has("key"))); // a Get or a Put
    return methods.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the kit cannot interpret %s, so it skips most checks on shard migration"
                .formatted(methods));
  }

  private static Optional<String> ofRaft(Timeline timeline) {
    List<RecordedRpc> rpcs =
        timeline.rpcs().all().stream()
            .filter(rpc -> rpc.sent().from().kind() == Caller.Kind.SERVER)
            .filter(rpc -> rpc.request().kind != RaftMessage.Kind.CLIENT)
            .toList();
    List<RecordedRpc> unread =
        rpcs.stream()
            .filter(rpc -> !rpc.request().tellsTerm() && !rpc.request().isPreVote())
            .toList();
    boolean isAnyLeadersRead =
        rpcs.stream().anyMatch(rpc -> rpc.request().isLeaders() && rpc.request().tellsTerm());
    if (unread.size() >= SEVERAL && !isAnyLeadersRead) {
      String methods = methods(unread.stream().map(RecordedRpc::sent));
      return Optional.of(
          ("the kit cannot interpret %s, so it skips most invariant checks; use the"
                  + " names from Figure 2: requestVote, appendEntries, term, prevLogIndex ...")
              .formatted(methods));
    }
    String missing = String.join(", ", missing(rpcs));
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the kit skips most log invariants because it finds no field named "
                + missing
                + " in AppendEntries and its replies");
  }

  private static String methods(Stream<Event.Sent> requests) {
    return requests
        .map(Event.Sent::method)
        .distinct()
        .limit(MAX_NAMED)
        .collect(Collectors.joining(", "));
  }

  /** What the messages with entries lack. Without entries there may be no log yet. */
  private static List<String> missing(List<RecordedRpc> rpcs) {

    List<RecordedRpc> appends =
        rpcs.stream()
            .filter(rpc -> rpc.request().isAppend() && rpc.request().tellsTerm())
            .filter(rpc -> rpc.request().entries() > 0)
            .toList();
    List<String> missing = new ArrayList<>();
    if (appends.stream().noneMatch(rpc -> rpc.request().before >= 0)) {
      missing.add("prevLogIndex");
    }
    if (appends.stream().noneMatch(rpc -> rpc.request().tellsTermsOfEntries())) {
      missing.add("entries[].term");
    }
    if (appends.stream().flatMap(rpc -> rpc.reply().stream()).noneMatch(RaftReply::tellsResult)) {
      missing.add("success");
    }
    return appends.size() >= SEVERAL ? missing : List.of();
  }
}
