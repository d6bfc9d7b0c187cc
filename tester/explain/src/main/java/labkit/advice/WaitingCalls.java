package labkit.advice;

import static labkit.advice.Holdup.SECOND;
import static labkit.advice.Holdup.seconds;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import labkit.events.Event;
import labkit.events.OneLine;
import labkit.events.Plurals;
import labkit.events.RecordValue;
import labkit.events.RecordedEvent;
import labkit.events.Request;
import labkit.events.ViolationKind;
import labkit.messages.MessageFields;
import labkit.messages.ShardStep;
import labkit.monitors.clients.ShardMonitors;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Evidence;

/** Follows each client's call as far as the servers: whom it has tried, and what they replied. */
final class WaitingCalls {

  /** A call that takes longer counts as stuck, not merely slow. */
  private static final long BLOCKED_NANOS = 2 * SECOND;

  /** A client that has sent nothing for this long seems to have given up. */
  private static final long SILENCE_NANOS = 5 * SECOND;

  private static final int MAX_CALL_TEXT_LENGTH = 50;
  private static final int MAX_OUTCOMES = 3;

  private record Call(Event.Called event, long nanos, Map<Integer, Tries> triesByServer) {}

  /** A call's finished requests to one server. */
  private static final class Tries {
    int count;
    final Set<String> outcomes = new TreeSet<>();
    ClientExchange last;

    Tries(ClientExchange first) {
      last = first;
    }
  }

  /** The servers that a client can reach, if not all. */
  private record Reach(List<Integer> servers, boolean reachesAll, long sinceNanos) {}

  /** The outstanding calls by operation number, oldest first. */
  private final Map<Integer, Call> calls = new LinkedHashMap<>();

  /** By client and server, the last request sent. */
  private final Map<Integer, Map<Integer, ClientExchange>> lastRequests = new HashMap<>();

  private final Map<Integer, Reach> reachByClient = new HashMap<>();
  private final Map<Integer, Long> stopNanosByServer = new HashMap<>();

  private final ClientExchange.Tracker requests = new ClientExchange.Tracker();
  private final RunningServers servers = new RunningServers();
  private final ShardMonitors shards;
  private long nanos; // the time of the latest event

  WaitingCalls(ShardMonitors shards) {
    this.shards = shards;
  }

  void onEvent(RecordedEvent recorded) {
    nanos = Math.max(nanos, recorded.nanos());
    Optional<ClientExchange> request =
        requests.update(recorded.event(), recorded.number(), recorded.nanos());
    switch (recorded.event()) {
      case Event.Called called ->
          calls.put(called.operation(), new Call(called, recorded.nanos(), new TreeMap<>()));
      case Event.Returned returned -> calls.remove(returned.operation());
      case Event.Crashed(int server) -> stopNanosByServer.put(server, recorded.nanos());
      case Event.Abandoned(int operation) -> calls.remove(operation);
      case Event.Arrived _, Event.Lost _ -> request.ifPresent(this::count);
      case Event.Sent _ ->
          request.ifPresent(it ->
              lastRequests.computeIfAbsent(it.client, _ -> new TreeMap<>()).put(it.server, it));
      case Event.ClientReachChanged(int client, List<Integer> reached, boolean reachesAll) ->
          reachByClient.put(client, new Reach(reached, reachesAll, recorded.nanos()));
      default -> {}
    }
    servers.onEvent(recorded.event(), recorded.nanos());
  }

  private void count(ClientExchange request) {
    for (Call call : calls.values()) {
      if (call.event.client() == request.client && call.nanos <= request.sentNanos) {
        Tries tries = call.triesByServer.computeIfAbsent(request.server, _ -> new Tries(request));
        tries.count++;
        tries.last = request;
        String code =
            request.replyCode().isEmpty() ? "a reply" : OneLine.of(request.replyCode(), 20);
        if (tries.outcomes.size() < MAX_OUTCOMES) {
          tries.outcomes.add(request.loss().isPresent() ? "no reply" : code);
        }
      }
    }
  }

  private Reach reachOf(Call call) {
    return reachByClient.getOrDefault(call.event.client(), new Reach(List.of(), true, 0));
  }

  /**
   * Each client's outermost call, such as release() rather than its Put, if it is blocked. A client
   * that the test has cut off from all servers is supposed to wait.
   */
  private List<Call> blocked() {
    Set<Integer> seenClients = new HashSet<>();
    return calls.values().stream()
        .filter(call -> reachOf(call).reachesAll || !reachOf(call).servers.isEmpty())
        .filter(call -> seenClients.add(call.event.client()))
        .filter(call -> nanos - call.nanos > BLOCKED_NANOS)
        .toList();
  }

  /** Names the client that has been blocked longest, if any is. */
  Optional<String> summarize() {
    List<Call> blocked = blocked();
    return blocked.stream()
        .findFirst()
        .map(call ->
            String.format(
                Locale.ROOT,
                "client %d has been blocked in %s for %d s%s",
                call.event.client(),
                OneLine.of(call.event.text(), MAX_CALL_TEXT_LENGTH),
                (nanos - call.nanos) / SECOND,
                switch (blocked.size() - 1) {
                  case 0 -> "";
                  case 1 -> " (1 other client is also blocked)";
                  default -> " (" + (blocked.size() - 1) + " other clients are also blocked)";
                }));
  }

  /** Like {@link #summarize}, followed by what the client is waiting for. */
  Optional<String> describe() {
    return summarize()
        .map(summary -> {
          Call call = blocked().getFirst();
          if (!usesNetwork(call)) {
            return summary;
          }
          return summary
              + ": "
              + shards.whyUnserved(call.event.key()).orElseGet(() -> describeCause(call));
        });
  }

  /** A clerk that is blocked, although it could have had an answer from this leader. */
  Optional<Holdup> stuckClerk(int leader, long nowNanos) {
    return blocked().stream()
        .filter(call -> call.event.target().isEmpty() && usesNetwork(call))
        .filter(call -> reachOf(call).reachesAll || reachOf(call).servers.contains(leader))
        .filter(call -> nowNanos - reachOf(call).sinceNanos > SECOND)
        .findFirst()
        .map(call -> describeClerk(call, leader));
  }

  /** False for an operation such as one(), in which the test may call the servers directly. */
  private boolean usesNetwork(Call call) {
    return call.event.request() != Request.Simple.OTHER
        || lastRequests.containsKey(call.event.client());
  }

  /** A crash cancels the test's calls to a server, so only kill() can leave one waiting. */
  Optional<Holdup> submitAfterKill(long nowNanos) {
    for (Call call : calls.values()) {
      int server = call.event.target().orElse(-1);
      long stoppedNanos = stopNanosByServer.getOrDefault(server, -1L);
      if (call.event.request() instanceof RecordValue
          && call.nanos <= stoppedNanos
          && nowNanos - stoppedNanos > BLOCKED_NANOS) {
        return Optional.of(
            Holdup.inService(
                server,
                Evidence.of(ViolationKind.NO_REPLY_AFTER_KILL, server)
                    .since(stoppedNanos)
                    .because(
                        "the test stopped S%d %s ago", server, seconds(nowNanos - stoppedNanos))));
      }
    }
    return Optional.empty();
  }

  private Holdup describeClerk(Call call, int leader) {
    Map<Integer, ClientExchange> last = lastRequests.getOrDefault(call.event.client(), Map.of());
    Set<Integer> tried =
        last.values().stream()
            .filter(it -> it.sentNanos >= call.nanos && nanos - it.sentNanos < BLOCKED_NANOS)
            .map(it -> it.server)
            .collect(Collectors.toSet());
    String cause =
        tried.contains(leader)
            ? "S%d, the leader, %s"
                .formatted(leader, describeReply(call, Objects.requireNonNull(last.get(leader))))
            : tried.isEmpty()
                ? describeCause(call)
                : "it is not trying S%d, the leader".formatted(leader);
    String tries =
        call.triesByServer.entrySet().stream()
            .map(it ->
                String.format(
                    Locale.ROOT,
                    "S%d %s (%s)",
                    it.getKey(),
                    Plurals.times(it.getValue().count),
                    String.join(", ", it.getValue().outcomes)))
            .collect(Collectors.joining(", "));
    Holdup holdup =
        Holdup.inClerk(
            Evidence.of(ViolationKind.CLIENT_STUCK, call.event.client(), cause)
                .since(call.nanos)
                .because(
                    "it can reach S%d, and has waited %s", leader, seconds(nanos - call.nanos)));
    return tries.isEmpty()
        ? holdup
        : holdup.plus(
            "for %s, it has tried %s"
                .formatted(OneLine.of(call.event.text(), MAX_CALL_TEXT_LENGTH), tries));
  }

  private String describeCause(Call call) {
    Optional<Integer> calledServer = call.event.target();
    if (calledServer.isPresent()) {
      int server = calledServer.get();
      return "S%d %s"
          .formatted(
              server,
              servers.isLeader(server, nanos)
                  ? "is currently leader"
                  : "is not known to be leader");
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
                nameWithRole(request.server), request.sent.method(), seconds(request.sentNanos));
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
        : describeReplies(call, recent);
  }

  private static String sinceLastClause(List<ClientExchange> requests) {
    return requests.stream()
        .map(request -> request.sentNanos)
        .max(Long::compare)
        .map(last -> " since " + seconds(last))
        .orElse("");
  }

  private String nameWithRole(int server) {
    return "S%d%s".formatted(server, servers.isLeader(server, nanos) ? ", the leader," : "");
  }

  /** Returns a clause such as {@code , although S1 is leader}. */
  private String whoCouldReply(Call call) {
    List<Integer> groups = servers.shardGroupsWithLeader(nanos);
    if (!groups.isEmpty()) {
      int owner = shards.groupOf(call.event.key());
      int group = groups.contains(owner) ? owner : groups.getFirst();
      return ", although group %d has a leader".formatted(group);
    }
    return servers
        .leaderOf(0, nanos)
        .map(leader -> ", although S%d is leader".formatted(leader))
        .or(() -> servers.firstRunning(0).map(", although S%d is running"::formatted))
        .orElse("");
  }

  private String describeReplies(Call call, List<ClientExchange> recent) {
    boolean contactsGroups = recent.stream().anyMatch(request -> request.group() > 0);
    Map<Integer, List<ClientExchange>> byGroup =
        recent.stream()
            .filter(request -> !contactsGroups || request.group() != 0) // skip the config store
            .collect(
                Collectors.groupingBy(ClientExchange::group, TreeMap::new, Collectors.toList()));
    return byGroup.values().stream()
        .map(it -> describeGroup(call, it))
        .collect(Collectors.joining("; "));
  }

  private String describeGroup(Call call, List<ClientExchange> groupRequests) {
    List<String> replies =
        groupRequests.stream().map(it -> describeReply(call, it)).distinct().toList();
    if (groupRequests.size() > 1 && replies.size() == 1) {
      int number = groupRequests.getFirst().group();
      if (number > 0 && shards.hasRenamedServers()) {
        return "it calls server-%d-*, each of which %s%s"
            .formatted(
                number,
                replies.getFirst(),
                shards.describeReplacement(number).map("; "::concat).orElse(""));
      }
      return "every server%s %s"
          .formatted(number > 0 ? " in group " + number : " it contacts", replies.getFirst());
    }
    return groupRequests.stream()
        .map(request ->
            (request.server < 0 ? "a server it contacts" : "S" + request.server)
                + " "
                + describeReply(call, request))
        .collect(Collectors.joining(", "));
  }

  /** A request that was only just sent says nothing, so the one before it stands in. */
  private String describeReply(Call call, ClientExchange latest) {
    Tries tries = call.triesByServer.get(latest.server);
    boolean isFresh = !latest.isAnswered() && nanos - latest.sentNanos < BLOCKED_NANOS;
    ClientExchange request =
        isFresh && tries != null && latest.loss().isEmpty() ? tries.last : latest;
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
