package labkit.monitors;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import labkit.events.Event;
import labkit.events.LogLine;
import labkit.events.RecordedEvent;
import labkit.events.ViolationKind;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.KnownLog;
import labkit.monitors.facts.LogCommand;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;

/** Invariants on the entries that a server applies to its service. */
final class ApplyRules {

  private ApplyRules() {}

  /**
   * A server applies entries in order (§5.3) and only once between restarts, and a snapshot never
   * rolls its service back (§7).
   *
   * <p>Misses entries skipped right after a restart, if a snapshot could have covered them.
   */
  static final class AppliedInOrder extends Monitor {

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
          reportViolation(ViolationKind.SNAPSHOT_ROLLED_BACK_SERVICE, id, applied, index)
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
  static final class StateMachineSafety extends Monitor {

    /**
     * @param leaderTerm the highest term of any leader that the server had heard from
     * @param wrongCommit present if the server had no right to apply the command
     */
    private record Application(
        LogCommand command,
        int server,
        int leaderTerm,
        RecordedEvent event,
        Optional<Evidence> wrongCommit) {

      Application(
          LogCommand command,
          ServerFacts server,
          RecordedEvent event,
          Optional<Evidence> wrongCommit) {
        this(command, server.id, server.maxTermFromLeaders(), event, wrongCommit);
      }
    }

    private final List<Application> firstAppliedByIndex = new ArrayList<>();

    /** By server, the last request with entries that began inside its snapshot. */
    private final Map<Integer, RaftExchange> overlappingAppends = new HashMap<>();

    @Override
    public void onRequestDelivered(RaftExchange rpc, ServerFacts to) {
      if (rpc.hasKnownEntries()
          && rpc.entryCount() > 0
          && rpc.prevLogIndex < to.savedSnapshotIndex()) {
        overlappingAppends.put(to.id, rpc);
      }
    }

    @Override
    public void onApplied(ServerFacts server, int index, LogCommand command) {
      if (index == firstAppliedByIndex.size() + 1) {
        firstAppliedByIndex.add(
            new Application(command, server, facts.event(), blameCommit(server, index)));
        return;
      }
      if (index < 1 || index > firstAppliedByIndex.size()) {
        return;
      }
      Application first = firstAppliedByIndex.get(index - 1);
      if (first.command.isReadable()
          && command.isReadable()
          && !first.command.text().equals(command.text())) {
        Application second = new Application(command, server, facts.event(), Optional.empty());
        Evidence mismatch =
            diagnoseMismatch(first, server, index)
                .because(
                    "S%d applied %s, then S%d applied %s",
                    first.server,
                    first.command.contrastedWith(command),
                    server.id,
                    command.contrastedWith(first.command));
        reportViolation(
            first
                .wrongCommit
                .or(() -> blameCommit(server, index))
                .map(cause -> cause.involving(first.server, server.id))
                .or(() -> blameOffset(second, first, index))
                .or(() -> blameOffset(first, second, index))
                .or(() -> blameRead(second, first, index))
                .or(() -> blameRead(first, second, index))
                .orElse(mismatch));
      }
    }

    private Optional<Evidence> blameCommit(ServerFacts server, int index) {
      return facts.areIndicesOneBased() && facts.canReadSuccess()
          ? new EntryTrace(server, index).blameCommit().map(it -> it.blaming(facts.event()))
          : Optional.empty();
    }

    /** Blames a server that has the right term at the index, but the command of another entry. */
    private Optional<Evidence> blameOffset(Application suspect, Application other, int index) {
      ServerFacts server = facts.server(suspect.server);
      int source = otherIndexOf(suspect.command, index);
      int term = server.log.termAt(index);
      int otherSource = otherIndexOf(other.command, index);
      // With the same off-by-one, the other server may have repeated its own command since.
      if (source == 0
          || (otherSource > 0 && (otherSource < index || source > index))
          || term <= 0
          || term != facts.server(other.server).log.termAt(index)
          || server.log.holdsReplacementAt(index)) {
        return Optional.empty();
      }
      Evidence evidence =
          evidenceAbout(server, ViolationKind.APPLIED_MISPLACED_ENTRY, index, source)
              .blaming(suspect.event);
      RaftExchange rpc = overlappingAppends.get(server.id);
      return Optional.of(
          rpc != null && rpc.prevLogIndex < source && source <= rpc.lastCoveredIndex()
              ? evidence.because(
                  "at %s it got that entry in a request that began inside its snapshot",
                  LogLine.seconds(rpc.delivery().nanos()))
              : evidence);
    }

    /** Blames a server whose own entry held the command that the other server applied. */
    private Optional<Evidence> blameRead(Application suspect, Application other, int index) {
      KnownLog log = facts.server(suspect.server).log;
      if (!(other.event.event() instanceof Event.Applied(_, _, Object command)
          && log.holdsCommand(index, command)
          && log.hadEntryBefore(index, suspect.event.number()))) {
        return Optional.empty();
      }
      ViolationKind kind =
          log.holdsReplacementAt(index)
              ? ViolationKind.APPLIED_REPLACED_ENTRY
              : ViolationKind.APPLIED_WRONG_COMMAND;
      return Optional.of(
          Evidence.of(kind, suspect.server, index)
              .blaming(suspect.event)
              .involving(other.server, suspect.server)
              .because(
                  "it had %s %s (term %d) there, but applied %s",
                  log.isAcknowledged(index) ? "acknowledged" : "sent",
                  other.command.contrastedWith(suspect.command),
                  log.termAt(index),
                  suspect.command.contrastedWith(other.command)));
    }

    /** Another index at which this command was applied, or 0. */
    private int otherIndexOf(LogCommand command, int index) {
      return IntStream.rangeClosed(1, firstAppliedByIndex.size())
          .filter(i -> i != index && firstAppliedByIndex.get(i - 1).command.equals(command))
          .findFirst()
          .orElse(0);
    }

    /** If the terms match, blames the only server whose entry replaced an earlier one, if any. */
    private Evidence diagnoseMismatch(Application earlier, ServerFacts second, int index) {
      ServerFacts first = facts.server(earlier.server);
      if (first.id == second.id) {
        return evidenceAbout(second, ViolationKind.REAPPLIED_DIFFERENT_COMMAND, index);
      }

      boolean wasFirstReplaced = first.log.holdsReplacementAt(index);
      // The first server is not to blame if a later leader overwrote what it had already applied.
      boolean wasReplacedLater =
          wasFirstReplaced && first.log.firstSeenInTerm(index) > earlier.leaderTerm;
      if (!wasReplacedLater
          && wasFirstReplaced != second.log.holdsReplacementAt(index)
          && first.log.termAt(index) == second.log.termAt(index)) {
        int culprit = wasFirstReplaced ? first.id : second.id;
        return Evidence.of(ViolationKind.APPLIED_REPLACED_ENTRY, culprit, index)
            .blaming(wasFirstReplaced ? earlier.event : facts.event())
            .involving(first.id, second.id);
      }
      return Evidence.of(ViolationKind.STATE_MACHINE_SAFETY, first, second, index)
          .involving(first.id, second.id);
    }
  }
}
