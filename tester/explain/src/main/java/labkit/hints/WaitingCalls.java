package labkit.hints;

import static labkit.hints.Holdup.SECOND;
import static labkit.hints.Holdup.seconds;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.OneLine;
import labkit.events.Plurals;
import labkit.events.RecordValue;
import labkit.events.RecordedEvent;
import labkit.events.Request;
import labkit.events.ServerId;
import labkit.events.ViolationKind;
import labkit.index.Call;
import labkit.index.Rpc;
import labkit.index.RunIndex;
import labkit.monitors.clients.ShardMonitors;
import labkit.monitors.facts.Evidence;
import org.jspecify.annotations.Nullable;

/** Follows each client's call as far as the servers: whom it has tried, and what they replied. */
final class WaitingCalls {

  /** A call that takes longer counts as stuck, not merely slow. */
  private static final long BLOCKED_NANOS = 2 * SECOND;

  /** A client that has sent nothing for this long seems to have given up. */
  private static final long SILENCE_NANOS = 5 * SECOND;

  private static final int MAX_CALL_TEXT_LENGTH = 50;
  private static final int MAX_OUTCOMES = 3;

  /** A call's requests to one server. */
  private static final class Tries {
    Rpc lastSent;

    // Only those that have ended.
    int count;
    final Set<String> outcomes = new TreeSet<>();
    @Nullable Rpc lastEnded;

    Tries(Rpc first) {
      lastSent = first;
    }

    void onEnded(Rpc rpc) {
      count++;
      lastEnded = rpc;
      if (outcomes.size() < MAX_OUTCOMES) {
        Optional<String> code = rpc.replyField("err").filter(it -> !it.isEmpty());
        outcomes.add(rpc.lost().isPresent() ? "no reply" : OneLine.of(code.orElse("a reply"), 20));
      }
    }
  }

  /** The servers that a client can reach, if not all. */
  private record Reach(List<Integer> servers, boolean reachesAll, long sinceNanos) {}

  private final RunIndex index;
  private final ShardMonitors shards;
  private final Map<Integer, GroupHints> groups;

  /** By pending call and server. */
  private final Map<Call, Map<Integer, Tries>> tries = new HashMap<>();

  private final Map<Integer, Reach> reachByClient = new HashMap<>();
  private final Set<Integer> networkClients = new HashSet<>();

  private long nanos; // the time of the latest event

  WaitingCalls(RunIndex index, ShardMonitors shards, Map<Integer, GroupHints> groups) {
    this.groups = groups;
    this.index = index;
    this.shards = shards;
  }

  void onEvent(RecordedEvent recorded) {
    nanos = Math.max(nanos, recorded.nanos());
    switch (recorded.event()) {
      case Event.Returned _, Event.Abandoned _ ->
          tries.keySet().removeIf(it -> it.end().isPresent());
      case Event.ClientReachChanged(int client, List<Integer> reached, boolean reachesAll) ->
          reachByClient.put(client, new Reach(reached, reachesAll, recorded.nanos()));

      case Event.Sent sent when sent.from().kind() == Caller.Kind.CLIENT ->
          networkClients.add(sent.from().number());

      default -> {}
    }
  }

  void onClientRpc(Event event, Rpc rpc) {
    for (Call call : rpc.calls) {
      if (event instanceof Event.Sent) {
        Map<Integer, Tries> byServer = tries.computeIfAbsent(call, _ -> new TreeMap<>());
        byServer.computeIfAbsent(rpc.to(), _ -> new Tries(rpc)).lastSent = rpc;
      } else if (event instanceof Event.Arrived || event instanceof Event.Lost) {
        Optional.ofNullable(triesOf(call).get(rpc.to())).ifPresent(it -> it.onEnded(rpc));
      }
    }
  }

  private Map<Integer, Tries> triesOf(Call call) {
    return tries.getOrDefault(call, Map.of());
  }

  /** The last request that a call has sent to each server. */
  private List<Rpc> lastRequests(Call call) {
    return triesOf(call).values().stream().map(it -> it.lastSent).toList();
  }

  private long ageOf(Rpc request) {
    return nanos - request.start.nanos();
  }

  private static int groupOf(Rpc request) {
    return ServerId.groupOf(request.to());
  }

  private Reach reachOf(Call call) {
    return reachByClient.getOrDefault(call.called.client(), new Reach(List.of(), true, 0));
  }

  /**
   * Each client's outermost call, such as release() rather than its Put, if it is blocked. A client
   * that the test has cut off from all servers is supposed to wait.
   */
  private List<Call> blocked() {
    Set<Integer> seenClients = new HashSet<>();
    return index.calls().stream()
        .filter(call -> reachOf(call).reachesAll || !reachOf(call).servers.isEmpty())
        .filter(call -> seenClients.add(call.called.client()))
        .filter(call -> nanos - call.start.nanos() > BLOCKED_NANOS)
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
                call.called.client(),
                OneLine.of(call.called.text(), MAX_CALL_TEXT_LENGTH),
                (nanos - call.start.nanos()) / SECOND,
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
              + shards.whyUnserved(call.called.key()).orElseGet(() -> describeCause(call));
        });
  }

  /** A clerk that is blocked, although it could have had an answer from this leader. */
  Optional<Holdup> stuckClerk(int leader, long nowNanos) {
    return blocked().stream()
        .filter(call -> call.called.target().isEmpty() && usesNetwork(call))
        .filter(call -> reachOf(call).reachesAll || reachOf(call).servers.contains(leader))
        .filter(call -> nowNanos - reachOf(call).sinceNanos > SECOND)
        .findFirst()
        .map(call -> describeClerk(call, leader));
  }

  /** False for an operation such as one(), in which the test may call the servers directly. */
  private boolean usesNetwork(Call call) {
    return call.called.request() != Request.Simple.OTHER
        || networkClients.contains(call.called.client());
  }

  /** A crash cancels the test's calls to a server, so only kill() can leave one waiting. */
  Optional<Holdup> submitAfterKill(long nowNanos) {
    for (Call call : index.calls()) {
      int server = call.called.target().orElse(-1);
      long stoppedNanos =
          index.lifetimesOf(server).stream()
              .flatMap(it -> it.end().stream())
              .mapToLong(RecordedEvent::nanos)
              .max()
              .orElse(-1);
      if (call.called.request() instanceof RecordValue
          && call.start.nanos() <= stoppedNanos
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
    List<Rpc> recent = lastRequests(call).stream().filter(it -> ageOf(it) < BLOCKED_NANOS).toList();
    String cause =
        recent.stream()
            .filter(it -> it.to() == leader)
            .findFirst()
            .map(it -> "S%d, the leader, %s".formatted(leader, describeReply(call, it)))
            .orElseGet(() ->
                recent.isEmpty()
                    ? describeCause(call)
                    : "it is not trying S%d, the leader".formatted(leader));
    String tried =
        triesOf(call).entrySet().stream()
            .filter(it -> it.getValue().count > 0)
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
            Evidence.of(ViolationKind.CLIENT_STUCK, call.called.client(), cause)
                .since(call.start.nanos())
                .because(
                    "the client can reach the leader, S%d, and has waited %s",
                    leader, seconds(nanos - call.start.nanos())));
    return tried.isEmpty()
        ? holdup
        : holdup.plus(
            "for %s, it has tried %s"
                .formatted(OneLine.of(call.called.text(), MAX_CALL_TEXT_LENGTH), tried));
  }

  private String describeCause(Call call) {
    Optional<Integer> calledServer = call.called.target();
    if (calledServer.isPresent()) {
      int server = calledServer.get();
      return "S%d %s"
          .formatted(
              server, isLeader(server) ? "is currently leader" : "is not known to be leader");
    }
    List<Rpc> sentDuringCall = lastRequests(call);
    for (Rpc request : sentDuringCall) {
      if (request.answered().isEmpty()
          && request.loss().isEmpty()
          && ageOf(request) > BLOCKED_NANOS) {
        return "%s has not replied to the client's %s request, sent at %s"
            .formatted(
                nameWithRole(request.to()), request.sent.method(), seconds(request.start.nanos()));
      }
    }
    List<Rpc> recent =
        sentDuringCall.stream().filter(request -> ageOf(request) < SILENCE_NANOS).toList();
    if (sentDuringCall.isEmpty()) {
      return "it has not sent a request" + whoCouldReply(call);
    }
    if (recent.isEmpty()) {
      return "it has sent no requests%s%s"
          .formatted(sinceLastClause(sentDuringCall), whoCouldReply(call));
    }
    // In Lab 5, group 0 stores the configuration, and the other groups serve the shards.
    boolean usesOnlyConfigStore = recent.stream().allMatch(request -> groupOf(request) == 0);
    if (usesOnlyConfigStore && hasSeveralGroups()) {
      List<Rpc> groupRequests =
          sentDuringCall.stream().filter(request -> groupOf(request) != 0).toList();
      return "it keeps reading the configuration but has contacted no group%s%s"
          .formatted(sinceLastClause(groupRequests), whoCouldReply(call));
    }
    return call.called.request() instanceof Request.Configure change
            && change.isInitial()
            && !usesOnlyConfigStore
        ? "it contacts a group, although it only needs to store the configuration"
        : describeReplies(call, recent);
  }

  private static String sinceLastClause(List<Rpc> requests) {
    return requests.stream()
        .map(request -> request.start.nanos())
        .max(Long::compare)
        .map(last -> " since " + seconds(last))
        .orElse("");
  }

  private String nameWithRole(int server) {
    return "S%d%s".formatted(server, isLeader(server) ? ", the leader," : "");
  }

  /** Returns a clause such as {@code , although S1 is leader}. */
  private String whoCouldReply(Call call) {
    List<Integer> led =
        groups.keySet().stream().filter(it -> it > 0 && leaderOf(it).isPresent()).toList();
    if (!led.isEmpty()) {
      int owner = shards.groupOf(call.called.key());
      int group = led.contains(owner) ? owner : led.getFirst();
      return ", although group %d has a leader".formatted(group);
    }
    return leaderOf(0)
        .map(leader -> ", although S%d is leader".formatted(leader))
        .or(() ->
            index.runningServers().stream()
                .filter(it -> ServerId.groupOf(it) == 0)
                .findFirst()
                .map(", although S%d is running"::formatted))
        .orElse("");
  }

  private String describeReplies(Call call, List<Rpc> recent) {
    boolean contactsGroups = recent.stream().anyMatch(request -> groupOf(request) > 0);
    Map<Integer, List<Rpc>> byGroup =
        recent.stream()
            .filter(request -> !contactsGroups || groupOf(request) != 0) // skip the config store
            .collect(
                Collectors.groupingBy(WaitingCalls::groupOf, TreeMap::new, Collectors.toList()));
    return byGroup.values().stream()
        .map(it -> describeGroup(call, it))
        .collect(Collectors.joining("; "));
  }

  private String describeGroup(Call call, List<Rpc> groupRequests) {
    List<String> replies =
        groupRequests.stream().map(it -> describeReply(call, it)).distinct().toList();
    if (groupRequests.size() > 1 && replies.size() == 1) {
      int number = groupOf(groupRequests.getFirst());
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
            (request.to() < 0 ? "a server it contacts" : "S" + request.to())
                + " "
                + describeReply(call, request))
        .collect(Collectors.joining(", "));
  }

  /** A request that was only just sent says nothing, so the one before it stands in. */
  private String describeReply(Call call, Rpc latest) {
    Rpc earlier = Objects.requireNonNull(triesOf(call).get(latest.to())).lastEnded;
    boolean isFresh =
        latest.answered().isEmpty() && latest.lost().isEmpty() && ageOf(latest) < BLOCKED_NANOS;
    Rpc request = isFresh && earlier != null ? earlier : latest;
    Event.Loss loss = request.loss().orElse(null);
    if (loss == Event.Loss.UNREACHABLE || loss == Event.Loss.CUT) {
      return whyUnreachable(request.to());
    }
    if (request.answered().isEmpty() || loss != null) {
      return "has not replied to the latest request";
    }
    String outcome = request.replyField("err").or(() -> request.replyField("outcome")).orElse("");
    return outcome.isEmpty() || outcome.equals("OK")
        ? "replies, but the client keeps retrying"
        : "replies " + outcome + " to " + request.sent.method();
  }

  private String whyUnreachable(int server) {
    if (server < 0) {
      return "does not exist";
    }
    if (index.group(ServerId.groupOf(server)).end().isPresent()) {
      return "has left permanently";
    }
    return index.server(server).isRunning() ? "is unreachable" : "is down";
  }

  private Optional<Integer> leaderOf(int group) {
    return Optional.ofNullable(groups.get(group))
        .flatMap(it -> it.raft.leader(nanos))
        .map(it -> it.id);
  }

  private boolean isLeader(int server) {
    return leaderOf(ServerId.groupOf(server)).equals(Optional.of(server));
  }

  private boolean hasSeveralGroups() {
    return index.groups().stream().anyMatch(it -> it.id > 0);
  }
}
