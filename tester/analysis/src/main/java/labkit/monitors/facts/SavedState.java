package labkit.monitors.facts;

import labkit.events.Event;
import labkit.events.ServerId;
import labkit.timeline.MessageFields;

/**
 * What a server has saved. Term and vote are known only if the state is JSON that begins with them.
 *
 * @param term -1 if it is unknown
 * @param vote the {@link ServerId} of the server that has its vote
 */
public record SavedState(int term, int vote, int stateBytes, int snapshotBytes) {

  /** The vote for nobody, and one that cannot be read. */
  public static final int NOBODY = -1;

  public static final int UNKNOWN_VOTE = -2;

  /** By so much a state may become shorter if only its term and vote change. */
  public static final int FEW_BYTES = 8;

  static final SavedState NONE = new SavedState(MessageFields.UNKNOWN, UNKNOWN_VOTE, 0, 0);

  static SavedState of(Event.Saved saved) {
    MessageFields fields = MessageFields.of(saved.written());
    int group = ServerId.groupOf(saved.server());
    int term = fields.number("currentterm");
    int vote = vote(fields, "votedfor", group);
    return new SavedState(
        term < 0 ? fields.number("term") : term,
        vote == UNKNOWN_VOTE ? vote(fields, "vote", group) : vote,
        saved.stateBytes(),
        saved.snapshotBytes());
  }

  /** Servers know each other by their numbers in the group. */
  private static int vote(MessageFields fields, String name, int group) {
    if (fields.text(name).orElse("").equals("-1")) {
      return NOBODY;
    }
    int number = fields.number(name);
    return number < 0 ? UNKNOWN_VOTE : ServerId.of(group, number);
  }
}
