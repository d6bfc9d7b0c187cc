package labkit.monitors.facts;

import labkit.events.Event;
import labkit.events.MessageJson;
import labkit.monitors.facts.Monitor.Link;
import labkit.timeline.MessageFields;
import labkit.timeline.RaftMessage;
import labkit.timeline.RaftReply;
import org.jspecify.annotations.Nullable;

/** A request between two servers, its reply, and what was known when it was delivered. */
public final class RaftExchange extends RaftMessage {

  /** No reply reaches the sender of a copy that the network has made. */
  public static final int NOBODY = -1;

  /** A message that brings no more than a few numbers is shorter. */
  private static final int BYTES_WITHOUT_ENTRIES = 200;

  /**
   * The monitors keep logs in arrays, so a wild prevLogIndex would exhaust the heap. Entries beyond
   * this index count as unknown; no test comes close to it.
   */
  private static final int MAX_TRACKED_INDEX = 500_000;

  private static final RaftReply NO_REPLY =
      new RaftReply(
          Kind.OTHER,
          MessageFields.UNKNOWN,
          RaftReply.Result.UNKNOWN,
          MessageFields.UNKNOWN,
          MessageJson.NONE);

  public final int from;
  public final int to;

  /** The size of the request. */
  public final int bytes;

  /** Whether it may change the receiver's log if it cannot be read. */
  public final boolean mayBringEntries;

  /** Whether it is an AppendEntries that tells nothing of a log, as in Lab 3A. */
  final boolean isWithoutLog;

  /** How often the sender had started when it sent the request. */
  public int senderStarts = NOBODY;

  /** Until it is answered, a reply that tells nothing. */
  private RaftReply reply = NO_REPLY;

  // ---- What is known since its delivery. deliveredAt is the event's number; -1 if not yet.

  public long deliveredAt = -1;
  public int receiverStarts;
  public int savesBefore;

  /** The highest term in the receiver's replies before. */
  public int termToldBefore;

  /** {@link ServerFacts#longest} of the receiver before. */
  int longestBefore;

  /** How many messages of leaders the receiver had got, including this one. */
  public int leadersMessages;

  /** Of a request for a vote: the first one for the same vote that the receiver has got. */
  public RaftExchange firstForVote = this;

  /** Why the receiver must refuse it; null if there is no known reason. */
  public @Nullable String mustRefuse;

  /** Whether it brings entries that the receiver certainly lacked. */
  public boolean bringsNew;

  /** Whether it is a snapshot that replaces the whole log (Figure 13). */
  boolean replacesLog;

  /** Whether its entries end before the receiver's log did. */
  boolean endsEarly;

  public boolean isAnswered;

  /** Whether the reply has come back. */
  public boolean hasArrived;

  /** An index where the leader had an entry of another term before, in its term; -1 if none. */
  public int rewrites = -1;

  /** The same with another command in an entry of the same term. */
  public int exchanges = -1;

  public RaftExchange(Event.Sent sent, RaftMessage.Kind kind) {
    super(kind, sent.request());
    this.from = sent.from().number();
    this.to = sent.to();
    bytes = sent.request().size();
    mayBringEntries = isLeaders() || sent.request().size() > BYTES_WITHOUT_ENTRIES;
    isWithoutLog = isHeartbeat() && before < 0 && tellsOnlyTermAndLeader(sent.request());
  }

  public Link link() {
    return new Link(from, to);
  }

  private static boolean tellsOnlyTermAndLeader(MessageJson request) {
    MessageFields fields = MessageFields.of(request);
    return fields.names().count() <= 2 && fields.names().allMatch(it -> fields.number(it) >= 0);
  }

  /** Whether a correct receiver refuses it, having answered with a newer term (Figure 2). */
  boolean comesTooLate() {
    return term < termToldBefore;
  }

  /** Whether the indices and terms of its entries are known. */
  public boolean tellsLog() {
    return isAppend() && before >= 0 && before <= MAX_TRACKED_INDEX && areEntriesWhole;
  }

  /** The index of the last entry that it brings or confirms; -1 if unknown. */
  @Override
  public int end() {
    return isSnapshot() || tellsLog() ? super.end() : MessageFields.UNKNOWN;
  }

  // ---- The reply

  public void answer(MessageJson json) {
    reply = RaftReply.of(this, json);
    isAnswered = true;
  }

  public boolean isGranted() {
    return isVote() && reply.isYes();
  }

  /** Whether the vote counts for the request's term. With a later term in the reply it does not. */
  public boolean isVoteInItsTerm() {
    return isGranted() && replyTerm() <= term;
  }

  /** Whether the receiver accepted the leader's entries or snapshot. */
  public boolean isTaken() {
    return isAnswered
        && replyTerm() <= term
        && ((isSnapshot() && !reply.isNo()) || (isAppend() && reply.isYes()));
  }

  /** Whether the receiver has acknowledged fewer entries than the message had. */
  boolean isTakenPartly() {
    return reply.result() == RaftReply.Result.PARTLY;
  }

  /** Whether the reply has a readable voteGranted or success. */
  public boolean tellsResult() {
    return reply.tellsResult();
  }

  /** Whether the entries were refused for another reason than an outdated term. */
  public boolean isRefusedInItsTerm() {
    return isAppend() && reply.isNo() && replyTerm() <= term;
  }

  /** Whether it changed nothing, because the receiver was in a later term. */
  boolean isRefusedAsOutdated() {
    return isAppend() && reply.isNo() && replyTerm() > term;
  }

  /** The term in the reply; -1 if it has none. */
  public int replyTerm() {
    return reply.term();
  }

  /** An upper limit for the last index that the reply tells of the receiver's log; -1 if none. */
  int mostTold() {
    return reply.mostTold();
  }
}
