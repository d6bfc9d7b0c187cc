package labkit.report;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import labkit.events.Event;
import labkit.events.KvOperation;
import labkit.events.RecordValue;
import labkit.events.Request;
import labkit.index.Call;
import labkit.timeline.Timeline;

/** Turns the clients' operations, given in call order, into lines of a playground script. */
final class ScriptClients {

  /** A longer script would be hard to read. */
  private static final int MAX_OPERATIONS = 300;

  private final ScriptNames names;
  private final Set<String> includedKeys;
  private Set<String> lastConfigGroups = Set.of();
  private int valueCount; // makes each value unique: x1, x2, ...

  ScriptClients(Timeline timeline, ScriptNames names) {

    this.names = names;
    includedKeys = chooseKeys(timeline);
  }

  /** As many keys as fit the operation limit (at least one), the non-linearizable ones first. */
  private static Set<String> chooseKeys(Timeline timeline) {
    Map<String, Integer> callCountsByKey = new LinkedHashMap<>();
    timeline.nonLinearizableCalls().forEach(call -> callCountsByKey.put(call.called.key(), 0));
    for (Call call : timeline.calls()) {
      callCountsByKey.merge(call.called.key(), 1, Integer::sum);
    }
    Set<String> included = new HashSet<>();
    int totalCalls = 0;
    for (Map.Entry<String, Integer> keyCalls : callCountsByKey.entrySet()) {
      totalCalls += keyCalls.getValue();
      if (included.isEmpty() || totalCalls <= MAX_OPERATIONS) {
        included.add(keyCalls.getKey());
      }
    }
    return included;
  }

  /** The line that changes which servers a client can reach, if a script can express it. */
  Optional<String> connectionLine(String client, Event.ClientReachChanged change) {
    if (names.groupCount() > 0) { // a sharded script cannot reconnect, so never reuse the name
      names.retireName(change.client());
      return change.reachesAll() ? Optional.empty() : Optional.of("disconnect " + client);
    }
    String servers = names.servers(change.servers());
    return servers.isEmpty()
        ? Optional.empty()
        : Optional.of("connect " + client + " to " + servers);
  }

  /** The lines for a call, or none if a script cannot express it. */
  List<String> linesForCall(String client, Call call) {
    return switch (call.called.request()) {
      case Request.Simple.INIT_CONTROLLER -> List.of("recover " + client);
      // Most refused submits went to a follower, and would only lengthen the script.
      case RecordValue _ when !call.hasAnswer(Event.Answer.REFUSED) ->
          List.of("try submit S%s x%d".formatted(call.called.target().orElseThrow(), ++valueCount));
      case Request.Configure change -> configChangeLines(client, change.groups());
      case Request.Lock(boolean isAcquire, String lock) ->
          List.of("%s %s %s".formatted(isAcquire ? "acquire" : "release", client, names.key(lock)));
      case KvOperation it when includedKeys.contains(it.key()) && it.version() >= 0 ->
          List.of(
              it.isPut()
                  ? "put %s %s x%d %s"
                      .formatted(client, names.key(it.key()), ++valueCount, it.version())
                  : "get %s %s".formatted(client, names.key(it.key())));
      default -> List.of();
    };
  }

  /** Join and leave lines for the difference from the last requested configuration. */
  private List<String> configChangeLines(String client, List<Integer> groups) {
    Set<String> next =
        groups.stream()
            .flatMap(group -> names.group(group).stream())
            .collect(Collectors.toCollection(TreeSet::new));
    List<String> lines = new ArrayList<>();
    if (!lastConfigGroups.isEmpty()) { // a script already starts in the first configuration
      next.stream()
          .filter(group -> !lastConfigGroups.contains(group))
          .forEach(group -> lines.add("join %s %s".formatted(client, group)));
      lastConfigGroups.stream()
          .filter(group -> !next.contains(group))
          .forEach(group -> lines.add("leave %s %s".formatted(client, group)));
    }
    lastConfigGroups = next;
    return lines;
  }
}
