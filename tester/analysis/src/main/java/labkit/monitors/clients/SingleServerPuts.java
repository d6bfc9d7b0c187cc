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
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.Listener;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.ServerFacts;
import labkit.timeline.MessageFields;

/**
 * Checks that a key/value server without a log (Lab 2) executes one Put per version of a key, and
 * then increments the version. Also records the executed Puts in {@link AppliedOperations}.
 */
public final class SingleServerPuts extends Monitor implements Listener.AnyEvent {

  private record KeyVersion(String key, long version) {}

  private final AppliedOperations appliedOperations;

  private final Map<KeyVersion, Executed> executed = new HashMap<>();

  private record Executed(KvOperation put, long replyEventNumber) {}

  private record KeyValue(String key, String value) {}

  /** The versions with which each key and value has been put. */
  private final Map<KeyValue, Set<Long>> sentVersions = new HashMap<>();

  /**
   * Each Get and Put in the test's recorded history. Any other Put, such as one that a mock server
   * answers, is not checked.
   */
  private final Set<Request> operationsInHistory = new HashSet<>();

  public SingleServerPuts(AppliedOperations appliedOperations) {
    this.appliedOperations = appliedOperations;
  }

  @Override
  public void onEvent(Event event) {
    if (appliedOperations.hasLog()) {
      return;
    }
    switch (event) {
      case Event.Called call when !call.key().isEmpty() -> operationsInHistory.add(call.request());
      case Event.Sent _ ->
          facts
              .clientRequest()
              .flatMap(it -> it.operation)
              .filter(this::isPutInHistory)
              .ifPresent(this::recordVersion);
      case Event.Answered _ ->
          facts.clientRequest().filter(ClientExchange::isOk).ifPresent(this::onOkReply);
      default -> {}
    }
  }

  private boolean isPutInHistory(KvOperation operation) {
    return operation.isPut() && operationsInHistory.contains(operation);
  }

  private void recordVersion(KvOperation put) {
    sentVersions
        .computeIfAbsent(new KeyValue(put.key(), put.value()), _ -> new TreeSet<>())
        .add(put.version());
  }

  private void onOkReply(ClientExchange request) {
    request.operation.ifPresent(operation -> {
      if (!operation.isPut()) {
        checkGet(facts.server(request.server), operation, request.replyFields());
      } else if (isPutInHistory(operation)) {
        checkPut(facts.server(request.server), operation, request.deliveryEventNumber());
      }
    });
  }

  /** If a Get returns the value of a Put, it must return that Put's version plus one. */
  private void checkGet(ServerFacts server, KvOperation get, MessageFields reply) {
    long version = reply.largeNumber("version");
    Set<Long> putVersions =
        reply
            .text("value")
            .map(value -> sentVersions.getOrDefault(new KeyValue(get.key(), value), Set.of()))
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
