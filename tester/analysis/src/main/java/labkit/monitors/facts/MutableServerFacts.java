package labkit.monitors.facts;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import labkit.events.Event;
import labkit.events.ServerId;
import labkit.monitors.facts.Monitor.ServerTerm;
import labkit.timeline.SavedSnapshot;
import org.jspecify.annotations.Nullable;

/**
 * The state behind {@link ServerFacts}, whose getters document most of these fields, and the
 * updates that {@link FactsUpdater} makes. A "save" is one write of the server's persistent state.
 */
abstract class MutableServerFacts {

  /** The {@link ServerId}. */
  public final int id;

  // ---- Starts and crashes

  int starts;
  boolean isUp;
  long startEvent = -1;
  long crashEvent = -1;
  long startedNanos;
  long firstAcceptEvent = -1;

  // ---- Terms

  int maxTerm;
  int termBeforeStart;
  int maxReplyTerm;

  /** The terms in which the server has been a candidate since it last started. */
  final Set<Integer> campaignTerms = new HashSet<>();

  /** By term, the peers whose votes the server has received. */
  final Map<Integer, Set<Integer>> votes = new HashMap<>();

  /** The first RequestVote received from each candidate in each term. Survives restarts. */
  final Map<ServerTerm, RaftExchange> voteRequests = new HashMap<>();

  ServerFacts.@Nullable LateVote lateVote;

  // ---- Persistent state

  int saves;
  int savesBeforeStart;

  /** How many saves certainly preceded the server's last reply that carried a term. */
  int savesAtLastMessage;

  /** Whether the server may have restarted with a term that it had persisted but not yet sent. */
  boolean mayHaveUnseenTerm;

  /** The save count when the server last acknowledged entries without persisting them first. */
  int savesAtUnpersistedAck = -1;

  /** Whether the last crash may have lost entries that the server had acknowledged. */
  boolean mayHaveLostEntries;

  int restoredStateBytes;
  int restoredSnapshotBytes;
  SavedState saved = SavedState.NONE;
  SavedState previousSaved = SavedState.NONE;

  /** By term, the save count when a message first told this incarnation of the term. */
  final Map<Integer, Integer> savesWhenTermSeen = new HashMap<>();

  // ---- Log

  public final KnownLog log = new KnownLog();

  final Set<RaftExchange> pending = new LinkedHashSet<>();
  @Nullable RaftExchange lastSnapshot;
  int leaderRpcCount;
  int maxLeaderTerm;

  /** The term and index of the newest entry received directly from the leader that created it. */
  int newestEntryTerm;

  int newestEntryIndex;
  int maxLogLength;
  boolean isLogLengthBounded = true;

  /** The highest term of any request that was counted in {@link #maxLogLength}. */
  int maxLogLengthTerm;

  long shortAppendEvent = -1;
  int shortAppendEnd;

  // ---- Committed and applied entries

  int legalCommitIndex;
  public final AnnouncedCommits announcedCommits = new AnnouncedCommits();
  int maxSnapshotReceived;
  int lastApplied;
  int maxApplied;

  /**
   * The last applied index, or else the last index of the snapshot that the server started from.
   */
  int serviceIndex;

  final SavedSnapshot snapshot = new SavedSnapshot();

  // ---- Leader state

  Leadership leadership = new Leadership(-1);

  /** By follower, the highest index that this incarnation has sent. */
  final Map<Integer, Integer> lastSentTo = new HashMap<>();

  MutableServerFacts(int id) {
    this.id = id;
  }

  void onStarted(long eventNumber, long nanos) {
    starts++;
    startEvent = eventNumber;
    startedNanos = nanos;
    isUp = true;
    termBeforeStart = maxTerm;
    maxReplyTerm = 0;
    campaignTerms.clear();
    savesBeforeStart = saves;
    mayHaveUnseenTerm = saves > savesAtLastMessage;
    // It may have persisted the last snapshot that it received.
    legalCommitIndex = Math.max(legalCommitIndex, maxSnapshotReceived);
    savesWhenTermSeen.clear();
    restoredStateBytes = 0;
    restoredSnapshotBytes = 0;
    pending.clear();
    announcedCommits.clear();
    lastApplied = 0;
    serviceIndex = snapshot.index();
    snapshot.onStarted();
    firstAcceptEvent = -1;
    leadership = new Leadership(-1);
    lastSentTo.clear();
  }

  void onCrashed(long eventNumber) {
    legalCommitIndex = maxLegalCommitIndex(); // it may have persisted unanswered requests
    mayHaveLostEntries = saves == savesAtUnpersistedAck;
    isUp = false;
    crashEvent = eventNumber;
    log.forgetUnacknowledged();
  }

  /** Whether no request has delivered this entry, which the given term's leader created. */
  boolean neverReceived(int term, int index) {
    return index > maxSnapshotReceived
        && (term > newestEntryTerm || (term == newestEntryTerm && index > newestEntryIndex));
  }

  void onStateRestored(Event.StateRestored restored) {
    restoredStateBytes = restored.stateBytes();
    restoredSnapshotBytes = restored.snapshotBytes();
  }

  /** Does nothing if the server already leads this term or a later one. */
  void becomeLeader(int term) {
    if (term > leadership.term) {
      leadership = new Leadership(term);
    }
  }

  void onApplied(int index) {
    if (lastApplied == 0) {
      snapshot.onFirstApply(index);
    }
    advanceTo(index);
  }

  void onSnapshotApplied(int lastIncludedIndex) {
    snapshot.onSnapshotApplied(lastIncludedIndex);
    advanceTo(lastIncludedIndex);
  }

  void advanceTo(int index) {
    lastApplied = index;
    serviceIndex = index;
    maxApplied = Math.max(maxApplied, index);
    legalCommitIndex = Math.max(legalCommitIndex, index);
  }

  void onSaved(Event.Saved event, Map<Integer, Integer> snapshotIndexBySize) {
    saves++;
    previousSaved = saved;
    saved = SavedState.of(event);
    snapshot.onSaved(event, serviceIndex, snapshotIndexBySize);
  }

  void onAppendAccepted(RaftExchange append) {
    legalCommitIndex = Math.max(legalCommitIndex, announcedCommits.accept(append));
  }

  /** The highest commit index that the server may have if it accepts all unanswered requests. */
  public int maxLegalCommitIndex() {
    int max = legalCommitIndex;
    for (RaftExchange rpc : pending) {
      if (rpc.isSnapshot()) {
        max = Math.max(max, rpc.lastIndex < 0 ? Integer.MAX_VALUE : rpc.lastIndex);
      }
    }
    List<RaftExchange> appends =
        pending.stream().filter(rpc -> rpc.isAppend() && !rpc.isStale()).toList();
    return Math.max(max, announcedCommits.commitIndexWith(appends));
  }
}
