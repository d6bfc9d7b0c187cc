package labkit.monitors.facts;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import labkit.events.RecordedEvent;
import org.jspecify.annotations.Nullable;

/**
 * A read-only view of what is certain about a server. "Its start" means its most recent boot, and
 * an event number is a position in the run's sequence of events.
 *
 * <p>A reply is recorded after its handler has released the lock, so it shows only what was true at
 * some point since the request was delivered.
 */
public final class ServerFacts extends MutableServerFacts {

  /** A vote for {@code term} that arrived when the candidate was already in a later term. */
  public record LateVote(int term, int arrivalTerm) {}

  /** A snapshot's last index, whether it came from a leader, and the event that persisted it. */
  public record SnapshotOrigin(
      int index, boolean isInstalled, long eventNumber, RecordedEvent save) {}

  ServerFacts(int id) {
    super(id);
  }

  /** How many times the server has booted. */
  public int incarnation() {
    return incarnation;
  }

  public boolean isUp() {
    return isUp;
  }

  public long startEventNumber() {
    return startEventNumber;
  }

  /** The event number of its last crash, or -1. */
  public long crashEventNumber() {
    return crashEventNumber;
  }

  public long startedNanos() {
    return startedNanos;
  }

  /** The highest term in any message that the server has sent. */
  public int maxTermSent() {
    return maxTermSent;
  }

  /** The highest term that the server had sent before its most recent boot. */
  public int termBeforeRestart() {
    return termBeforeRestart;
  }

  /**
   * Whether an incarnation after the given one has voted or campaigned in this term or an earlier
   * one, or has shown an earlier one as its own.
   */
  boolean hasRevisited(int term, int incarnation) {
    return lowestOpenTerms.tailMap(incarnation + 1).values().stream().anyMatch(it -> it <= term);
  }

  public @Nullable LateVote lastLateVote() {
    return lateVote;
  }

  /** How many times it has persisted its state. */
  public int saveCount() {
    return saveCount;
  }

  public int saveCountSinceStart() {
    return saveCount - saveCountAtStart;
  }

  public SavedState savedState() {
    return savedState;
  }

  public SavedState previousSavedState() {
    return previousSavedState;
  }

  public @Nullable RaftExchange lastInstallSnapshot() {
    return lastInstallSnapshot;
  }

  /** The last few AppendEntries that it has received since its start, oldest first. */
  public List<RaftExchange> recentAppends() {
    return List.copyOf(recentAppends);
  }

  public @Nullable RaftExchange lastAppend() {
    return recentAppends.peekLast();
  }

  /** The latest persisted snapshot whose last index is known. */
  public Optional<SnapshotOrigin> latestSnapshot() {
    return Optional.ofNullable(recentSnapshots.peekLast());
  }

  /** Also finds the previous snapshot, because a request may be built long before it is sent. */
  public Optional<SnapshotOrigin> recentSnapshotEndingAt(int index) {
    return recentSnapshots.stream().filter(origin -> origin.index == index).findFirst();
  }

  public int leaderRpcsReceived() {
    return leaderRpcsReceived;
  }

  /** The highest term in any request that it has received from a leader. */
  public int maxTermFromLeaders() {
    return maxTermFromLeaders;
  }

  /** An upper bound on the length of its log, valid only if {@link #isLogLengthBounded}. */
  public int logLengthBound() {
    return logLengthBound;
  }

  public boolean isLogLengthBounded() {
    return isLogLengthBounded;
  }

  /**
   * The event number just after the server last accepted a short append, or -1. A short append is
   * an AppendEntries that ends before the receiver's log does. A buggy server truncates its log
   * there, even without a conflict.
   */
  public long shortAppendEventNumber() {
    return shortAppendEventNumber;
  }

  /** The last AppendEntries that the server rejected while its persisted log became shorter. */
  public Optional<RaftExchange> truncatingRejection() {
    return Optional.ofNullable(truncatingRejection);
  }

  /** The last short append that the server accepted while its persisted log became shorter. */
  public Optional<RaftExchange> truncatingShortAppend() {
    return Optional.ofNullable(truncatingShortAppend);
  }

  public int shortAppendLastIndex() {
    return shortAppendLastIndex;
  }

  /** The highest commit index that the server may have, ignoring requests it has yet to answer. */
  public int legalCommitIndex() {
    return legalCommitIndex;
  }

  /** An upper bound on the indexes covered by the snapshots that it has received. */
  public int maxSnapshotReceived() {
    return maxSnapshotReceived;
  }

  /** The last index that it has applied since its start. */
  public int lastApplied() {
    return lastApplied;
  }

  /** The highest index that it has ever applied, even before a restart. */
  public int maxApplied() {
    return maxApplied;
  }

  /** Its latest term as leader since its start, even if that term is over. */
  public Leadership leadership() {
    return leadership;
  }

  /** Whether it had this entry before it last crashed, and no message has shown it since. */
  public boolean mayHaveLostInRestart(int index) {
    return hasRestarted()
        && maxIndexShownSinceStart < index
        && log.hadEntryBefore(index, crashEventNumber);
  }

  /** Whether it has received no request from any leader since this one. */
  public boolean isLatestLeaderRpc(RaftExchange rpc) {
    return leaderRpcsReceived == rpc.receiverLeaderRpcCount;
  }

  public boolean hasStayedUpSinceDelivery(RaftExchange rpc) {
    return isUp && incarnation == rpc.receiverIncarnation;
  }

  /** Whether it found a nonempty snapshot on its disk at its start. */
  public boolean hasRestoredSnapshot() {
    return restoredSnapshotBytes != 0;
  }

  /**
   * Whether its log certainly survived its last restart: it had persisted everything that it
   * acknowledged, and has since persisted a state that is no smaller, apart from its term and vote.
   */
  public boolean hasLogSurvivedRestart() {
    int savedBytes = saveCount > saveCountAtStart ? savedState.stateBytes() : 0;
    return !mayHaveLostEntries
        && restoredStateBytes > 0
        && savedBytes + SavedState.TERM_AND_VOTE_BYTES >= restoredStateBytes;
  }

  /** The highest index that its own snapshot or a leader's could cover. */
  public int maxCompactableIndex() {
    return Math.max(maxApplied, maxSnapshotReceived);
  }

  public boolean hasRestarted() {
    return incarnation > 1;
  }

  /** The servers that have voted for it in a term, including itself. */
  public Set<Integer> voters(int term) {
    Set<Integer> all = new TreeSet<>(votes.getOrDefault(term, Set.of()));
    all.add(id);
    return all;
  }

  /** Whether this request, which the server is sending, starts an election. */
  public boolean isNewElection(RaftExchange rpc) {
    return rpc.isRequestVote() && !campaignTerms.contains(rpc.term);
  }

  /** Whether it leads the highest term that it has sent. A later leader may already exist. */
  public boolean isLeader() {
    return leadership.term == maxTermSent;
  }

  /** The last index of {@link #lastInstallSnapshot} if the server had to install it, or else 0. */
  public int installedSnapshotIndex() {
    return lastInstallSnapshot != null && lastInstallSnapshot.hasNewEntries
        ? lastInstallSnapshot.lastIndex
        : 0;
  }

  public boolean hasReceivedSnapshotSinceStart() {
    return lastInstallSnapshot != null && lastInstallSnapshot.receiverIncarnation == incarnation;
  }

  /** Whether it first learned of this term from a message, and has persisted nothing since. */
  public boolean hasNotSavedSinceSeeing(int term) {
    return !mayHaveUnseenTerm && saveCountWhenTermSeen.getOrDefault(term, -1) == saveCount;
  }

  /** The number of followers to which it has sent entries up to this index or beyond. */
  public long countRecipientsOf(int index) {
    return maxIndexSentTo.values().stream().filter(lastSent -> lastSent >= index).count();
  }

  /** The last index in its persisted snapshot, or a negative number if that is uncertain. */
  public int savedSnapshotIndex() {
    return snapshot.index();
  }

  /** An upper bound on {@link #savedSnapshotIndex}, or a negative number if none is known. */
  public int savedSnapshotIndexBound() {
    return snapshot.maxIndex();
  }

  /** Whether it has persisted no snapshot, or an empty one. */
  public boolean isSnapshotEmpty() {
    return snapshot.isEmpty();
  }

  /** The terms in which it has been a candidate since its start. */
  public Set<Integer> campaignTerms() {
    return Collections.unmodifiableSet(campaignTerms);
  }

  @Override
  public String toString() {
    return "S" + id;
  }
}
