package labkit.monitors.facts;

import java.util.Objects;
import labkit.events.Event;
import labkit.events.MessageJson;
import labkit.events.RecordedEvent;
import labkit.messages.MessageFields;
import labkit.messages.RaftMessage;
import labkit.messages.RaftReply;
import labkit.monitors.facts.Monitor.Link;
import org.jspecify.annotations.Nullable;

/** An RPC between two servers: the request, the reply, and the receiver's state on delivery. */
public final class RaftExchange extends RaftMessage {

  /** The {@link #senderIncarnation} of a copy made by the network, whose reply reaches nobody. */
  static final int NETWORK_DUPLICATE = -1;

  /** A message with only a few numeric fields is smaller than this. */
  private static final int MAX_BYTES_WITHOUT_ENTRIES = 200;

  /**
   * The monitors keep logs in arrays, so an absurdly high prevLogIndex would exhaust the heap.
   * Entries beyond this index count as unknown; no test comes close to it.
   */
  private static final int MAX_TRACKED_INDEX = 500_000;

  private static final RaftReply NO_REPLY =
      RaftReply.of(RaftMessage.of("", MessageJson.NONE), MessageJson.NONE);

  public final int from;
  public final int to;
  public final int bytes;

  /** Whether the request could change the receiver's log, even if its format is unrecognized. */
  final boolean mayCarryEntries;

  /** Whether this is an AppendEntries with only a term and a leader ID, as in Lab 3A. */
  final boolean lacksLogFields;

  /** How many times the sender had started when it sent the request. */
  int senderIncarnation = NETWORK_DUPLICATE;

  int overwrittenIndex = -1;
  int changedCommandIndex = -1;

  // ---- Set on delivery. Fields without a comment are documented at their getters.

  long deliveryEventNumber = -1;
  @Nullable RecordedEvent delivery;
  int receiverIncarnation; // how many times the receiver had started
  int receiverSaveCountAtDelivery;
  int receiverMaxRepliedTerm;
  int receiverLastApplied;
  int receiverStateBytes; // the size of its persisted state

  /** An upper bound on the length of the receiver's log before this request. */
  int receiverLogLengthBound;

  /** How many requests the receiver has had from leaders, including this one. */
  int receiverLeaderRpcCount;

  RaftExchange firstVoteRequest = this;
  @Nullable String reasonToReject;
  boolean hasNewEntries;

  /** Whether this is a snapshot that replaces the whole log (Figure 13). */
  boolean replacesLog;

  /** Whether the receiver's log, on delivery, extended past the request's last entry. */
  boolean endsBeforeReceiverLog;

  // ---- Set as the reply travels back

  private RaftReply reply = NO_REPLY;
  boolean isReplySent;
  boolean startsInsideSnapshot;
  boolean seemsUnstored;

  /** Whether the handler may only have queued the request, to reply later by a separate RPC. */
  boolean mayBeOneWay;

  RaftExchange(Event.Sent sent, RaftMessage.Kind kind) {
    super(kind, sent.request());
    this.from = sent.from().number();
    this.to = sent.to();
    bytes = sent.request().size();
    mayCarryEntries = isFromLeader() || sent.request().size() > MAX_BYTES_WITHOUT_ENTRIES;
    lacksLogFields = isHeartbeat() && prevLogIndex < 0 && hasOnlyTermAndLeader(sent.request());
  }

  public Link link() {
    return new Link(from, to);
  }

  private static boolean hasOnlyTermAndLeader(MessageJson request) {
    MessageFields fields = MessageFields.of(request);
    return fields.names().count() <= 2 && fields.names().allMatch(it -> fields.number(it) >= 0);
  }

  /** Whether the receiver had already replied with a later term, and so must reject this. */
  boolean hasStaleTerm() {
    return term < receiverMaxRepliedTerm;
  }

  /** Whether this is an AppendEntries whose indices and terms could be read. */
  public boolean hasKnownEntries() {
    return isAppend() && prevLogIndex >= 0 && prevLogIndex <= MAX_TRACKED_INDEX && hasAllEntries;
  }

  /** The last index that the request carries or confirms, or -1 if unknown. */
  @Override
  public int lastCoveredIndex() {
    return isSnapshot() || hasKnownEntries() ? super.lastCoveredIndex() : MessageFields.UNKNOWN;
  }

  /** Whether this RequestVote's log is less up to date than one that has this entry (§5.4.1). */
  public boolean isCandidateBehind(int entryIndex, int entryTerm) {
    return lastTerm < entryTerm || (lastTerm == entryTerm && lastIndex < entryIndex);
  }

  // ---- The reply

  void setReply(MessageJson json) {
    reply = RaftReply.of(this, json);
    isReplySent = true;
  }

  public boolean isVoteGranted() {
    return isRequestVote() && reply.isYes();
  }

  /** Whether the vote was granted and counts. A reply from a later term does not count. */
  public boolean isVoteGrantedInTerm() {
    return isVoteGranted() && replyTerm() <= term;
  }

  /** Whether the receiver has replied that it accepts the entries or the snapshot. */
  public boolean isAccepted() {
    return isReplySent
        && !mayBeOneWay
        && replyTerm() <= term
        && ((isSnapshot() && !reply.isNo()) || (isAppend() && reply.isYes()));
  }

  /** Whether the follower reports success, but with a matchIndex before the last entry sent. */
  boolean isPartlyAccepted() {
    return reply.result() == RaftReply.Result.PARTLY;
  }

  /** Whether the reply has a readable voteGranted or success. */
  public boolean hasReadableResult() {
    return reply.hasResult();
  }

  /** Whether the entries were rejected for a reason other than a stale term. */
  public boolean isRejectedForLogMismatch() {
    return isAppend() && reply.isNo() && replyTerm() <= term;
  }

  public boolean isRejected() {
    return reply.isNo();
  }

  /** Whether prevLogIndex was before the end of the receiver's snapshot when it replied. */
  public boolean startsInsideSnapshot() {
    return startsInsideSnapshot;
  }

  /** Whether the entries or the snapshot left no mark on a disk that the receiver does use. */
  public boolean seemsUnstored() {
    return seemsUnstored;
  }

  boolean isRejectedAsStale() {
    return isAppend() && reply.isNo() && replyTerm() > term;
  }

  /** The term in the reply, or -1 if it has none. */
  public int replyTerm() {
    return reply.term();
  }

  /** An upper bound on any log index that the reply reports, or -1 if it reports none. */
  int maxIndexInReply() {
    return reply.maxReportedIndex();
  }

  /** The reply's matchIndex if it is higher than the request's last index, or else -1. */
  public int matchIndexBeyondRequest() {
    int index = maxIndexInReply() > lastCoveredIndex() ? reply.matchIndex() : -1;
    return index > lastCoveredIndex() ? index : -1;
  }

  /** The last index that the receiver had applied when the request arrived. */
  public int receiverLastApplied() {
    return receiverLastApplied;
  }

  /** The event that delivered the request, which must have arrived. */
  public RecordedEvent delivery() {
    return Objects.requireNonNull(delivery);
  }

  /** The sequence number of the event that delivered the request, or -1 until then. */
  public long deliveryEventNumber() {
    return deliveryEventNumber;
  }

  /** How many times the receiver had persisted its state when the request arrived. */
  public int receiverSaveCountAtDelivery() {
    return receiverSaveCountAtDelivery;
  }

  /** The highest term that the receiver had put in a reply before this request. */
  public int receiverMaxRepliedTerm() {
    return receiverMaxRepliedTerm;
  }

  /** For a RequestVote, the first one that the receiver got from this candidate in this term. */
  public RaftExchange firstVoteRequest() {
    return firstVoteRequest;
  }

  /** Why the receiver must reject the request, or null if no reason is known. */
  public @Nullable String reasonToReject() {
    return reasonToReject;
  }

  /** Whether the request has entries that the receiver certainly lacked. */
  public boolean hasNewEntries() {
    return hasNewEntries;
  }

  /** An index at which the leader previously sent an entry with a different term, or -1. */
  public int overwrittenIndex() {
    return overwrittenIndex;
  }

  /** An index at which the leader previously sent the same term but another command, or -1. */
  public int changedCommandIndex() {
    return changedCommandIndex;
  }
}
