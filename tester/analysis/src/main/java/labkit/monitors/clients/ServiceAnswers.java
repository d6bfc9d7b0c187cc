package labkit.monitors.clients;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import labkit.events.Event;
import labkit.events.Harm;
import labkit.events.OperationText;
import labkit.events.ViolationKind;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.KvModelState;
import labkit.monitors.facts.KvOperation;
import labkit.monitors.facts.LogCommand;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.ServerFacts;
import labkit.timeline.MessageFields;

/**
 * A server of the key/value service answers a request after it has applied the operation, with the
 * result at the operation's place in the log (§8). This catches answers of other operations,
 * answers before the commit, and a store that differs from the log.
 *
 * <p>Judges nothing unless the log contains the lab's GetArgs and PutArgs, nor if servers pass
 * requests on. Does not catch an answer that belongs to an equal operation at another place in the
 * log.
 */
public final class ServiceAnswers extends Monitor {

  /** A Get or Put that has come to a server in an event. */
  private record Asked(KvOperation operation, int client, int server, long event) {}

  /** An operation that a server has applied, and its result if the server had read no snapshot. */
  private record Applied(long event, int index, String alone) {}

  private final AppliedOperations operations;

  /** By Put: how many of its requests may have brought it into the log. */
  private final Map<KvOperation, Integer> tries = new HashMap<>();

  /** By server that has read a snapshot: the keys of which it has given right answers since. */
  private final Map<Integer, Set<String>> rightSinceSnapshot = new HashMap<>();

  /** By server: the store that it would have if it had read no snapshot since its start. */
  private final Map<Integer, KvModelState> stores = new HashMap<>();

  /** What servers have answered to Puts before any server had applied an operation. */
  private final Map<Asked, String> early = new LinkedHashMap<>();

  /** By server: the last entry of the snapshot that it has read. */
  private final Map<Integer, Integer> snapshotEnds = new HashMap<>();

  /** By server: what it has applied since its start. */
  private final Map<Integer, Map<KvOperation, List<Applied>>> applied = new HashMap<>();

  public ServiceAnswers(AppliedOperations operations) {
    this.operations = operations;
  }

  @Override
  public boolean needsOnlyGroup() {
    return true;
  }

  @Override
  public void applied(ServerFacts server, int index, LogCommand command) {
    for (KvOperation operation : command.operations()) {
      String alone = stores.computeIfAbsent(server.id, _ -> new KvModelState()).execute(operation);
      applied
          .computeIfAbsent(server.id, _ -> new HashMap<>())
          .computeIfAbsent(operation, _ -> new ArrayList<>(1))
          .add(new Applied(facts.event(), index, alone));
    }
    if (operations.hasPuts || operations.hasGets) {
      early.forEach(this::reportUnapplied);
      early.clear();
    }
  }

  @Override
  public void event(Event event) {
    switch (event) {
      case Event.Delivered _ ->
          facts
              .request()
              .flatMap(ServiceAnswers::asked)
              .map(Asked::operation)
              .filter(KvOperation::isPut)
              .ifPresent(put -> tries.merge(put, 1, Integer::sum));
      case Event.Answered _ ->
          facts.request().ifPresent(rpc -> asked(rpc).ifPresent(request -> judge(request, rpc)));
      case Event.Started(int server) -> {
        rightSinceSnapshot.remove(server);
        stores.remove(server);
        applied.remove(server);
      }
      case Event.Found found when found.snapshotBytes() > 0 ->
          readsSnapshot(found.server(), facts.peer(found.server()).snapshot.index());
      case Event.SnapshotApplied(int server, int index) -> readsSnapshot(server, index);
      default -> {}
    }
  }

  private void readsSnapshot(int server, int end) {
    rightSinceSnapshot.put(server, new HashSet<>());
    snapshotEnds.put(server, end);
  }

  private static Optional<Asked> asked(ClientExchange rpc) {
    return rpc.operation
        .filter(_ -> rpc.isDeliveredInTime() && rpc.server >= 0)
        .map(operation -> new Asked(operation, rpc.client, rpc.server, rpc.deliveredAt()));
  }

  private void judge(Asked request, ClientExchange rpc) {
    ServerFacts server = facts.peer(request.server);
    String error = rpc.error();
    KvOperation operation = request.operation;
    if (rpc.isWrongLeader() && server.leads.term < 0) { // so it has nothing in its log
      tries.computeIfPresent(operation, (_, count) -> count - 1);
    }
    if (!server.isUp
        || facts.areRequestsPassedOn
        || server.startedAt > request.event
        || error.isEmpty()
        || rpc.isWrongLeader()) {
      return;
    }
    if (!(operation.isPut() ? operations.hasPuts : operations.hasGets)) {
      if (operation.isPut() && !operations.hasLog()) {
        early.put(request, error);
      }
      return;
    }
    MessageFields reply = rpc.replyFields();
    compare(
        request,
        rpc.isOk() && !operation.isPut()
            ? KvModelState.found(reply.text("value").orElse(""), reply.text("version").orElse(""))
            : error);
  }

  /** Compares what the server has said with what the log gives. */
  private void compare(Asked request, String said) {
    KvOperation operation = request.operation;
    List<Applied> places = places(request);
    List<String> due =
        places.stream().map(at -> operations.resultAt(at.index).orElse("")).distinct().toList();
    if (due.isEmpty()) {
      reportUnapplied(request, said);
    } else if (!due.contains(said) && !due.contains("")) {
      boolean lacksSnapshot = places.stream().anyMatch(at -> at.alone.equals(said));
      boolean isRefused = isRefused(request, said, due, places);
      if (isRefused) {
        operations.isRefused(operation);
      }
      Evidence evidence =
          lacksSnapshot
              ? about(
                  facts.peer(request.server), ViolationKind.SNAPSHOT_NOT_RESTORED, name(operation))
              : diagnose(request, said, due.getFirst(), places);
      report(
          request,
          lacksSnapshot
              || (operation.isPut() && !said.equals(KvModelState.ERR_VERSION))
              || (isRefused && !facts.isDuplicating && tries.getOrDefault(operation, 0) == 1),
          evidence.because(
              "it replied to %s with %s, but replaying the log gives %s",
              operation.shown(), said, String.join(", or ", due)));
    } else if (due.contains(said) && !said.equals(KvModelState.ERR_VERSION)) {
      rightSinceSnapshot.getOrDefault(request.server, new HashSet<>()).add(operation.key());
    }
  }

  private void reportUnapplied(Asked request, String said) {
    if (!operations.knowsAllPuts()) {
      return; // the operation may be in the log in another form
    }
    KvOperation operation = request.operation;
    report(
        request,
        operation.isPut() && said.equals(KvModelState.OK),
        about(facts.peer(request.server), ViolationKind.REPLIED_BEFORE_APPLYING, name(operation))
            .because("it replied to %s with %s", operation.shown(), said));
  }

  /**
   * Whether the server has not executed a Put that the log executes: it was applied since the
   * request came, and no other request can have been executed before.
   */
  private static boolean isRefused(
      Asked request, String said, List<String> due, List<Applied> places) {
    return said.equals(KvModelState.ERR_VERSION)
        && due.equals(List.of(KvModelState.OK))
        && places.stream().allMatch(at -> at.event >= request.event);
  }

  /**
   * Not all that does not come from the log is wrong. A server may know that a version is over, of
   * a Put that it has executed itself, too; and there are right ways to read without the log (§8).
   * {@link ClerkRules.ClerkAnswers} finds those that are not.
   */
  private void report(Asked request, boolean isSure, Evidence evidence) {
    if (isSure) {
      wrong(evidence);
    } else {
      operations.isDoubted(request.client, request.operation, evidence);
      suspicious(evidence).harms(Harm.DATA);
    }
  }

  /** Says how a reply is wrong, without quoting values, and where it probably came from. */
  private Evidence diagnose(Asked request, String said, String due, List<Applied> places) {
    ServerFacts server = facts.peer(request.server);
    String name = name(request.operation);
    String difference = difference(said, due);
    Set<String> right = rightSinceSnapshot.get(request.server);
    if (right == null || right.contains(request.operation.key())) {
      return about(server, ViolationKind.WRONG_REPLY, name, difference);
    }
    int end = snapshotEnds.getOrDefault(request.server, 0);
    boolean lacksLast =
        end > 0
            && places.stream().anyMatch(at -> operations.resultWithout(end, at.index).equals(said));
    return lacksLast
        ? about(server, ViolationKind.SNAPSHOT_LACKS_LAST_OPERATION, name, difference, end)
        : about(server, ViolationKind.WRONG_REPLY_AFTER_SNAPSHOT, name, difference);
  }

  private static String difference(String said, String due) {
    boolean hasFound = KvModelState.isFound(said);
    if (hasFound && KvModelState.isFound(due)) {
      boolean isVersion = OperationText.versionIn(said) != OperationText.versionIn(due);
      return isVersion ? "the wrong version" : "the wrong value";
    }
    return "%s instead of %s"
        .formatted(hasFound ? "a value" : said, KvModelState.isFound(due) ? "a value" : due);
  }

  private static String name(KvOperation operation) {
    return operation.isPut() ? "Put" : "Get";
  }

  /**
   * Where this server has applied the operation: a Get only since the request, a Put also before
   * it, because the request may be a retry.
   */
  private List<Applied> places(Asked request) {
    List<Applied> all =
        applied.getOrDefault(request.server, Map.of()).getOrDefault(request.operation, List.of());
    return all.reversed().stream()
        .takeWhile(at -> request.operation.isPut() || at.event >= request.event)
        .toList();
  }
}
