package labkit.monitors;

import labkit.events.ViolationKind;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.KnownLog;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;

/**
 * Every index and term in a request describes an entry that its sender really has. Voters and
 * followers have to take the sender's word for it (§5.3, §5.4.1).
 *
 * <p>A claim is false if the sender is known to have another entry at that index, or cannot have
 * the claimed one. A sender that seems to have lost an acknowledged entry is left to {@link
 * LogRules.AcknowledgedEntries}, which can tell how that happened. Misses a false claim about
 * entries that the sender created as leader but never sent.
 */
final class LogClaims extends Monitor {

  @Override
  public void onRequestSent(RaftExchange rpc, ServerFacts from) {
    if (rpc.isRequestVote()) {
      checkCandidate(rpc, from);
    } else if (rpc.isSnapshot()) {
      checkSnapshot(rpc, from);
    } else if (rpc.hasKnownEntries()) {
      for (int i = rpc.prevLogIndex; i <= rpc.lastCoveredIndex(); i++) {
        if (from.log.termAt(i) < 0 && reportIfNeverReceived(rpc, from, i, rpc.termAt(i))) {
          return;
        }
      }
    }
  }

  /** A pre-vote starts no term, so the log may have changed since the request was built. */
  @Override
  public void onPreVoteSent(RaftExchange rpc, ServerFacts from) {
    reportIfNeverReceived(rpc, from, rpc.lastIndex, rpc.lastTerm);
  }

  private void checkCandidate(RaftExchange rpc, ServerFacts from) {
    int index = rpc.lastIndex;
    if (index < 0) {
      return;
    }
    // A RequestVote for a term that is over or decided describes an older log.
    boolean isCurrent = rpc.term >= from.maxTermSent() && rpc.term > from.maxTermFromLeaders();
    int applied = isCurrent && rpc.term > from.leadership().term ? lastApplied(from) : 0;
    int actualTerm = index <= applied ? facts.committed.termAt(index) : 0;
    if (actualTerm <= 0 && from.log.termAt(index) > 0) {
      actualTerm = from.log.firstSeenInTerm(index) < rpc.term ? from.log.termAt(index) : 0;
    }
    // AcknowledgedEntries does not check a log that a leader's snapshot may have replaced.
    boolean mayBeCompacted = from.log.lastIndex() <= from.maxSnapshotReceived();
    if (actualTerm > 0 && rpc.lastTerm >= 0 && rpc.lastTerm != actualTerm) {
      if (rpc.lastTerm > actualTerm || mayBeCompacted) {
        reportWrongTerm(rpc, from, actualTerm);
      }
    } else if (index < applied && mayBeCompacted) {
      reportViolation(from, ViolationKind.UNDERSTATED_LOG, index, applied)
          .because("it is requesting votes for term %d", rpc.term);
    } else if (isCurrent && exceedsLogLength(from, index)) {
      reportViolation(from, ViolationKind.CLAIMED_UNSENT_ENTRIES)
          .involvingEntries(index)
          .because(
              "its RequestVote for term %d has lastLogIndex %d, but leaders have sent it"
                  + " entries only through index %d",
              rpc.term, index, from.logLengthBound());
    } else if (actualTerm <= 0) {
      reportIfNeverReceived(rpc, from, index, rpc.lastTerm);
    }
  }

  private int lastApplied(ServerFacts server) {
    return facts.areIndicesOneBased() ? server.lastApplied() : 0;
  }

  private boolean exceedsLogLength(ServerFacts server, int index) {
    // A server whose votes arrive as RPCs of their own can lead, and append, unnoticed.
    boolean areWinsVisible = facts.canReadVoteGranted() || !facts.hasUnrecognizedRpcs();
    return areWinsVisible && server.isLogLengthBounded() && index > server.logLengthBound();
  }

  private void reportWrongTerm(RaftExchange rpc, ServerFacts from, int actualTerm) {
    Evidence fallback =
        evidenceAbout(
                from, ViolationKind.WRONG_LAST_LOG_TERM, rpc.lastTerm, rpc.lastIndex, actualTerm)
            .because("it is requesting votes for term %d", rpc.term);
    reportViolation(
        new EntryTrace(from, rpc.lastIndex)
            .blameSnapshotTerm(rpc.lastTerm, actualTerm)
            .orElse(fallback));
  }

  /** A snapshot ends with a committed entry, so it does not matter when the request was built. */
  private void checkSnapshot(RaftExchange rpc, ServerFacts from) {
    int index = rpc.lastIndex;
    int term = index > 0 && facts.areIndicesOneBased() ? rpc.termAt(index) : KnownLog.UNKNOWN;
    if (term <= 0) {
      return;
    }
    int committedTerm = facts.committed.termAt(index);
    int actualTerm = committedTerm > 0 ? committedTerm : from.log.termAt(index);
    if (actualTerm <= 0) {
      reportIfNeverReceived(rpc, from, index, term);
    } else if (actualTerm != term) {
      reportViolation(new EntryTrace(from, index).wrongSnapshotTerm(term, actualTerm))
          .because("it sends that snapshot to S%d in term %d", rpc.to, rpc.term);
    }
  }

  private boolean reportIfNeverReceived(RaftExchange rpc, ServerFacts from, int index, int term) {
    boolean isFalse = facts.cannotHaveEntry(from, index, term);
    if (isFalse) {
      reportViolation(from, ViolationKind.CLAIMED_UNSENT_ENTRIES)
          .involvingEntries(index)
          .because(
              "its %s for term %d names an entry from term %d at index %d, but it has never received"
                  + " such an entry",
              rpc.kind.paperName, rpc.term, term, index);
    }
    return isFalse;
  }
}
