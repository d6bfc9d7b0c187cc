package labkit.monitors;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import labkit.events.Event;
import labkit.events.Harm;
import labkit.events.LogLine;
import labkit.events.Plurals;
import labkit.events.ServerId;
import labkit.events.ViolationKind;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.SavedState;
import labkit.monitors.facts.ServerFacts;

/**
 * Invariants on what a server must persist before it sends a message: term, vote and log. An RPC's
 * {@code receiver} is the server that receives the request and sends the reply.
 */
final class PersistenceRules {

  private PersistenceRules() {}

  /**
   * A server persists a new term, vote or entry before it sends a message that depends on it
   * (Figure 2). This only counts writes; {@link SavedTermAndVote} checks their contents.
   */
  static final class SavedFirst extends Monitor {

    /** How long a suspect has to clear itself, by sending a RequestVote for the same term. */
    private static final long GRACE_PERIOD_NANOS = 1_000_000_000;

    /** A server that replied with a term without having persisted since it first saw that term. */
    private record Suspect(ServerFacts server, int incarnation, int term, long nanos) {}

    private record Vote(int candidate, int term, int voter) {}

    /** Kept when a server restarts, because granting the same vote again needs no save. */
    private final Set<Vote> grantedVotes = new HashSet<>();

    private final List<Suspect> suspects = new ArrayList<>();

    /** Reports a violation that puts data at risk in a crash, and that ends with the next save. */
    private Evidence reportUnpersisted(ServerFacts server, ViolationKind kind, int term) {
      return reportUnpersisted(
          server, evidenceAbout(server, kind, term).risksForgetting(server, term));
    }

    private Evidence reportUnpersisted(ServerFacts server, Evidence evidence) {
      int saves = server.saveCount();
      return reportViolation(evidence)
          .harms(Harm.DATA_IN_CRASH)
          .lastsWhile(() -> server.saveCount() == saves);
    }

    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts from) {
      if (!rpc.isRequestVote()) {
        return;
      }
      int electionCount = from.campaignTerms().size() + (from.isNewElection(rpc) ? 1 : 0);
      int saves = from.saveCountSinceStart();
      if (saves < electionCount) {
        reportUnpersisted(from, ViolationKind.CAMPAIGN_NOT_PERSISTED, rpc.term)
            .because(
                "since it came up, it has started %s and %s",
                Plurals.of(electionCount, "election", "elections"),
                saves == 0
                    ? "never persisted its state"
                    : "persisted its state " + Plurals.times(saves));
      }
    }

    @Override
    public void onReplySent(RaftExchange rpc, ServerFacts receiver) {
      // The vote may have been persisted before a crash, and granted when the candidate retried.
      // Some Rafts also record a term's leader as their vote as soon as they hear from it.
      if (rpc.isVoteGranted()
          && rpc.from != receiver.id
          && receiver.maxTermFromLeaders() < rpc.term
          && grantedVotes.add(new Vote(rpc.from, rpc.term, receiver.id))
          && rpc.firstVoteRequest().receiverSaveCountAtDelivery() == receiver.saveCount()) {
        reportUnpersisted(receiver, ViolationKind.VOTE_NOT_PERSISTED, rpc.term)
            .because(
                "it has persisted nothing since S%d's RequestVote arrived; persist before replying",
                rpc.from);
      }
      if (rpc.isAppend()
          && rpc.hasNewEntries()
          && rpc.isAccepted()
          && rpc.receiverSaveCountAtDelivery() == receiver.saveCount()) {
        reportUnpersisted(receiver, diagnoseUnpersistedEntries(rpc, receiver));
      }
      suspectUnpersistedTerm(rpc, receiver);
      resolveSuspects(receiver);
    }

    private static Evidence diagnoseUnpersistedEntries(RaftExchange rpc, ServerFacts receiver) {
      int index = rpc.lastCoveredIndex();
      if (rpc.seemsUnstored() && rpc.startsInsideSnapshot()) {
        return new EntryTrace(receiver, index)
            .blameDelivery(rpc)
            .because(
                "S%d sent prevLogIndex %d and the snapshot ends at index %d; append and persist"
                    + " the entries after it, or reject the request",
                rpc.from, rpc.prevLogIndex, receiver.savedSnapshotIndex());
      }
      return evidenceAbout(receiver, ViolationKind.ENTRIES_NOT_PERSISTED)
          .involvingEntries(index)
          .because(
              "it has persisted nothing since S%d's entries through index %d arrived;"
                  + " persist before replying",
              rpc.from, index);
    }

    /**
     * Defers the report, because the server may have persisted this term for its own election,
     * which its RequestVote will reveal later. Skips solutions with RPCs beyond the paper's, which
     * may have delivered the term earlier.
     */
    private void suspectUnpersistedTerm(RaftExchange rpc, ServerFacts receiver) {
      int term = rpc.replyTerm();
      if (!facts.hasRpcsBeyondPaper()
          && term > receiver.maxTermSent()
          && receiver.hasNotSavedSinceSeeing(term)
          && !receiver.campaignTerms().contains(term)
          && suspects.stream().noneMatch(known -> known.server == receiver && known.term == term)) {
        suspects.add(new Suspect(receiver, receiver.incarnation(), term, facts.nowNanos()));
      }
    }

    private void resolveSuspects(ServerFacts server) {
      for (Iterator<Suspect> iterator = suspects.iterator(); iterator.hasNext(); ) {
        Suspect suspect = iterator.next();
        if (suspect.server != server) {
          continue;
        }
        boolean isExonerated =
            suspect.incarnation != server.incarnation()
                || server.campaignTerms().contains(suspect.term);
        boolean isTimeUp = facts.nowNanos() - suspect.nanos > GRACE_PERIOD_NANOS;
        if (!isExonerated && isTimeUp) {
          reportUnpersisted(server, ViolationKind.TERM_NOT_PERSISTED, suspect.term)
              .because(
                  "it persisted nothing between seeing the new term and replying at %s",
                  LogLine.seconds(suspect.nanos))
              .since(suspect.nanos);
        }
        if (isExonerated || isTimeUp) {
          iterator.remove();
        }
      }
    }
  }

  /**
   * The term and vote in a message match those last persisted (Figure 2).
   *
   * <p>Checked only if the persisted state is JSON that starts with these two fields, and only
   * after a candidate has confirmed the fields' meaning by persisting its own term and a vote for
   * itself.
   */
  static final class SavedTermAndVote extends Monitor {

    private boolean isTermFieldConfirmed;
    private boolean isVoteFieldConfirmed;

    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts from) {
      SavedState saved = from.savedState();
      if (!rpc.isRequestVote() || saved.term() < 0) {
        return;
      }
      isTermFieldConfirmed |= saved.term() == rpc.term;
      // A vote for server 0 confirms nothing, because 0 might be just the field's default value.
      isVoteFieldConfirmed |=
          saved.term() == rpc.term && saved.vote() == from.id && ServerId.numberOf(from.id) > 0;
      if (isTermFieldConfirmed && saved.term() < rpc.term) {
        reportUnpersistedTerm(from, ViolationKind.CAMPAIGN_NOT_PERSISTED, rpc.term);
      }
    }

    private void reportUnpersistedTerm(ServerFacts server, ViolationKind kind, int term) {
      reportViolation(server, kind, term)
          .because("the last term it persisted is %d", server.savedState().term())
          .risksForgetting(server, term)
          .lastsWhile(() -> server.savedState().term() < term);
    }

    /** A persisted vote must stay until the term changes. */
    @Override
    public void onSaved(ServerFacts server, Event.Saved saved) {
      SavedState now = server.savedState();
      SavedState before = server.previousSavedState();
      if (isVoteFieldConfirmed
          && before.term() == now.term()
          && before.vote() >= 0
          && now.vote() == SavedState.NOBODY) {
        reportViolation(server, ViolationKind.PERSISTED_VOTE_ERASED, now.term())
            .because(
                "it had persisted a vote for S%d, and votedFor must not change until the term does",
                before.vote())
            .risksForgetting(server, now.term())
            .lastsWhile(
                () -> server.savedState().term() == now.term() && server.savedState().vote() < 0);
      }
    }

    @Override
    public void onReplySent(RaftExchange rpc, ServerFacts receiver) {
      SavedState saved = receiver.savedState();
      if (saved.term() < 0 || !isTermFieldConfirmed) {
        return;
      }
      int repliedTerm = rpc.isVoteGranted() ? Math.max(rpc.term, rpc.replyTerm()) : rpc.replyTerm();
      if (repliedTerm > saved.term()) {
        reportUnpersistedTerm(receiver, ViolationKind.TERM_NOT_PERSISTED, repliedTerm);
      } else if (isVoteFieldConfirmed
          && rpc.isVoteGrantedInTerm()
          && saved.term() == rpc.term
          && saved.vote() != SavedState.UNKNOWN_VOTE
          && saved.vote() != rpc.from) {
        String savedVote = saved.vote() < 0 ? "no vote" : "a vote for S" + saved.vote();
        reportViolation(receiver, ViolationKind.VOTE_NOT_PERSISTED, rpc.term)
            .because("it votes for S%d, but its persisted state has %s", rpc.from, savedVote)
            .risksForgetting(receiver, rpc.term)
            .lastsWhile(() ->
                receiver.savedState().term() == rpc.term
                    && receiver.savedState().vote() != rpc.from);
      }
    }
  }
}
