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
import labkit.events.OperationText;
import labkit.events.RecordedEvent;
import labkit.monitors.facts.ClientExchange;
import labkit.timeline.MessageFields;
import labkit.timeline.ShardStep;

/**
 * Says which client waits, for what, and who could have answered: for a test that ends because of
 * its time limit.
 */
public final class WaitingCalls {

  private static final long NANOS_PER_SECOND = 1_000_000_000;

  /** A call that takes longer does not only belong to a slow test. */
  private static final long LONG_NANOS = 2 * NANOS_PER_SECOND;

  /** A client that has sent nothing for so long has given up. */
  private static final long SILENCE_NANOS = 5 * NANOS_PER_SECOND;

  private static final int CALL_CHARACTERS = 50;

  /** A call that the test makes at a server itself, without a client's request. */
  private record Call(int client, String key, String what, long nanos) {}

  /** The calls that have not returned, by operation, in the order in which they began. */
  private final Map<Integer, Call> calls = new LinkedHashMap<>();

  /** By client and server: the last request. */
  private final Map<Integer, Map<Integer, ClientExchange>> asked = new HashMap<>();

  /** The clients that the test has cut off from all servers. They are supposed to wait. */
  private final Set<Integer> cutOff = new HashSet<>();

  private final ClientExchange.Joiner requests = new ClientExchange.Joiner();
  private final RunningServers servers = new RunningServers();
  private final ShardMoves shards;
  private long nanos;

  /**
   * @param shards knows which group serves a key of Lab 5
   */
  WaitingCalls(ShardMoves shards) {
    this.shards = shards;
  }

  public void take(RecordedEvent entry) {
    nanos = Math.max(nanos, entry.nanos());
    Optional<ClientExchange> request = requests.take(entry.event(), entry.number(), entry.nanos());
    switch (entry.event()) {
      case Event.Called called ->
          calls.put(
              called.operation(),
              new Call(called.client(), called.key(), called.what(), entry.nanos()));
      case Event.Returned returned -> calls.remove(returned.operation());
      case Event.Sent _ ->
          request.ifPresent(
              it -> asked.computeIfAbsent(it.client, _ -> new TreeMap<>()).put(it.server, it));
      case Event.Reaches(int client, List<Integer> reached, boolean areAll) -> {
        if (areAll || !reached.isEmpty()) {
          cutOff.remove(client);
        } else {
          cutOff.add(client);
        }
      }
      default -> {}
    }
    servers.take(entry.event(), entry.nanos());
  }

  /** One sentence about the client that waits longest; empty if none waits for long. */
  public Optional<String> sentence() {
    Set<Integer> clients = new HashSet<>();
    // Of nested calls the outer one says more: release(), not the Put in it.
    List<Call> waiting =
        calls.values().stream()
            .filter(call -> !cutOff.contains(call.client) && clients.add(call.client))
            .filter(call -> nanos - call.nanos > LONG_NANOS)
            .toList();
    return waiting.stream().findFirst().map(call -> sentence(call, waiting.size() - 1));
  }

  private String sentence(Call call, int others) {
    return String.format(
        Locale.ROOT,
        "client %d has been blocked in %s for %d s%s: %s",
        call.client,
        OneLine.of(call.what, CALL_CHARACTERS),
        (nanos - call.nanos) / NANOS_PER_SECOND,
        switch (others) {
          case 0 -> "";
          case 1 -> " (1 other client is also blocked)";
          default -> " (" + others + " other clients are also blocked)";
        },
        shards.whyUnserved(call.key).orElseGet(() -> cause(call)));
  }

  private String cause(Call call) {
    Optional<Integer> direct = OperationText.serverOf(call.what);
    if (direct.isPresent()) {
      int server = direct.get();
      return "S%d %s"
          .formatted(
              server, servers.isLeader(server, nanos) ? "is currently leader" : "is not leader");
    }
    List<ClientExchange> all =
        asked.getOrDefault(call.client, Map.of()).values().stream()
            .filter(request -> request.sentNanos >= call.nanos)
            .toList();
    Optional<ClientExchange> open =
        all.stream()
            .filter(request ->
                !request.isAnswered()
                    && request.loss().isEmpty()
                    && nanos - request.sentNanos > LONG_NANOS)
            .findFirst();
    if (open.isPresent()) {
      return "%s has not replied to the %s it sent at %s"
          .formatted(leads(open.get().server), open.get().sent.method(), at(open.get().sentNanos));
    }
    List<ClientExchange> recent =
        all.stream().filter(request -> nanos - request.sentNanos < SILENCE_NANOS).toList();
    if (all.isEmpty()) {
      return "it has not sent a request" + though(call);
    }
    if (recent.isEmpty()) {
      return "it has sent no requests%s%s".formatted(since(all), though(call));
    }
    boolean isOnlyStore = recent.stream().allMatch(request -> request.group() == 0);
    if (isOnlyStore && servers.areSeveralGroups()) {
      List<ClientExchange> ofGroups = all.stream().filter(request -> request.group() != 0).toList();
      return "it keeps reading the configuration but has contacted no group%s%s"
          .formatted(since(ofGroups), though(call));
    }
    return OperationText.isInitConfig(call.what) && !isOnlyStore
        ? "it contacts a group, although it only needs to store the configuration"
        : answers(recent);
  }

  private static String since(List<ClientExchange> requests) {
    return requests.stream()
        .map(request -> request.sentNanos)
        .max(Long::compare)
        .map(last -> " since " + at(last))
        .orElse("");
  }

  private static String at(long nanos) {
    return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
  }

  private String leads(int server) {
    return "S%d%s".formatted(server, servers.isLeader(server, nanos) ? ", the leader," : "");
  }

  /** Who could answer the call. */
  private String though(Call call) {
    List<Integer> led = servers.ledGroups(nanos);
    if (!led.isEmpty()) {
      int group = shards.groupOf(call.key).filter(led::contains).orElse(led.getFirst());
      return ", although group %d has a leader".formatted(group);
    }
    return servers
        .leaderOf(0, nanos)
        .map(leader -> ", although S%d is leader".formatted(leader))
        .or(() -> servers.firstOf(0).map(", although S%d is running"::formatted))
        .orElse("");
  }

  /** What the servers say that it still asks. */
  private String answers(List<ClientExchange> recent) {
    boolean areOfGroups = recent.stream().anyMatch(request -> request.group() > 0);
    Map<Integer, List<ClientExchange>> byGroup =
        recent.stream()
            .filter(request -> !areOfGroups || request.group() != 0) // the store answers
            .collect(
                Collectors.groupingBy(ClientExchange::group, TreeMap::new, Collectors.toList()));
    return byGroup.values().stream().map(this::answersOf).collect(Collectors.joining("; "));
  }

  private String answersOf(List<ClientExchange> group) {
    List<String> answers = group.stream().map(this::answer).distinct().toList();
    if (group.size() > 1 && answers.size() == 1) {
      int number = group.getFirst().group();
      return "every server%s %s"
          .formatted(number > 0 ? " in group " + number : " it contacts", answers.getFirst());
    }
    return group.stream()
        .map(request ->
            (request.server < 0 ? "a server it contacts" : "S" + request.server)
                + " "
                + answer(request))
        .collect(Collectors.joining(", "));
  }

  private String answer(ClientExchange request) {
    if (request
        .loss()
        .filter(why -> why == Event.Loss.UNREACHABLE || why == Event.Loss.CUT)
        .isPresent()) {
      return servers.whyUnreachable(request.server);
    }
    if (!request.isAnswered() || request.loss().isPresent()) {
      return "has not replied to the latest request";
    }
    MessageFields reply = MessageFields.of(request.reply().kept());
    String said = reply.text("err").orElseGet(() -> ShardStep.outcome(reply));
    return said.isEmpty() || said.equals("OK")
        ? "replies, but the client keeps retrying"
        : "replies " + said + " to " + request.sent.method();
  }
}
