package labkit.monitors.clients;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import labkit.events.Assumption;
import labkit.events.ContractEvent;
import labkit.events.Event;
import labkit.events.Harm;
import labkit.events.KvOperation;
import labkit.events.LogLine;
import labkit.events.RecordedEvent;
import labkit.events.Response;
import labkit.events.Response.Code;
import labkit.events.ViolationKind;
import labkit.messages.ServiceModel;
import labkit.messages.StandardRequests;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.LogCommand;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.ServerFacts;
import org.apache.commons.lang3.StringUtils;

/**
 * Checks that a key/value server replies only after applying the operation, with the result that it
 * has at that point in the log (§8). This catches mixed-up replies, early replies and a diverged
 * store.
 *
 * <p>Checks nothing if the log lacks the lab's GetArgs and PutArgs, or if servers forward requests.
 * Misses a reply that belongs to an equal operation elsewhere in the log.
 */
public final class ServiceAnswers extends Monitor implements Monitor.SingleGroup {

  /** A Get or Put, and the number of the event that delivered it to a server. */
  private record Delivery(
      KvOperation operation, int client, ServerFacts server, long eventNumber) {}

  private record EarlyReply(Delivery request, Response result, RecordedEvent event) {}

  private record Applied(long eventNumber, int index, Response resultWithoutSnapshot) {}

  /** What a server's service has done since it last started. */
  private static final class Replica {
    final Map<KvOperation, List<Applied>> applied = new HashMap<>();

    /** The store that it would have if it had ignored all snapshots. */
    final ServiceModel storeWithoutSnapshot = new ServiceModel();

    final Set<String> keysCorrectSinceSnapshot = new HashSet<>();
    boolean hasSnapshot;
    int snapshotIndex;
    long restoreNanos = -1; // when restore() was called for that snapshot

    void onSnapshot(int index) {
      restoreNanos = index == snapshotIndex ? restoreNanos : -1;
      hasSnapshot = true;
      snapshotIndex = index;
      keysCorrectSinceSnapshot.clear();
    }

    /** Whether it has yet to serve this key correctly since it got a snapshot. */
    boolean isSnapshotSuspect(String key) {
      return hasSnapshot && !keysCorrectSinceSnapshot.contains(key);
    }
  }

  private final AppliedOperations operations;

  /** For each Put, how many of its requests could have added it to the log. */
  private final Map<KvOperation, Integer> putAttempts = new HashMap<>();

  /** Replies that Puts got before any entry was applied. Wrong if the service does use a log. */
  private final List<EarlyReply> earlyReplies = new ArrayList<>();

  private final Map<Integer, Replica> replicas = new HashMap<>();

  private boolean areContractsObserved;

  public ServiceAnswers(AppliedOperations operations) {
    this.operations = operations;
  }

  @Override
  public void onApplied(ServerFacts server, int index, LogCommand command) {
    Replica replica = replica(server.id);
    for (KvOperation operation : command.operations()) {
      Response resultWithoutSnapshot = replica.storeWithoutSnapshot.execute(operation);
      replica
          .applied
          .computeIfAbsent(operation, _ -> new ArrayList<>(1))
          .add(new Applied(facts.eventNumber(), index, resultWithoutSnapshot));
    }
    if (operations.hasPuts || operations.hasGets) {
      earlyReplies.forEach(it -> reportUnapplied(it.request, it.result, it.event));
      earlyReplies.clear();
    }
  }

  @Override
  public void onEvent(Event event) {
    switch (event) {
      case ContractEvent.Restored(int server, int _) ->
          replica(server).restoreNanos = facts.nowNanos();
      case ContractEvent.Executed _ -> areContractsObserved = true;
      case Event.Started(int server) -> replicas.remove(server);
      case Event.StateRestored(int server, _, int snapshotBytes) when snapshotBytes > 0 ->
          replica(server).onSnapshot(facts.server(server).savedSnapshotIndex());
      case Event.SnapshotApplied(int server, int index) -> replica(server).onSnapshot(index);
      default -> {}
    }
  }

  private Replica replica(int server) {
    return replicas.computeIfAbsent(server, _ -> new Replica());
  }

  /** Says whether Rsm did its part, if the key has not been right since a snapshot. */
  private String describeRestore(Delivery request) {
    Replica replica = replica(request.server.id);
    if (!areContractsObserved || !replica.isSnapshotSuspect(request.operation.key())) {
      return "";
    }
    return replica.restoreNanos < 0
        ? "; Rsm has not called restore() since that snapshot arrived"
        : "; Rsm last called restore() at " + LogLine.seconds(replica.restoreNanos);
  }

  @Override
  public void onClientRequestDelivered(ClientExchange request) {
    if (request.operation != null
        && request.operation.isPut()
        && request.isDeliveredWhileAwaited()) {
      putAttempts.merge(request.operation, 1, Integer::sum);
    }
  }

  @Override
  public void onClientReplySent(ClientExchange rpc) {
    KvOperation operation = rpc.operation;
    if (operation == null || !rpc.isDeliveredWhileAwaited() || rpc.server < 0) {
      return;
    }
    ServerFacts server = facts.server(rpc.server);
    Delivery request = new Delivery(operation, rpc.client, server, rpc.deliveryEventNumber());
    Optional<Response> reply = StandardRequests.readReply(rpc.replyFields(), operation);
    if (rpc.isWrongLeader() && server.leadership().term < 0) {
      // The server never led, so it appended nothing.
      putAttempts.computeIfPresent(operation, (_, count) -> count - 1);
    }
    if (!server.isUp()
        || facts.areRequestsForwarded()
        || server.startEventNumber() > request.eventNumber
        || reply.isEmpty()
        || rpc.isWrongLeader()) {
      return;
    }
    if (!operation.isPut() && !facts.assumes(Assumption.LOGGED_READS)) {
      return; // a Get in the log says nothing about this one
    }
    // Until the log has shown this kind of operation, there is nothing to compare with.
    if (!(operation.isPut() ? operations.hasPuts : operations.hasGets)) {
      if (operation.isPut() && !operations.hasLog()) {
        earlyReplies.add(new EarlyReply(request, reply.get(), facts.event()));
      }
      return;
    }
    compareWithLog(request, reply.get());
  }

  private void compareWithLog(Delivery request, Response actual) {
    KvOperation operation = request.operation;
    List<Applied> applications = applications(request);
    List<Optional<Response>> results =
        applications.stream().map(it -> operations.resultAt(it.index)).distinct().toList();
    List<Response> expected = results.stream().flatMap(Optional::stream).toList();
    if (results.isEmpty()) {
      reportUnapplied(request, actual, facts.event());
    } else if (!expected.contains(actual) && !results.contains(Optional.empty())) {
      boolean ignoredSnapshot =
          applications.stream().anyMatch(it -> it.resultWithoutSnapshot.equals(actual));
      // The server rejected a Put that succeeds in the log and is not a repeat.
      boolean isWronglyRejected =
          actual.equals(Code.ERR_VERSION)
              && expected.equals(List.of(Code.OK))
              && applications.stream().allMatch(it -> it.eventNumber >= request.eventNumber);
      if (isWronglyRejected) {
        operations.markWronglyRejected(operation);
      }
      Evidence evidence =
          ignoredSnapshot
              ? evidenceAbout(request.server, ViolationKind.SNAPSHOT_NOT_RESTORED, operation.name())
              : diagnose(request, actual, expected.getFirst(), applications);
      // A Get may bypass the log, and ErrVersion may be the right reply to a repeated Put.
      boolean isCertain =
          ignoredSnapshot
              || (operation.isPut() && !actual.equals(Code.ERR_VERSION))
              || (isWronglyRejected
                  && !facts.mayHaveDuplicates()
                  && putAttempts.getOrDefault(operation, 0) == 1);
      evidence
          .blaming(facts.event())
          .involvingEntries(
              operations.relatedEntries(operation.key(), applications.getFirst().index))
          .because(
              "it replied to %s with %s, but replaying the log gives %s%s",
              operation, actual, StringUtils.join(expected, ", or "), describeRestore(request));
      report(request, isCertain, evidence);
    } else if (expected.contains(actual) && !actual.equals(Code.ERR_VERSION)) {
      replica(request.server.id).keysCorrectSinceSnapshot.add(operation.key());
    }
  }

  private void reportUnapplied(Delivery request, Response actual, RecordedEvent reply) {
    if (!operations.knowsAllPuts()) {
      return; // the operation may be in the log in a custom format
    }
    KvOperation operation = request.operation;
    Evidence evidence =
        evidenceAbout(request.server, ViolationKind.REPLIED_BEFORE_APPLYING, operation.name())
            .blaming(reply)
            .because("it replied to %s with %s", operation, actual);
    report(request, operation.isPut() && actual.equals(Code.OK), evidence);
  }

  /**
   * A reply that bypasses the log can still be correct: a server may know that a version is stale,
   * or serve reads safely without the log (§8). So uncertain cases are only suspicions, which
   * {@link ClerkRules.ClerkAnswers} may confirm.
   */
  private void report(Delivery request, boolean isCertain, Evidence evidence) {
    evidence.involvingKey(request.operation.key());
    if (isCertain) {
      reportViolation(evidence);
    } else {
      operations.recordSuspectReply(request.client, request.operation, evidence);
      reportSuspicion(evidence).harms(Harm.DATA);
    }
  }

  /** Says how a reply is wrong, without quoting values, and whether a snapshot is to blame. */
  private Evidence diagnose(
      Delivery request, Response actual, Response expected, List<Applied> applications) {
    ServerFacts server = request.server;
    String name = request.operation.name();
    String difference = difference(actual, expected);
    Replica replica = replica(request.server.id);
    if (!replica.isSnapshotSuspect(request.operation.key())) {
      return evidenceAbout(server, ViolationKind.WRONG_REPLY, name, difference);
    }
    int snapshotIndex = replica.snapshotIndex;
    boolean lacksLastOperation =
        snapshotIndex > 0
            && applications.stream()
                .anyMatch(
                    it -> operations.resultsIfSkipped(snapshotIndex, it.index).contains(actual));
    return lacksLastOperation
        ? evidenceAbout(
            server, ViolationKind.SNAPSHOT_LACKS_LAST_OPERATION, name, difference, snapshotIndex)
        : evidenceAbout(server, ViolationKind.WRONG_REPLY_AFTER_SNAPSHOT, name, difference);
  }

  private static String difference(Response actual, Response expected) {
    if (actual instanceof Response.Found found && expected instanceof Response.Found right) {
      return found.version() != right.version() ? "the wrong version" : "the wrong value";
    }
    return "%s instead of %s"
        .formatted(
            actual instanceof Response.Found ? "a value" : actual,
            expected instanceof Response.Found ? "a value" : expected);
  }

  /**
   * Each time that the server applied this operation, newest first. A Get counts only after the
   * request arrived, but a Put also counts before, because the request may be a retry.
   */
  private List<Applied> applications(Delivery request) {
    List<Applied> all =
        replica(request.server.id).applied.getOrDefault(request.operation, List.of());
    return all.reversed().stream()
        .takeWhile(it -> request.operation.isPut() || it.eventNumber >= request.eventNumber)
        .toList();
  }
}
