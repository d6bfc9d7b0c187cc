package labkit.monitors.clients;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import labkit.events.Event;
import labkit.events.ViolationKind;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.KvOperation;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.ServerFacts;
import labkit.timeline.MessageFields;

/**
 * A key/value server without a log (Lab 2) executes only one Put for each version of a key, and the
 * key has the next version then. This also tells {@link AppliedOperations} which Puts such a server
 * has executed.
 */
public final class SingleServerPuts extends Monitor {

  private record Version(String key, long version) {}

  private final AppliedOperations operations;

  private final Map<Version, Executed> executed = new HashMap<>();

  private record Executed(KvOperation put, long answeredAt) {}

  private record Value(String key, String value) {}

  /** By key and value: the versions that Puts of it have named. */
  private final Map<Value, Set<Long>> versions = new HashMap<>();

  /** The Puts that clients have called. A test that plays the server itself records none. */
  private final Set<String> called = new HashSet<>();

  /** Tells these operations what the server has executed. */
  public SingleServerPuts(AppliedOperations operations) {
    this.operations = operations;
  }

  @Override
  public void event(Event event) {
    if (operations.hasLog()) {
      return;
    }
    switch (event) {
      case Event.Called call when !call.key().isEmpty() -> called.add(call.what());
      case Event.Sent _ ->
          facts
              .request()
              .flatMap(it -> it.operation)
              .filter(this::isCalledPut)
              .ifPresent(this::isSent);
      case Event.Answered _ ->
          facts.request().filter(ClientExchange::isOk).ifPresent(this::answered);
      default -> {}
    }
  }

  private boolean isCalledPut(KvOperation operation) {
    return operation.isPut() && called.contains(operation.shown());
  }

  private void isSent(KvOperation put) {
    versions
        .computeIfAbsent(new Value(put.key(), put.value()), _ -> new TreeSet<>())
        .add(put.version());
  }

  private void answered(ClientExchange request) {
    request.operation.ifPresent(operation -> {
      if (!operation.isPut()) {
        found(facts.peer(request.server), operation, request.replyFields());
      } else if (isCalledPut(operation)) {
        executed(facts.peer(request.server), operation, request.deliveredAt());
      }
    });
  }

  /** Compares what a Get has found with the Puts of that value: one of them has stored it. */
  private void found(ServerFacts server, KvOperation get, MessageFields reply) {
    long version = reply.largeNumber("version");
    Set<Long> puts =
        reply
            .text("value")
            .map(value -> versions.getOrDefault(new Value(get.key(), value), Set.of()))
            .orElse(Set.of());
    if (version >= 0 && !puts.isEmpty() && !puts.contains(version - 1)) {
      long put = puts.iterator().next();
      Evidence evidence =
          puts.size() > 1
              ? about(server, ViolationKind.VERSION_NEVER_WRITTEN, version)
              : about(server, ViolationKind.VERSION_NOT_INCREMENTED, put, version, put + 1);
      wrong(evidence).because("it replied to %s with version %d", get.shown(), version);
    }
  }

  private void executed(ServerFacts server, KvOperation put, long since) {
    operations.isExecutedWithoutLog(put);
    Executed other =
        executed.putIfAbsent(
            new Version(put.key(), put.version()), new Executed(put, facts.event()));
    if (other != null) {
      boolean isAtOnce = since >= 0 && since < other.answeredAt;
      wrong(
              server,
              isAtOnce
                  ? ViolationKind.CONCURRENT_PUTS_SAME_VERSION
                  : ViolationKind.TWO_PUTS_SAME_VERSION)
          .because("it replied OK to both %s and %s", other.put.shown(), put.shown());
    }
  }
}
