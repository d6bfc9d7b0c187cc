package labkit.monitors;

import java.util.ArrayList;
import java.util.List;
import labkit.events.Counted;
import labkit.events.Event;
import labkit.events.ViolationKind;
import labkit.monitors.facts.AnnouncedCommits;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.LogCommand;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;

/** What a server may commit and apply. */
final class ApplyRules {

  private ApplyRules() {}

  /**
   * A leader's commit index, and every entry that a server applies, must be justified in one of
   * three ways: a majority has acknowledged the log up to an entry of the leader's own term (§5.3,
   * §5.4.2, Figure 8); a leader told the commit index, limited to the entries that were accepted
   * (Figure 2: min(leaderCommit, index of last new entry)); or a leader's snapshot covers the
   * entry. A server may also know in another way that an entry is committed, if it is.
   *
   * <p>Does not catch a commit index that no message contains. Judges nothing if indices do not
   * begin with 1, if messages lack prevLogIndex or success, or if there are other messages.
   */
  static final class CommitRule extends Monitor {

    @Override
    public void sent(RaftExchange rpc, ServerFacts from) {
      if (!rpc.isAppend() || rpc.before < 0 || !isJudged()) {
        return;
      }
      if (rpc.commit > from.justifiedByNow()
          && !facts.committed.allows(rpc.commit, from.leads.termAt(rpc.commit))) {
        Evidence headline = about(from, ViolationKind.COMMITTED_TOO_EARLY, rpc.term, rpc.commit);
        wrong(tooEarly(from, rpc.commit, headline));
      }
    }

    /** Names the rule that the leader has broken, if that is known. */
    private Evidence tooEarly(ServerFacts leader, int index, Evidence headline) {
      int term = leader.leads.termAt(index);
      int others = leader.leads.followersWith(index);
      long asked = leader.offered.values().stream().filter(end -> end >= index).count();
      RaftExchange late = leader.leads.lateAcknowledgement;
      Evidence said = headline;
      if (others + 1 >= facts.majority() && term > 0 && term < leader.leads.term) {
        said =
            about(leader, ViolationKind.COMMITTED_OLD_TERM_ENTRY, index, term, leader.leads.term);
      } else if (late != null && late.end() >= index && others + 2 >= facts.majority()) {
        said =
            about(
                leader,
                ViolationKind.COMMITTED_WITH_STALE_REPLY,
                leader.leads.term,
                late.term,
                index);
      } else if (asked + 1 < facts.majority()) {
        said = about(leader, ViolationKind.COMMITTED_BEFORE_SENDING, leader.leads.term, index);
      }
      return said.because(
          "%s acknowledged entry %d%s, so commitIndex may be at most %d",
          Counted.of(others, "other server has", "other servers have"),
          index,
          term < 0 ? "" : " (term " + term + ")",
          leader.justifiedByNow());
    }

    @Override
    public void applied(ServerFacts server, int index, LogCommand command) {
      if (!isJudged()
          || index <= server.justified
          || index <= server.justifiedByNow()
          || facts.committed.allows(index, server.log.term(index))) {
        return;
      }
      Evidence headline = about(server, ViolationKind.APPLIED_UNCOMMITTED, index);
      AnnouncedCommits.Told told = server.followed.newest();
      wrong(
          server.leads.term > told.term()
              ? tooEarly(server, index, headline)
              : headline.because(
                  "it has accepted entries through index %d from the leader of term %d, whose"
                      + " leaderCommit was %d",
                  told.upTo(), told.term(), told.commit()));
    }

    private boolean isJudged() {
      return facts.size() > 1
          && facts.areIndicesKnown
          && facts.areSuccessesTold
          && !facts.areOthersSent
          && !facts.areTakenPartly;
    }
  }

  /**
   * A server applies the entries in order (§5.3), each once between restarts, and a snapshot never
   * takes its service back to an earlier index (§7).
   *
   * <p>Does not catch entries skipped right after a restart if the server had reached them before.
   */
  static final class AppliedInOrder extends Monitor {

    @Override
    public void applied(ServerFacts server, int index, LogCommand command) {
      boolean isFirst = server.applied == 0;
      if (isFirst && index > server.reachedEver() + 1) {
        wrong(server, ViolationKind.SKIPPED_FIRST_ENTRIES, index)
            .because(
                "it had applied entries only through index %d, and has received no snapshot"
                    + " that covers later ones",
                server.appliedEver);
      } else if (!isFirst && index != server.applied + 1) {
        wrong(server, ViolationKind.APPLIED_OUT_OF_ORDER, index, server.applied);
      }
    }

    @Override
    public void event(Event event) {
      if (event instanceof Event.SnapshotApplied(int id, int index) && id >= 0) {
        int applied = facts.peer(id).applied;
        if (index < applied) {
          wrong(Evidence.of(ViolationKind.SNAPSHOT_ROLLED_BACK_SERVICE, id, applied, index)).at(id);
        }
      }
    }
  }

  /**
   * If a server has applied a command at an index, no server ever applies a different command
   * there, not even after a restart: State Machine Safety (Figure 3).
   *
   * <p>Commands are compared by the values of their fields. Does not catch different commands with
   * equal fields, or commands whose fields cannot be read.
   */
  static final class StateMachineSafety extends Monitor {

    private record Known(LogCommand command, int server) {}

    private final List<Known> sequence = new ArrayList<>();

    @Override
    public void applied(ServerFacts server, int index, LogCommand command) {
      if (index == sequence.size() + 1) {
        sequence.add(new Known(command, server.id));
        return;
      }
      if (index < 1 || index > sequence.size()) {
        return;
      }
      Known known = sequence.get(index - 1);
      if (known.command.isReadable()
          && command.isReadable()
          && !known.command.text().equals(command.text())) {
        wrong(differing(facts.peer(known.server), server, index))
            .because(
                "S%d applied %s, then S%d applied %s",
                known.server, known.command.shown(), server.id, command.shown());
      }
    }

    /** Names the server with the wrong command if only one had another entry there before. */
    private static Evidence differing(ServerFacts first, ServerFacts second, int index) {
      if (first.id == second.id) {
        return about(second, ViolationKind.REAPPLIED_DIFFERENT_COMMAND, index);
      }

      boolean isReplaced = first.log.hasReplaced(index);
      if (isReplaced != second.log.hasReplaced(index)
          && first.log.term(index) == second.log.term(index)) {
        int wrong = isReplaced ? first.id : second.id;
        return Evidence.of(ViolationKind.APPLIED_REPLACED_ENTRY, wrong, index)
            .at(first.id, second.id);
      }
      return Evidence.of(ViolationKind.STATE_MACHINE_SAFETY, first, second, index)
          .at(first.id, second.id);
    }
  }
}
