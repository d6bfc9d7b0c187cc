package labkit.timeline;

import java.util.Optional;
import labkit.events.MessageJson;
import labkit.events.OneLine;

/**
 * The contents of a reply, interpreted with its request. The term may be unknown.
 *
 * @param mostTold an upper limit for the last index that it tells of the replier's log, whatever
 *     the field is called; unknown if it tells none
 */
public record RaftReply(
    RaftMessage.Kind kind, int term, Result result, int mostTold, MessageJson json) {

  public enum Result {
    /** The replier granted its vote or accepted what the leader sent. */
    YES,
    /** The replier has only some of the entries, and says how many (as etcd's followers do). */
    PARTLY,
    /** The replier refused, or told a client that it is not the leader. */
    NO,
    UNKNOWN
  }

  public static RaftReply of(RaftMessage request, MessageJson json) {
    MessageFields whole = MessageFields.of(json);
    MessageFields fields = request.kind == RaftMessage.Kind.CLIENT ? whole : whole.unwrapped();
    int term = fields.number("term");
    Result result =
        switch (request.kind) {
          case REQUEST_VOTE, PRE_VOTE -> result(fields, "votegranted");
          case APPEND_ENTRIES -> ofEntries(request, fields);
          case INSTALL_SNAPSHOT, SNAPSHOT_PIECE -> ofSnapshot(request.term, term, fields);
          case CLIENT -> WrongLeader.isSaidBy(fields) ? Result.NO : Result.UNKNOWN;
          case OTHER -> Result.UNKNOWN;
        };
    return new RaftReply(request.kind, term, result, fields.highestIndex(), json);
  }

  // Only a server in a later term refuses a snapshot (Figure 13), or one that lacks a piece of it.
  private static Result ofSnapshot(int leadersTerm, int term, MessageFields fields) {
    if (leadersTerm < 0 || term < 0) {
      return Result.UNKNOWN;
    }
    boolean isRefused = fields.isFalse("success") || fields.isFalse("accepted");
    return term <= leadersTerm && !isRefused ? Result.YES : Result.NO;
  }

  private static Result ofEntries(RaftMessage request, MessageFields fields) {
    Result result = result(fields, "success");
    int match = fields.number("matchindex");
    return result == Result.YES && match >= 0 && match < request.end() ? Result.PARTLY : result;
  }

  private static Result result(MessageFields fields, String name) {
    if (fields.isTrue(name)) {
      return Result.YES;
    }
    return fields.isFalse(name) ? Result.NO : Result.UNKNOWN;
  }

  /** Whether it has a readable voteGranted or success. */
  public boolean tellsResult() {
    return result != Result.UNKNOWN;
  }

  public boolean isYes() {
    return result == Result.YES;
  }

  public boolean isNo() {
    return result == Result.NO;
  }

  /** The reply in one line: {@code ok t7}. */
  public String what() {
    return what(RaftMessage.JSON_CHARACTERS);
  }

  /** The reply with more or less of its JSON if it cannot be interpreted. */
  String what(int jsonCharacters) {
    if (kind == RaftMessage.Kind.CLIENT) {
      return toClient().orElseGet(() -> RaftMessage.json(json, jsonCharacters));
    }
    if (result == Result.UNKNOWN || result == Result.PARTLY) {
      return RaftMessage.json(json, jsonCharacters);
    }
    boolean isVote = kind == RaftMessage.Kind.REQUEST_VOTE;
    String answer =
        isYes() ? (isVote ? "vote granted" : "ok") : isVote ? "vote denied" : "rejected";
    return answer + RaftMessage.number(" t", term, "");
  }

  private Optional<String> toClient() {
    MessageFields fields = MessageFields.of(json);
    return fields
        .text("err")
        .map(error ->
            error.equals("OK")
                ? error
                    + fields.text("value").map(value -> " " + RaftMessage.quoted(value)).orElse("")
                    + RaftMessage.version(fields)
                : OneLine.of(error, RaftMessage.VALUE_CHARACTERS));
  }
}
