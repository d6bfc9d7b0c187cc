package labkit.monitors.clients;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import labkit.events.Event;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.events.Request;
import labkit.monitors.facts.ClientExchange;
import labkit.timeline.MessageFields;
import labkit.timeline.ShardStep;

/** Explains a test's timeout: which client is blocked, on what, and who could have replied. */
public final class WaitingCalls {

  private static final long NANOS_PER_SECOND = 1_000_000_000;

  /** A call that takes longer counts as stuck, not merely slow. */
  private static final long BLOCKED_NANOS = 2 * NANOS_PER_SECOND;

  /** A client that has sent nothing for this long seems to have given up. */
  private static final long SILENCE_NANOS = 5 * NANOS_PER_SECOND;

  private static final int MAX_CALL_TEXT_LENGTH = 50;

  private record Call(Event.Called event, long nanos) {}

  /** The outstanding calls by operation number, oldest first. */
  private final Map<Integer, Call> calls = new LinkedHashMap<>();

  /** By client and server, the last request sent. */
  private final Map<Integer, Map<Integer, ClientExchange>> lastRequests = new HashMap<>();

  /** The clients that the test has cut off from all servers. They are supposed to wait. */
  private final Set<Integer> isolatedClients = new HashSet<>();

  private final ClientExchange.Tracker requests = new ClientExchange.Tracker();
  private final RunningServers servers = new RunningServers();
  private final ShardMoves shardMoves;
  private long nanos; // the time of the latest event

  WaitingCalls(ShardMoves shardMoves) {
    this.shardMoves = shardMoves;
  }

  public void onEvent(RecordedEvent recorded) {
    nanos = Math.max(nanos, recorded.nanos());
    Optional<ClientExchange> request =
        requests.update(recorded.event(), recorded.number(), recorded.nanos());
    switch (recorded.event()) {
      case Event.Called called -> calls.put(called.operation(), new Call(called, recorded.nanos()));
      case Event.Returned returned -> calls.remove(returned.operation());
      case Event.Sent _ ->
          request.ifPresent(it ->
              lastRequests.computeIfAbsent(it.client, _ -> new TreeMap<>()).put(it.server, it));
      case Event.ClientReachChanged(int client, List<Integer> reached, boolean reachesAll) -> {
        if (reachesAll || !reached.isEmpty()) {
          isolatedClients.remove(client);
        } else {
          isolatedClients.add(client);
        }
      }
      default -> {}
    }
    servers.onEvent(recorded.event(), recorded.nanos());
  }

  /** One sentence about the client that has been blocked longest, if any is. */
  public Optional<String> describe() {
    // Keep only each client's outermost call: release() rather than its Put.
    Set<Integer> seenClients = new HashSet<>();
    List<Call> waiting =
        calls.values().stream()
            .filter(call ->
                !isolatedClients.contains(call.event.client())
                    && seenClients.add(call.event.client()))
            .filter(call -> nanos - call.nanos > BLOCKED_NANOS)
            .toList();
    return waiting.stream().findFirst().map(call -> describe(call, waiting.size() - 1));
  }

  private String describe(Call call, int otherBlockedCount) {
    return String.format(
        Locale.ROOT,
        "client %d has been blocked in %s for %d s%s: %s",
        call.event.client(),
        OneLine.of(call.event.text(), MAX_CALL_TEXT_LENGTH),
        (nanos - call.nanos) / NANOS_PER_SECOND,
        switch (otherBlockedCount) {
          case 0 -> "";
          case 1 -> " (1 other client is also blocked)";
          default -> " (" + otherBlockedCount + " other clients are also blocked)";
        },
        shardMoves.whyUnserved(call.event.key()).orElseGet(() -> describeCause(call)));
  }

  private String describeCause(Call call) {
    Optional<Integer> calledServer = call.event.target();
    if (calledServer.isPresent()) {
      int server = calledServer.get();
      return "S%d %s"
          .formatted(
              server, servers.isLeader(server, nanos) ? "is currently leader" : "is not leader");
    }
    List<ClientExchange> sentDuringCall =
        lastRequests.getOrDefault(call.event.client(), Map.of()).values().stream()
            .filter(request -> request.sentNanos >= call.nanos)
            .toList();
    for (ClientExchange request : sentDuringCall) {
      if (!request.isAnswered()
          && request.loss().isEmpty()
          && nanos - request.sentNanos > BLOCKED_NANOS) {
        return "%s has not replied to the client's %s request, sent at %s"
            .formatted(
                nameWithRole(request.server), request.sent.method(), formatTime(request.sentNanos));
      }
    }
    List<ClientExchange> recent =
        sentDuringCall.stream()
            .filter(request -> nanos - request.sentNanos < SILENCE_NANOS)
            .toList();
    if (sentDuringCall.isEmpty()) {
      return "it has not sent a request" + whoCouldReply(call);
    }
    if (recent.isEmpty()) {
      return "it has sent no requests%s%s"
          .formatted(sinceLastClause(sentDuringCall), whoCouldReply(call));
    }
    // In Lab 5, group 0 stores the configuration, and the other groups serve the shards.
    boolean usesOnlyConfigStore = recent.stream().allMatch(request -> request.group() == 0);
    if (usesOnlyConfigStore && servers.hasSeveralGroups()) {
      List<ClientExchange> groupRequests =
          sentDuringCall.stream().filter(request -> request.group() != 0).toList();
      return "it keeps reading the configuration but has contacted no group%s%s"
          .formatted(sinceLastClause(groupRequests), whoCouldReply(call));
    }
    return call.event.request() instanceof Request.Configure change
            && change.isInitial()
            && !usesOnlyConfigStore
        ? "it contacts a group, although it only needs to store the configuration"
        : describeReplies(recent);
  }

  private static String sinceLastClause(List<ClientExchange> requests) {
    return requests.stream()
        .map(request -> request.sentNanos)
        .max(Long::compare)
        .map(last -> " since " + formatTime(last))
        .orElse("");
  }

  private static String formatTime(long nanos) {
    return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
  }

  private String nameWithRole(int server) {
    return "S%d%s".formatted(server, servers.isLeader(server, nanos) ? ", the leader," : "");
  }

  /** Returns a clause such as {@code , although S1 is leader}. */
  private String whoCouldReply(Call call) {
    List<Integer> groups = servers.shardGroupsWithLeader(nanos);
    if (!groups.isEmpty()) {
      int owner = shardMoves.groupOf(call.event.key());
      int group = groups.contains(owner) ? owner : groups.getFirst();
      return ", although group %d has a leader".formatted(group);
    }
    return servers
        .leaderOf(0, nanos)
        .map(leader -> ", although S%d is leader".formatted(leader))
        .or(() -> servers.firstRunning(0).map(", although S%d is running"::formatted))
        .orElse("");
  }

  private String describeReplies(List<ClientExchange> recent) {
    boolean contactsGroups = recent.stream().anyMatch(request -> request.group() > 0);
    Map<Integer, List<ClientExchange>> byGroup =
        recent.stream()
            .filter(request -> !contactsGroups || request.group() != 0) // skip the config store
            .collect(
                Collectors.groupingBy(ClientExchange::group, TreeMap::new, Collectors.toList()));
    return byGroup.values().stream().map(this::describeGroup).collect(Collectors.joining("; "));
  }

  private String describeGroup(List<ClientExchange> groupRequests) {
    List<String> replies = groupRequests.stream().map(this::describeReply).distinct().toList();
    if (groupRequests.size() > 1 && replies.size() == 1) {
      int number = groupRequests.getFirst().group();
      return "every server%s %s"
          .formatted(number > 0 ? " in group " + number : " it contacts", replies.getFirst());
    }
    return groupRequests.stream()
        .map(request ->
            (request.server < 0 ? "a server it contacts" : "S" + request.server)
                + " "
                + describeReply(request))
        .collect(Collectors.joining(", "));
  }

  private String describeReply(ClientExchange request) {
    Event.Loss loss = request.loss().orElse(null);
    if (loss == Event.Loss.UNREACHABLE || loss == Event.Loss.CUT) {
      return servers.whyUnreachable(request.server);
    }
    if (!request.isAnswered() || loss != null) {
      return "has not replied to the latest request";
    }
    MessageFields reply = MessageFields.of(request.reply().truncated());
    String outcome = reply.text("err").orElseGet(() -> ShardStep.outcome(reply));
    return outcome.isEmpty() || outcome.equals("OK")
        ? "replies, but the client keeps retrying"
        : "replies " + outcome + " to " + request.sent.method();
  }
}
