package labkit.monitors.clients;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import labkit.events.Event;
import labkit.events.KvOperation;
import labkit.events.Request;
import labkit.events.ViolationKind;
import labkit.messages.MessageFields;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.ServerFacts;

/**
 * Checks that a key/value server without a log (Lab 2) executes one Put per version of a key, and
 * then increments the version. Also records the executed Puts in {@link AppliedOperations}.
 */
public final class SingleServerPuts extends Monitor {

  private record KeyVersion(String key, long version) {}

  private final AppliedOperations appliedOperations;

  private final Map<KeyVersion, Executed> executed = new HashMap<>();

  private record Executed(KvOperation put, long replyEventNumber) {}

  private record KeyValue(String key, String value) {}

  /** The versions with which each key and value has been put. */
  private final Map<KeyValue, Set<Long>> sentVersions = new HashMap<>();

  /** Only these Puts are checked, and not those that a mock server answers, for example. */
  private final Set<Request> putsInHistory = new HashSet<>();

  public SingleServerPuts(AppliedOperations appliedOperations) {
    this.appliedOperations = appliedOperations;
  }

  @Override
  public void onEvent(Event event) {
    if (!appliedOperations.hasLog()
        && event instanceof Event.Called call
        && call.request().isPut()) {
      putsInHistory.add(call.request());
    }
  }

  @Override
  public void onClientRequestSent(ClientExchange request) {
    KvOperation put = request.operation;
    if (put != null && putsInHistory.contains(put)) {
      sentVersions
          .computeIfAbsent(new KeyValue(put.key(), put.value()), _ -> new TreeSet<>())
          .add(put.version());
    }
  }

  @Override
  public void onClientReplySent(ClientExchange request) {
    KvOperation operation = request.operation;
    if (appliedOperations.hasLog() || operation == null || !request.isOk()) {
      return;
    }
    if (!operation.isPut()) {
      checkGet(facts.server(request.server), operation, request.replyFields());
    } else if (putsInHistory.contains(operation)) {
      checkPut(facts.server(request.server), operation, request.deliveryEventNumber());
    }
  }

  /** If a Get returns the value of a Put, it must return that Put's version plus one. */
  private void checkGet(ServerFacts server, KvOperation get, MessageFields reply) {
    long version = reply.largeNumber("version");
    Set<Long> putVersions =
        reply
            .text("value")
            .map(it -> sentVersions.get(new KeyValue(get.key(), it)))
            .orElse(Set.of());
    if (version >= 0 && !putVersions.isEmpty() && !putVersions.contains(version - 1)) {
      long putVersion = putVersions.iterator().next();
      Evidence evidence =
          putVersions.size() > 1
              ? evidenceAbout(server, ViolationKind.VERSION_NEVER_WRITTEN, version)
              : evidenceAbout(
                  server,
                  ViolationKind.VERSION_NOT_INCREMENTED,
                  putVersion,
                  version,
                  putVersion + 1);
      reportViolation(evidence).because("it replied to %s with version %d", get, version);
    }
  }

  private void checkPut(ServerFacts server, KvOperation put, long deliveryEventNumber) {
    appliedOperations.markExecuted(put);
    Executed other =
        executed.putIfAbsent(
            new KeyVersion(put.key(), put.version()), new Executed(put, facts.eventNumber()));
    if (other != null) {
      boolean isConcurrent =
          deliveryEventNumber >= 0 && deliveryEventNumber < other.replyEventNumber;
      ViolationKind kind =
          isConcurrent
              ? ViolationKind.CONCURRENT_PUTS_SAME_VERSION
              : ViolationKind.TWO_PUTS_SAME_VERSION;
      reportViolation(server, kind).because("it replied OK to both %s and %s", other.put, put);
    }
  }
}
