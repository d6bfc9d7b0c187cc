package labkit.monitors.facts;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import labkit.events.Event;
import labkit.events.ServerId;
import labkit.messages.SavedSnapshot;
import labkit.monitors.facts.Monitor.ServerTerm;
import org.jspecify.annotations.Nullable;

/**
 * The state behind {@link ServerFacts}, whose getters document most of these fields, and the
 * updates that {@link FactsUpdater} makes. A "save" is one write of the server's persistent state,
 * and an "incarnation" is its lifetime from one boot to the next crash.
 */
abstract class MutableServerFacts {

  private static final int MAX_RECENT_APPENDS = 8;
  private static final int MAX_RECENT_SNAPSHOTS = 2;

  /** The {@link ServerId}. */
  public final int id;

  // ---- Starts and crashes

  int incarnation;
  boolean isUp;
  long startEventNumber = -1;
  long crashEventNumber = -1;
  long startedNanos;

  /** The highest index that its messages since its start have shown its log to reach. */
  int maxIndexShownSinceStart;

  // ---- Terms

  int maxTermSent;
  int termBeforeRestart;

  /** By incarnation, the lowest term in which the server acted as if it had yet to vote. */
  final SortedMap<Integer, Integer> lowestOpenTerms = new TreeMap<>();

  int maxReplyTerm; // in the replies that this incarnation has sent

  /** The terms in which the server has been a candidate since it last started. */
  final Set<Integer> campaignTerms = new HashSet<>();

  /** By term, the peers whose votes the server has received. */
  final Map<Integer, Set<Integer>> votes = new HashMap<>();

  /** The first RequestVote received from each candidate in each term. Survives restarts. */
  final Map<ServerTerm, RaftExchange> voteRequests = new HashMap<>();

  final VoteRequests ownVoteRequests = new VoteRequests();

  /** The last term in which it got enough votes to lead, even if it then sent nothing. */
  int lastWonTerm;

  ServerFacts.@Nullable LateVote lateVote; // the last vote to arrive after its term had ended

  // ---- Persistent state

  int saveCount;
  int saveCountAtStart;

  /** How many saves certainly preceded the server's last reply that carried a term. */
  int saveCountAtLastReply;

  /** Whether the server may have restarted with a term that it had persisted but not yet sent. */
  boolean mayHaveUnseenTerm;

  /** The save count when the server last acknowledged entries that it may not have persisted. */
  int saveCountAtUnpersistedAck = -1;

  /** Whether the last crash may have lost entries that the server had acknowledged. */
  boolean mayHaveLostEntries;

  int restoredStateBytes;
  int restoredSnapshotBytes;
  SavedState savedState = SavedState.NONE;
  SavedState previousSavedState = SavedState.NONE;

  /** By term, the save count when a message first told this incarnation of the term. */
  final Map<Integer, Integer> saveCountWhenTermSeen = new HashMap<>();

  // ---- Log

  public final KnownLog log = new KnownLog();
  final DeliveredEntries deliveredEntries = new DeliveredEntries();

  final Set<RaftExchange> unansweredLeaderRpcs = new LinkedHashSet<>();
  final Deque<RaftExchange> recentAppends = new ArrayDeque<>();
  @Nullable RaftExchange lastInstallSnapshot;
  int leaderRpcsReceived;
  int maxTermFromLeaders;

  /** The term and index of the newest entry received directly from the leader that created it. */
  int newestEntryTerm;

  int newestEntryIndex;
  int logLengthBound; // the highest index that the log may reach, if isLogLengthBounded
  boolean isLogLengthBounded = true;

  /**
   * The highest term of any leader's request that may have extended the log. Only a RequestVote for
   * a later term is sure to reflect those entries, and so may reset {@link #logLengthBound}.
   */
  int logLengthBoundTerm;

  // A short append is an accepted AppendEntries that ends before the server's log does.
  long shortAppendEventNumber = -1;
  int shortAppendLastIndex;

  // The last requests during which its persisted log became shorter.
  @Nullable RaftExchange truncatingRejection;
  @Nullable RaftExchange truncatingShortAppend;

  // ---- Committed and applied entries

  int legalCommitIndex; // the highest commitIndex that it may have, ignoring unanswered requests
  public final AnnouncedCommits announcedCommits = new AnnouncedCommits();
  int maxSnapshotReceived;
  int lastApplied;
  int maxApplied;

  /** How far the service's state extends: the last applied index, or the end of its snapshot. */
  int serviceIndex;

  final SavedSnapshot snapshot = new SavedSnapshot();
  final Deque<ServerFacts.SnapshotOrigin> recentSnapshots = new ArrayDeque<>();

  // ---- Leader state

  Leadership leadership = new Leadership(-1); // term -1 until this incarnation leads

  /** By follower, the highest index that this incarnation has sent. */
  final Map<Integer, Integer> maxIndexSentTo = new HashMap<>();

  MutableServerFacts(int id) {
    this.id = id;
  }

  void onStarted(long eventNumber, long nanos) {
    incarnation++;
    startEventNumber = eventNumber;
    startedNanos = nanos;
    isUp = true;
    termBeforeRestart = maxTermSent;
    maxReplyTerm = 0;
    campaignTerms.clear();
    saveCountAtStart = saveCount;
    mayHaveUnseenTerm = saveCount > saveCountAtLastReply;
    // It may have persisted the last snapshot that it received.
    legalCommitIndex = Math.max(legalCommitIndex, maxSnapshotReceived);
    saveCountWhenTermSeen.clear();
    restoredStateBytes = 0;
    restoredSnapshotBytes = 0;
    unansweredLeaderRpcs.clear();
    recentAppends.clear();
    announcedCommits.clear();
    lastApplied = 0;
    serviceIndex = snapshot.index();
    snapshot.onStarted();
    maxIndexShownSinceStart = 0;
    leadership = new Leadership(-1);
    maxIndexSentTo.clear();
  }

  void onCrashed(long eventNumber) {
    legalCommitIndex = maxLegalCommitIndex(); // it may have persisted unanswered requests
    mayHaveLostEntries = saveCount == saveCountAtUnpersistedAck;
    isUp = false;
    crashEventNumber = eventNumber;
    log.forgetUnacknowledged();
  }

  /** Whether the leader of this term has certainly not delivered its own entry at this index. */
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
    advanceLastApplied(index);
  }

  void onSnapshotApplied(int lastIncludedIndex) {
    snapshot.onSnapshotApplied(lastIncludedIndex);
    advanceLastApplied(lastIncludedIndex);
  }

  void advanceLastApplied(int index) {
    lastApplied = index;
    serviceIndex = index;
    maxApplied = Math.max(maxApplied, index);
    legalCommitIndex = Math.max(legalCommitIndex, index);
  }

  void onSaved(Event.Saved event, ClusterFacts facts) {
    saveCount++;
    previousSavedState = savedState;
    savedState = SavedState.of(event);
    int previousIndex = snapshot.index();
    snapshot.onSaved(event, serviceIndex, facts.snapshotIndexBySize);
    int index = snapshot.index();
    if (index > 0 && index != previousIndex) {
      boolean isInstalled =
          index > serviceIndex // a service can take a snapshot only of what it has applied
              || (event.snapshotIndex() < 0
                  && unansweredLeaderRpcs.stream().anyMatch(it -> it.lastIndex == index));
      recentSnapshots.add(
          new ServerFacts.SnapshotOrigin(index, isInstalled, facts.eventNumber(), facts.event()));
      if (recentSnapshots.size() > MAX_RECENT_SNAPSHOTS) {
        recentSnapshots.removeFirst();
      }
    }
  }

  void onAppendDelivered(RaftExchange append) {
    recentAppends.add(append);
    if (recentAppends.size() > MAX_RECENT_APPENDS) {
      recentAppends.removeFirst();
    }
  }

  void onLogShown(int index) {
    maxIndexShownSinceStart = Math.max(maxIndexShownSinceStart, index);
  }

  void onAppendAccepted(RaftExchange append) {
    onLogShown(append.lastCoveredIndex() < 0 ? Integer.MAX_VALUE : append.lastCoveredIndex());
    legalCommitIndex = Math.max(legalCommitIndex, announcedCommits.accept(append));
  }

  /** The highest commit index that the server may have if it accepts all unanswered requests. */
  public int maxLegalCommitIndex() {
    if (unansweredLeaderRpcs.isEmpty()) {
      return Math.max(legalCommitIndex, 0);
    }
    int max = legalCommitIndex;
    for (RaftExchange rpc : unansweredLeaderRpcs) {
      if (rpc.isSnapshot()) {
        max = Math.max(max, rpc.lastIndex < 0 ? Integer.MAX_VALUE : rpc.lastIndex);
      }
    }
    List<RaftExchange> appends =
        unansweredLeaderRpcs.stream().filter(rpc -> rpc.isAppend() && !rpc.hasStaleTerm()).toList();
    return Math.max(max, announcedCommits.commitIndexWith(appends));
  }

  void onOpenTerm(int term) {
    lowestOpenTerms.merge(incarnation, term, Math::min);
  }
}
