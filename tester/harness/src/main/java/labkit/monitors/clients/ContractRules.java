package labkit.monitors.clients;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import labkit.events.Assumption;
import labkit.events.ContractEvent;
import labkit.events.ContractEvent.Executed;
import labkit.events.ContractEvent.SnapshotCalled;
import labkit.events.ContractEvent.StartReturned;
import labkit.events.ContractEvent.SubmitCalled;
import labkit.events.ContractEvent.SubmitRefused;
import labkit.events.Event;
import labkit.events.Harm;
import labkit.events.LogLine;
import labkit.events.RecordedEvent;
import labkit.events.ViolationKind;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.ServerFacts;
import org.jspecify.annotations.Nullable;

/** Checks Rsm against its contracts with Raft and the service, where a simulation observes them. */
public final class ContractRules extends Monitor {

  /** A WrongLeader for an executed operation, and how many submit() calls had preceded it. */
  private record Refusal(int term, int callsBefore, Evidence evidence) {}

  /** What one incarnation of a server has done. */
  private static final class Calls {
    final Map<Integer, StartReturned> startsByCall = new HashMap<>();
    final Map<Integer, Long> executionNanosByIndex = new HashMap<>();
    final Map<Integer, Integer> positionsByCall = new HashMap<>();
    int loadedIndex; // of the last snapshot from its disk or its leader
    @Nullable Evidence wrongLoadedSnapshot;
    int unrestoredIndex; // of a snapshot that Raft has delivered
    @Nullable Refusal refusal;
    @Nullable RecordedEvent lastSnapshot;
  }

  private final Map<Integer, Calls> callsByServer = new HashMap<>();
  private boolean hasSnapshotAhead;

  /** By index and server, what is wrong with each snapshot. It is harmless until it is loaded. */
  private final Map<Integer, Map<Integer, Optional<Evidence>>> snapshots = new HashMap<>();

  @Override
  public void onEvent(Event event) {
    switch (event) {
      case Event.Started(int server) -> callsByServer.remove(server);
      case Event.StateRestored(int server, _, _) when server >= 0 ->
          onLoaded(server, facts.server(server).savedSnapshotIndex());
      case Event.SnapshotApplied(int server, int index) when server >= 0 -> {
        onLoaded(server, index);
        if (facts.server(server).hasReceivedSnapshotSinceStart()
            && index > facts.server(server).lastApplied()) {
          callsOf(server).unrestoredIndex = index;
        }
      }
      case Event.Applied(int server, int index, _) -> {
        Evidence evidence = callsOf(server).wrongLoadedSnapshot;
        if (evidence != null
            && callsOf(server).loadedIndex == index - 1
            && snapshots.remove(index - 1) != null) {
          reportViolation(evidence)
              .because("S%d later resumes from that index", server)
              .lastsWhile(() -> true);
        }
      }
      case ContractEvent call -> check(call, callsOf(call.server()));
      default -> {}
    }
  }

  /** Unless the server took a snapshot at this index itself, any other's may have reached it. */
  private void onLoaded(int server, int index) {
    Map<Integer, Optional<Evidence>> taken = index > 0 ? snapshotsAt(index) : Map.of();
    Optional<Evidence> any = taken.values().stream().flatMap(Optional::stream).findFirst();
    callsOf(server).loadedIndex = index;
    callsOf(server).wrongLoadedSnapshot = taken.getOrDefault(server, any).orElse(null);
  }

  private Map<Integer, Optional<Evidence>> snapshotsAt(int index) {
    return snapshots.computeIfAbsent(index, _ -> new LinkedHashMap<>());
  }

  private Calls callsOf(int server) {
    return callsByServer.computeIfAbsent(server, _ -> new Calls());
  }

  private void check(ContractEvent event, Calls calls) {
    ServerFacts server = facts.server(event.server());
    switch (event) {
      case SubmitCalled submit ->
          calls.positionsByCall.put(submit.call(), calls.positionsByCall.size());
      case StartReturned start when start.index() > 0 -> {
        calls.startsByCall.put(start.call(), start);
        // Only a later start() proves that the server had not stepped down or been killed.
        Refusal refusal = calls.refusal;
        if (refusal != null
            && refusal.term == start.term()
            && refusal.callsBefore <= calls.positionsByCall.getOrDefault(start.call(), -1)) {
          // Only suspicious, because submit() may have given up just before the execution.
          reportSuspicion(refusal.evidence).lastsWhile(() -> true);
          calls.refusal = null;
        }
      }
      case SubmitRefused refused when !refused.isInterrupted() -> onRefused(refused, server, calls);
      case SnapshotCalled(_, int index, _, int executed) when executed > 0 -> {
        calls.lastSnapshot = facts.event();
        // Reported at once, because Raft may throw or ignore the call.
        if (index > Math.max(executed, server.lastApplied()) && !hasSnapshotAhead) {
          hasSnapshotAhead = true;
          reportSuspicion(server, ViolationKind.SNAPSHOT_INDEX_AHEAD, index, index)
              .because("Raft has delivered nothing after entry %d", server.lastApplied())
              .harms(Harm.DATA)
              .lastsWhile(() -> true);
        }
        boolean isOutdated = index > executed && calls.executionNanosByIndex.containsKey(index);
        ViolationKind kind =
            isOutdated
                ? ViolationKind.SNAPSHOT_STATE_OUTDATED
                : ViolationKind.SNAPSHOT_INDEX_BEHIND;
        Evidence wrong =
            isOutdated || index < executed
                ? evidenceAbout(server, kind, index, executed).blaming(facts.event())
                : null;
        snapshotsAt(index).putIfAbsent(server.id, Optional.ofNullable(wrong));
      }
      case ContractEvent.Restored _ -> calls.unrestoredIndex = 0;
      case Executed(_, int index, _, _) -> {
        calls.executionNanosByIndex.put(index, facts.nowNanos());
        RecordedEvent last = calls.lastSnapshot;
        if (last != null
            && last.event() instanceof SnapshotCalled snapshot
            && snapshot.executedIndex() < index
            && index <= snapshot.index()) {
          Evidence wrong =
              evidenceAbout(server, ViolationKind.SNAPSHOT_INDEX_AHEAD, snapshot.index(), index);
          snapshotsAt(snapshot.index()).put(server.id, Optional.of(wrong.blaming(last)));
        }
        // Only suspicious, because the snapshot may add nothing but no-op entries.
        if (0 < calls.unrestoredIndex && calls.unrestoredIndex < index) {
          reportSuspicion(server, ViolationKind.RESTORE_SKIPPED, index, calls.unrestoredIndex)
              .harms(Harm.DATA)
              .lastsWhile(() -> true);
          calls.unrestoredIndex = 0;
        }
      }
      default -> {}
    }
  }

  private void onRefused(SubmitRefused refused, ServerFacts server, Calls calls) {
    StartReturned start = calls.startsByCall.remove(refused.call());
    Long nanos = start == null ? null : calls.executionNanosByIndex.get(start.index());
    // A leader that is handing over its leadership may release its callers.
    if (start != null
        && facts.assumes(Assumption.REGULAR_TIMING)
        && nanos != null
        && (calls.refusal == null || calls.refusal.term < start.term())) {
      Evidence evidence =
          evidenceAbout(server, ViolationKind.SUBMIT_REFUSED_EXECUTED, start.term())
              .involvingEntries(start.index())
              .because(
                  "start() returned index %d, and doOp() executed that entry at %s",
                  start.index(), LogLine.seconds(nanos))
              .blaming(facts.event());
      calls.refusal = new Refusal(start.term(), calls.positionsByCall.size(), evidence);
    }
  }
}
