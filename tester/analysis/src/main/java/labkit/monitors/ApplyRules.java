package labkit.monitors;

import java.util.ArrayList;
import java.util.List;
import labkit.events.Counted;
import labkit.events.Event;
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
        String headline =
            "%s, leading term %d, commits entry %d too early".formatted(from, rpc.term, rpc.commit);
        wrong(tooEarly(from, rpc.commit, headline));
      }
    }

    /** Names the rule that the leader has broken, if that is known. */
    private Evidence tooEarly(ServerFacts leader, int index, String headline) {
      int term = leader.leads.termAt(index);
      int others = leader.leads.followersWith(index);
      long asked = leader.offered.values().stream().filter(end -> end >= index).count();
      RaftExchange late = leader.leads.lateAcknowledgement;
      String said = headline;
      if (others + 1 >= facts.majority() && term > 0 && term < leader.leads.term) {
        said =
            "S%d commits entry %d of term %d before one of its own term %d"
                .formatted(leader.id, index, term, leader.leads.term);
      } else if (late != null && late.end() >= index && others + 2 >= facts.majority()) {
        said =
            "S%d, leading term %d, counts an acknowledgement of term %d for entry %d"
                .formatted(leader.id, leader.leads.term, late.term, index);
      } else if (asked + 1 < facts.majority()) {
        said =
            "S%d, leading term %d, commits entry %d before it has sent it to a majority"
                .formatted(leader.id, leader.leads.term, index);
      }
      return headline(leader, said)
          .because(
              "%s acknowledged entry %d%s; it may commit entries up to %d",
              Counted.of(others, "other server has", "other servers have"),
              index,
              term < 0 ? "" : ", which is of term " + term,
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
      String headline = "S%d applies entry %d before it is committed".formatted(server.id, index);
      AnnouncedCommits.Told told = server.followed.newest();
      wrong(
          server.leads.term > told.term()
              ? tooEarly(server, index, headline)
              : headline(server, headline)
                  .because(
                      "it has accepted entries up to %d from the leader of term %d, which has sent"
                          + " leaderCommit %d",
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
        wrong(server, "begins with entry %d and skips others", index)
            .because(
                "before, it had applied entries up to %d, and it has got no snapshot of later ones",
                server.appliedEver);
      } else if (!isFirst && index != server.applied + 1) {
        wrong(server, "applies entry %d after %d", index, server.applied);
      }
    }

    @Override
    public void event(Event event) {
      if (event instanceof Event.SnapshotApplied(int id, int index) && id >= 0) {
        int applied = facts.peer(id).applied;
        if (index < applied) {
          wrong(
                  Evidence.of(
                      "a snapshot takes the service of S%d back from %d to %d", id, applied, index))
              .at(id);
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
                "S%d applied %s, and then S%d applied %s",
                known.server, known.command.shown(), server.id, command.shown());
      }
    }

    /** Names the server with the wrong command if only one had another entry there before. */
    private static Evidence differing(ServerFacts first, ServerFacts second, int index) {
      if (first.id == second.id) {
        return about(second, "applies two commands at index %d", index);
      }

      boolean isReplaced = first.log.hasReplaced(index);
      if (isReplaced != second.log.hasReplaced(index)
          && first.log.term(index) == second.log.term(index)) {
        int wrong = isReplaced ? first.id : second.id;
        return Evidence.of(
                "S%d applies its old entry %d, which a leader has replaced", wrong, index)
            .at(first.id, second.id);
      }
      return Evidence.of("%s and %s apply two commands at index %d", first, second, index)
          .at(first.id, second.id);
    }
  }
}
