package labkit.messages;

import java.util.Optional;
import labkit.events.MessageJson;
import labkit.events.OneLine;

/**
 * A reply to a Raft or client RPC, interpreted in light of its request.
 *
 * @param term {@link MessageFields#UNKNOWN} if it is missing
 * @param maxReportedIndex the highest number in any top-level field but a term, which bounds the
 *     log indexes in those fields, whatever the solution calls them
 */
public record RaftReply(
    RaftMessage.Kind kind, int term, Result result, int maxReportedIndex, MessageJson json) {

  public enum Result {
    /** The replier granted its vote or accepted what the leader sent. */
    YES,
    /** The follower reports success, but its matchIndex is below the request's last entry. */
    PARTLY,
    /** The server rejected the request, or told a client that it is not the leader. */
    NO,
    /** The result cannot be read, or this is any other reply to a client. */
    UNKNOWN
  }

  public static RaftReply of(RaftMessage request, MessageJson json) {
    MessageFields whole = MessageFields.of(json);
    MessageFields fields = request.kind == RaftMessage.Kind.CLIENT ? whole : whole.unwrapped();
    int term = fields.number("term");
    Result result =
        switch (request.kind) {
          case REQUEST_VOTE, PRE_VOTE -> fromBoolean(fields, "votegranted");
          case APPEND_ENTRIES -> appendResult(request, fields);
          case INSTALL_SNAPSHOT, SNAPSHOT_CHUNK -> snapshotResult(request.term, term, fields);
          case CLIENT -> WrongLeaderReplies.matches(fields) ? Result.NO : Result.UNKNOWN;
          case OTHER -> Result.UNKNOWN;
        };
    return new RaftReply(request.kind, term, result, fields.highestIndex(), json);
  }

  // A snapshot is rejected only for a stale term (Figure 13) or a missing chunk.
  private static Result snapshotResult(int leaderTerm, int term, MessageFields fields) {
    if (leaderTerm < 0 || term < 0) {
      return Result.UNKNOWN;
    }
    boolean isRefused = fields.isFalse("success") || fields.isFalse("accepted");
    return term <= leaderTerm && !isRefused ? Result.YES : Result.NO;
  }

  private static Result appendResult(RaftMessage request, MessageFields fields) {
    Result result = fromBoolean(fields, "success");
    int match = fields.number("matchindex");
    return result == Result.YES && match >= 0 && match < request.lastCoveredIndex()
        ? Result.PARTLY
        : result;
  }

  private static Result fromBoolean(MessageFields fields, String name) {
    if (fields.isTrue(name)) {
      return Result.YES;
    }
    return fields.isFalse(name) ? Result.NO : Result.UNKNOWN;
  }

  /** Negative if the reply has no field of that name. */
  public int matchIndex() {
    return MessageFields.of(json).unwrapped().number("matchindex");
  }

  public boolean hasResult() {
    return result != Result.UNKNOWN;
  }

  public boolean isYes() {
    return result == Result.YES;
  }

  public boolean isNo() {
    return result == Result.NO;
  }

  /** The reply in one line, such as {@code ok t7} for a success in term 7. */
  public String describe() {
    return describe(RaftMessage.MAX_JSON_LENGTH);
  }

  public String describe(int maxJsonLength) {
    if (kind == RaftMessage.Kind.CLIENT) {
      return describeClientReply().orElseGet(() -> OneLine.of(json.text(), maxJsonLength));
    }
    if (result == Result.UNKNOWN || result == Result.PARTLY) {
      return OneLine.of(json.text(), maxJsonLength);
    }
    boolean isVote = kind == RaftMessage.Kind.REQUEST_VOTE;
    String answer =
        isYes() ? (isVote ? "vote granted" : "ok") : isVote ? "vote denied" : "rejected";
    return answer + RaftMessage.formatIfKnown(" t", term, "");
  }

  private Optional<String> describeClientReply() {
    MessageFields fields = MessageFields.of(json);
    Optional<String> error = fields.text("err");
    if (!error.equals(Optional.of("OK"))) {
      return error.map(it -> OneLine.of(it, RaftMessage.MAX_VALUE_LENGTH));
    }
    String value = fields.text("value").map(it -> " " + RaftMessage.quoted(it)).orElse("");
    return Optional.of("OK" + value + RaftMessage.describeVersion(fields));
  }
}
