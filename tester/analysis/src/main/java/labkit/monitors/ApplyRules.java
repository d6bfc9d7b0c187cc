package labkit.monitors;

import java.util.ArrayList;
import java.util.List;
import labkit.events.Event;
import labkit.events.Plurals;
import labkit.events.ViolationKind;
import labkit.monitors.facts.AnnouncedCommits;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.Listener;
import labkit.monitors.facts.LogCommand;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;

/** Invariants on what a server may commit and apply. */
final class ApplyRules {

  private ApplyRules() {}

  /**
   * A leader's commit index, and every applied entry, must be justified in one of three ways: a
   * majority has acknowledged an entry from the leader's term (§5.3, §5.4.2, Figure 8); a leader
   * announced the commit index (Figure 2); or a leader's snapshot covers the entry. An entry that
   * really is committed is always allowed.
   *
   * <p>Cannot detect a wrong commit index that is never sent. Checks nothing unless indices start
   * at 1, messages have prevLogIndex and success, and servers use only the paper's RPCs and
   * PreVote.
   */
  static final class CommitRule extends Monitor implements Listener.RequestSent, Listener.Applied {

    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts from) {
      if (!rpc.isAppend() || rpc.prevLogIndex < 0 || !canCheck()) {
        return;
      }
      if (rpc.leaderCommit > from.maxLegalCommitIndex()
          && !facts.committed.mayApply(
              rpc.leaderCommit, from.leadership().termAt(rpc.leaderCommit))) {
        Evidence fallback =
            evidenceAbout(from, ViolationKind.COMMITTED_TOO_EARLY, rpc.term, rpc.leaderCommit);
        reportViolation(diagnoseEarlyCommit(from, rpc.leaderCommit, fallback));
      }
    }

    /** Returns evidence for a more specific cause, or else the fallback. */
    private Evidence diagnoseEarlyCommit(ServerFacts leader, int index, Evidence fallback) {
      int leaderTerm = leader.leadership().term;
      int term = leader.leadership().termAt(index);
      int acks = leader.leadership().countFollowersWith(index);
      RaftExchange staleAck = leader.leadership().lastStaleAck();
      Evidence evidence = fallback;
      // The leader counts itself (+ 1), and may also have counted a stale acknowledgment (+ 2).
      if (acks + 1 >= facts.majority() && term > 0 && term < leaderTerm) {
        evidence =
            evidenceAbout(leader, ViolationKind.COMMITTED_OLD_TERM_ENTRY, index, term, leaderTerm);
      } else if (staleAck != null
          && staleAck.lastCoveredIndex() >= index
          && acks + 2 >= facts.majority()) {
        evidence =
            evidenceAbout(
                leader, ViolationKind.COMMITTED_WITH_STALE_REPLY, leaderTerm, staleAck.term, index);
      } else if (leader.countRecipientsOf(index) + 1 < facts.majority()) {
        evidence = evidenceAbout(leader, ViolationKind.COMMITTED_BEFORE_SENDING, leaderTerm, index);
      }
      return evidence.because(
          "%s acknowledged entry %d%s, so commitIndex must not exceed %d",
          acks == 0
              ? "no other server has"
              : "only " + Plurals.of(acks, "other server has", "other servers have"),
          index,
          term < 0 ? "" : " (term " + term + ")",
          leader.maxLegalCommitIndex());
    }

    @Override
    public void onApplied(ServerFacts server, int index, LogCommand command) {
      if (!canCheck()
          // The next bound is never lower than this one, but is slower to compute.
          || index <= server.legalCommitIndex()
          || index <= server.maxLegalCommitIndex()
          || facts.committed.mayApply(index, server.log.termAt(index))) {
        return;
      }
      Evidence fallback = evidenceAbout(server, ViolationKind.APPLIED_UNCOMMITTED, index);
      AnnouncedCommits.Announcement announced = server.announcedCommits.newest();
      reportViolation(
          server.leadership().term > announced.term()
              ? diagnoseEarlyCommit(server, index, fallback)
              : fallback.because(
                  "in term %d, the leader has sent %s entries through index %d, with a leaderCommit of at most %d",
                  announced.term(), server, announced.lastIndex(), announced.leaderCommit()));
    }

    private boolean canCheck() {
      return facts.serverCount() > 1
          && facts.areIndicesOneBased()
          && facts.canReadSuccess()
          && !facts.hasUnrecognizedRpcs()
          && !facts.hasPartialAcks();
    }
  }

  /**
   * A server applies entries in order (§5.3) and only once between restarts, and a snapshot never
   * rolls its service back (§7).
   *
   * <p>Misses entries that are skipped right after a restart, if the server had reached them
   * before.
   */
  static final class AppliedInOrder extends Monitor implements Listener.Applied, Listener.AnyEvent {

    @Override
    public void onApplied(ServerFacts server, int index, LogCommand command) {
      boolean isFirstSinceStart = server.lastApplied() == 0;
      if (isFirstSinceStart && index > server.maxCompactableIndex() + 1) {
        reportViolation(server, ViolationKind.SKIPPED_FIRST_ENTRIES, index)
            .involvingEntries(server.maxApplied() + 1)
            .because(
                "it had applied entries only through index %d, and has received no snapshot"
                    + " that covers later ones",
                server.maxApplied());
      } else if (!isFirstSinceStart && index != server.lastApplied() + 1) {
        reportViolation(server, ViolationKind.APPLIED_OUT_OF_ORDER, index, server.lastApplied())
            .involvingEntries(server.lastApplied() + 1);
      }
    }

    @Override
    public void onEvent(Event event) {
      if (event instanceof Event.SnapshotApplied(int id, int index) && id >= 0) {
        int applied = facts.server(id).lastApplied();
        if (index < applied) {
          reportViolation(
                  Evidence.of(ViolationKind.SNAPSHOT_ROLLED_BACK_SERVICE, id, applied, index))
              .involving(id);
        }
      }
    }
  }

  /**
   * State Machine Safety (Figure 3): no two servers apply different commands at the same index,
   * even across restarts.
   *
   * <p>Commands are compared field by field, so those that the kit cannot decode are skipped.
   */
  static final class StateMachineSafety extends Monitor implements Listener.Applied {

    private record FirstApplied(LogCommand command, int server) {}

    private final List<FirstApplied> firstAppliedByIndex = new ArrayList<>();

    @Override
    public void onApplied(ServerFacts server, int index, LogCommand command) {
      if (index == firstAppliedByIndex.size() + 1) {
        firstAppliedByIndex.add(new FirstApplied(command, server.id));
        return;
      }
      if (index < 1 || index > firstAppliedByIndex.size()) {
        return;
      }
      FirstApplied first = firstAppliedByIndex.get(index - 1);
      if (first.command.isReadable()
          && command.isReadable()
          && !first.command.text().equals(command.text())) {
        reportViolation(diagnoseMismatch(facts.server(first.server), server, index))
            .because(
                "S%d applied %s, then S%d applied %s",
                first.server, first.command.abbreviated(), server.id, command.abbreviated());
      }
    }

    /** Blames one server if the terms match and only its entry replaced an earlier one. */
    private static Evidence diagnoseMismatch(ServerFacts first, ServerFacts second, int index) {
      if (first.id == second.id) {
        return evidenceAbout(second, ViolationKind.REAPPLIED_DIFFERENT_COMMAND, index);
      }

      boolean wasFirstReplaced = first.log.holdsReplacementAt(index);
      if (wasFirstReplaced != second.log.holdsReplacementAt(index)
          && first.log.termAt(index) == second.log.termAt(index)) {
        int culprit = wasFirstReplaced ? first.id : second.id;
        return Evidence.of(ViolationKind.APPLIED_REPLACED_ENTRY, culprit, index)
            .involving(first.id, second.id);
      }
      return Evidence.of(ViolationKind.STATE_MACHINE_SAFETY, first, second, index)
          .involving(first.id, second.id);
    }
  }
}
