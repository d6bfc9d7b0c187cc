package labkit.monitors.facts;

import labkit.events.Event;
import labkit.events.ServerId;
import labkit.messages.MessageFields;

/**
 * A server's persisted state. The term and vote are known only if the state is JSON that starts
 * with those fields.
 *
 * @param term -1 if unknown
 * @param vote the {@link ServerId} of the candidate voted for, {@link #NOBODY} or {@link
 *     #UNKNOWN_VOTE}
 */
public record SavedState(int term, int vote, int stateBytes, int snapshotBytes) {

  public static final int NOBODY = -1;
  public static final int UNKNOWN_VOTE = -2;

  /** The most that the encoded state can shrink when only the term and the vote change. */
  public static final int TERM_AND_VOTE_BYTES = 8;

  static final SavedState NONE = new SavedState(MessageFields.UNKNOWN, UNKNOWN_VOTE, 0, 0);

  static SavedState of(Event.Saved saved) {
    MessageFields fields = MessageFields.of(saved.statePrefix());
    int group = ServerId.groupOf(saved.server());
    // MessageFields lowercases field names.
    int term = fields.number("currentterm");
    int vote = readVote(fields, "votedfor", group);
    return new SavedState(
        term < 0 ? fields.number("term") : term,
        vote == UNKNOWN_VOTE ? readVote(fields, "vote", group) : vote,
        saved.stateBytes(),
        saved.snapshotBytes());
  }

  /** Converts votedFor, an index within the group, to a server ID. */
  private static int readVote(MessageFields fields, String name, int group) {
    if (fields.text(name).orElse("").equals("-1")) {
      return NOBODY;
    }
    int number = fields.number(name);
    return number < 0 ? UNKNOWN_VOTE : ServerId.of(group, number);
  }
}
