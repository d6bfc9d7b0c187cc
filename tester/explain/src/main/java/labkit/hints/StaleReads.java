package labkit.hints;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import labkit.events.Assumption;
import labkit.events.Event;
import labkit.events.KvOperation;
import labkit.events.Violation;
import labkit.events.ViolationKind;
import labkit.index.RunIndex;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.ServerFacts;

/**
 * Traces a stale read that bypassed the log to the step of ReadIndex (Ongaro's thesis, §6.4) that
 * its server skipped. Nothing is reported until a client returns a stale value.
 */
final class StaleReads extends Monitor {

  private final RaftProgress raft;
  private final RunIndex index;
  private final HintLog hints;

  /** By server, the last entry that had been applied anywhere when it started. */
  private final Map<Integer, Integer> appliedBeforeStart = new HashMap<>();

  /** By client, what was wrong with the server that answered it last. */
  private final Map<Integer, Violation> suspects = new HashMap<>();

  StaleReads(RaftProgress raft, RunIndex index, HintLog hints) {
    this.raft = raft;
    this.index = index;
    this.hints = hints;
  }

  @Override
  public void onClientReplySent(ClientExchange request) {
    KvOperation read = request.operation;
    if (facts.assumes(Assumption.LOGGED_READS)
        || request.isWrongLeader()
        || read == null
        || read.isPut()) {
      return;
    }
    ServerFacts server = facts.server(request.server);
    suspects.remove(request.client);
    deposed(server, request.sentNanos)
        .or(() -> behind(server))
        .map(it -> it.involvingKey(read.key()).blaming(facts.event()))
        .map(it -> it.toViolation(Violation.Certainty.SURE, id(), facts.nowNanos()))
        .ifPresent(it -> suspects.put(request.client, it));
  }

  private Optional<Evidence> deposed(ServerFacts server, long readNanos) {
    RaftProgress.Term own = raft.server(server.id).led;
    for (ServerFacts other : facts.servers()) {
      RaftProgress.Term later = raft.server(other.id).led;
      if (own != null
          && later != null
          && later.number > own.number
          && later.sinceNanos < readNanos
          && server.maxTermFromLeaders() < later.number) {
        return Optional.of(
            evidenceAbout(server, ViolationKind.READ_BY_DEPOSED_LEADER, own.number, other.id)
                .because("%s led term %d before the Get was sent", other, later.number));
      }
    }
    return Optional.empty();
  }

  private Optional<Evidence> behind(ServerFacts server) {
    Optional<RaftProgress.Term> term = raft.termLedBy(server.id);
    int inherited =
        term.map(it -> it.appliedBefore).orElse(appliedBeforeStart.getOrDefault(server.id, 0));
    int applied = Math.max(server.lastApplied(), server.savedSnapshotIndexBound());
    return applied >= inherited || server.savedSnapshotIndexBound() < 0
        ? Optional.empty()
        : Optional.of(
            evidenceAbout(
                    server,
                    ViolationKind.READ_BEFORE_CATCHING_UP,
                    inherited,
                    term.isPresent() ? "became leader" : "restarted")
                .because("the Get returned a stale value"));
  }

  @Override
  public void onEvent(Event event) {
    if (event instanceof Event.Started(int server)) {
      appliedBeforeStart.put(server, facts.maxApplied());
    } else if (event instanceof Event.RuleBroken) {
      suspects.clear(); // the test knows which rule it set out to break
    } else if (event instanceof Event.Called called) {

      suspects.remove(called.client());
    } else if (event instanceof Event.Returned returned) {
      index
          .call(returned.operation())
          .map(it -> suspects.remove(it.called.client()))
          .filter(_ ->
              facts.latestViolations().stream()
                  .anyMatch(it -> it.kind() == ViolationKind.STALE_READ))
          .ifPresent(hints::add);
    }
  }
}
