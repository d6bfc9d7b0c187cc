package labkit.monitors.facts;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import labkit.events.Event;
import labkit.events.ServerId;
import labkit.monitors.facts.Monitor.ServerTerm;
import labkit.timeline.SavedSnapshot;
import org.jspecify.annotations.Nullable;

/**
 * What is certain about a server. Only {@link FactsUpdater} can change it.
 *
 * <p>A reply is recorded after its handler has released the lock, so it shows only what was true at
 * some point since the request was delivered.
 */
public final class ServerFacts {

  /** The {@link ServerId}. */
  public final int id;

  // ---- Starts and crashes

  /** How many times the server has started. */
  public int starts;

  public boolean isUp;

  public long startEvent = -1;

  public long crashEvent = -1;
  public long startedNanos;

  /** The first event since its start in which it accepted a leader's entries, or -1. */
  public long firstAcceptEvent = -1;

  // ---- Terms

  /** The highest term in any message that the server has sent. */
  public int maxTerm;

  public int termBeforeStart;
  int maxReplyTerm;

  public final Set<Integer> campaignTerms = new HashSet<>();

  /** By term, the servers whose votes it has received. */
  final Map<Integer, Set<Integer>> votes = new HashMap<>();

  /** The first RequestVote that it got from each candidate in each term. Survives restarts. */
  final Map<ServerTerm, RaftExchange> voteRequests = new HashMap<>();

  /** The last vote that arrived after its election was over, if any. */
  public @Nullable LateVote lateVote;

  // ---- Persistent state

  /** How many times the server has persisted its state. */
  public int saves;

  public int savesBeforeStart;

  /** How many saves certainly preceded its last message that carried a term. */
  int savesAtLastMessage;

  /** Whether it may have restarted with a term that it had persisted but not yet sent. */
  public boolean mayHaveUnseenTerm;

  /** The save count when it last acknowledged entries without persisting them first. */
  int savesAtUnpersistedAck = -1;

  /** Whether its last crash may have lost entries that it had acknowledged. */
  private boolean mayHaveLostEntries;

  private int restoredStateBytes;

  private int restoredSnapshotBytes;

  public SavedState saved = SavedState.NONE;

  public SavedState savedBefore = SavedState.NONE;

  /** By term, the save count when it first saw that term since its start. */
  public final Map<Integer, Integer> savesWhenTermSeen = new HashMap<>();

  // ---- Log

  public final KnownLog log = new KnownLog();

  /** Requests from leaders that it has received but not yet answered. */
  public final Set<RaftExchange> pending = new LinkedHashSet<>();

  /** The last InstallSnapshot that it received, if any. */
  public @Nullable RaftExchange lastSnapshot;

  /** How many requests it has received from leaders. */
  public int leaderRpcCount;

  public int maxLeaderTerm;

  /** The newest entry that it received from the leader that created the entry. */
  int newestEntryTerm;

  int newestEntryIndex;

  /** An upper bound on the length of its log, valid only if {@link #isLogLengthBounded}. */
  public int maxLogLength;

  public boolean isLogLengthBounded = true;
  int maxLogLengthTerm;

  /**
   * The event after it last accepted a short append, or -1. A short append is an AppendEntries that
   * ends before the log does. A buggy server truncates its log there, even without a conflict.
   */
  public long shortAppendEvent = -1;

  /** The last index in that short append. */
  public int shortAppendEnd;

  // ---- Committed and applied entries

  /** The highest commit index that the requests it has answered allow. */
  public int legalCommitIndex;

  public final AnnouncedCommits announcedCommits = new AnnouncedCommits();

  /** The highest index covered by any snapshot that it has received. */
  public int maxSnapshotReceived;

  /** The last index that it has applied since its start. */
  public int lastApplied;

  public int maxApplied;

  /** The last index that it has applied, or else the end of the snapshot that it started from. */
  private int serviceIndex;

  public final SavedSnapshot snapshot = new SavedSnapshot();

  // ---- Leader state

  /** Its latest leadership since its start. */
  public Leadership leadership = new Leadership(-1);

  /** By follower, the highest index sent since its start. */
  public final Map<Integer, Integer> lastSentTo = new HashMap<>();

  public record LateVote(int voter, int term, int arrivalTerm) {}

  ServerFacts(int id) {
    this.id = id;
  }

  void onStarted(long event, long nanos) {
    starts++;
    startEvent = event;
    startedNanos = nanos;
    isUp = true;
    termBeforeStart = maxTerm;
    maxReplyTerm = 0;
    campaignTerms.clear();
    savesBeforeStart = saves;
    mayHaveUnseenTerm = saves > savesAtLastMessage;
    legalCommitIndex =
        Math.max(legalCommitIndex, maxSnapshotReceived); // it may have persisted that snapshot
    savesWhenTermSeen.clear();
    restoredStateBytes = 0;
    restoredSnapshotBytes = 0;
    pending.clear();
    announcedCommits.clear();
    lastApplied = 0;
    serviceIndex = snapshot.index();
    snapshot.started();
    firstAcceptEvent = -1;
    leadership = new Leadership(-1);
    lastSentTo.clear();
  }

  void onCrashed(long event) {
    legalCommitIndex =
        maxLegalCommitIndex(); // it may have persisted requests that it never answered
    mayHaveLostEntries = saves == savesAtUnpersistedAck;
    isUp = false;
    crashEvent = event;
    log.forgetUnacknowledged();
  }

  /** Whether no request has delivered this entry, which the given term's leader created. */
  boolean neverReceived(int term, int index) {
    return index > maxSnapshotReceived
        && (term > newestEntryTerm || (term == newestEntryTerm && index > newestEntryIndex));
  }

  /** Whether it stopped applying at the end of a short append, and so probably truncated there. */
  public boolean isStalledAfterShortAppend() {
    return shortAppendEvent >= 0 && shortAppendEnd == lastApplied && log.last() > lastApplied;
  }

  public void onStateRestored(Event.Found found) {
    restoredStateBytes = found.stateBytes();
    restoredSnapshotBytes = found.snapshotBytes();
  }

  public boolean hasRestoredSnapshot() {
    return restoredSnapshotBytes != 0;
  }

  /**
   * Whether its log certainly survived its last restart: it had persisted everything that it
   * acknowledged, and has since persisted a state that is no smaller.
   */
  public boolean hasKeptItsLog() {
    int savedBytes = saves > savesBeforeStart ? saved.stateBytes() : 0;
    return !mayHaveLostEntries
        && restoredStateBytes > 0
        && savedBytes + SavedState.TERM_AND_VOTE_BYTES >= restoredStateBytes;
  }

  /** The highest index that its own snapshot or a leader's could cover. */
  public int maxSnapshotIndex() {
    return Math.max(maxApplied, maxSnapshotReceived);
  }

  public boolean isRestarted() {
    return starts > 1;
  }

  /** The servers that have voted for it in a term, including itself. */
  public Set<Integer> voters(int term) {
    Set<Integer> all = new TreeSet<>(votes.getOrDefault(term, Set.of()));
    all.add(id);
    return all;
  }

  /** Whether this request, which the server is sending, starts an election. */
  public boolean isNewElection(RaftExchange rpc) {
    return rpc.isVote() && !campaignTerms.contains(rpc.term);
  }

  /** Does nothing if it already leads this term or a later one. */
  public void becomeLeader(int term) {
    if (term > leadership.term) {
      leadership = new Leadership(term);
    }
  }

  /** Whether it has been the leader of {@link #maxTerm}. */
  public boolean isLeader() {
    return leadership.term == maxTerm;
  }

  public void onApplied(int index) {
    if (lastApplied == 0) {
      snapshot.isFollowedBy(index);
    }
    advanceTo(index);
  }

  public void onSnapshotApplied(int end) {
    snapshot.installed(end);
    advanceTo(end);
  }

  void advanceTo(int index) {
    lastApplied = index;
    serviceIndex = index;
    maxApplied = Math.max(maxApplied, index);
    legalCommitIndex = Math.max(legalCommitIndex, index);
  }

  public void onSaved(Event.Saved event, Map<Integer, Integer> snapshotIndexBySize) {
    saves++;
    savedBefore = saved;
    saved = SavedState.of(event);
    snapshot.saved(event, serviceIndex, snapshotIndexBySize);
  }

  /** The last index of {@link #lastSnapshot} if the server had to install it, or else 0. */
  public int installedIndex() {
    return lastSnapshot != null && lastSnapshot.hasNewEntries ? lastSnapshot.last : 0;
  }

  public boolean isInstalledSinceStart() {
    return lastSnapshot != null && lastSnapshot.receiverStarts == starts;
  }

  void onAppendAccepted(RaftExchange append) {
    legalCommitIndex = Math.max(legalCommitIndex, announcedCommits.accept(append));
  }

  /** The highest commit index that it may have, assuming that it accepts all pending requests. */
  public int maxLegalCommitIndex() {
    int max = legalCommitIndex;
    for (RaftExchange rpc : pending) {
      if (rpc.isSnapshot()) {
        max = Math.max(max, rpc.last < 0 ? Integer.MAX_VALUE : rpc.last);
      }
    }
    List<RaftExchange> appends =
        pending.stream().filter(rpc -> rpc.isAppend() && !rpc.isStale()).toList();
    return Math.max(max, announcedCommits.commitIndexWith(appends));
  }

  @Override
  public String toString() {
    return "S" + id;
  }
}
