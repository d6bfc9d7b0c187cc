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
import labkit.events.OperationText;
import labkit.timeline.Timeline;
import labkit.timeline.Timeline.ClientCall;

/** What the clients of a test have done, as lines of a script. */
final class ScriptClients {

  /** More operations are hard to read. */
  private static final int MOST_OPERATIONS = 300;

  private final Timeline timeline;
  private final ScriptNames names;
  private final Set<String> shownKeys;
  private Set<String> members = Set.of();
  private int values;

  ScriptClients(Timeline timeline, ScriptNames names) {
    this.timeline = timeline;
    this.names = names;
    shownKeys = shownKeys(timeline);
  }

  /** A server that does not lead refuses an operation at once: nothing has happened. */
  private boolean isRefused(int operation) {
    return Optional.ofNullable(timeline.operations().get(operation))
        .flatMap(ClientCall::returned)
        .filter(end -> end.event().answer() == Event.Answer.REFUSED)
        .isPresent();
  }

  /** The keys that the checker speaks of, and others as long as there are not too many calls. */
  private static Set<String> shownKeys(Timeline timeline) {
    Map<String, Integer> calls = new LinkedHashMap<>();
    timeline.judgement().map(Event.Judged::operations).orElse(List.of()).stream()
        .map(timeline.operations()::get)
        .filter(call -> call != null)
        .forEach(call -> calls.put(call.called().key(), 0));
    timeline
        .operations()
        .values()
        .forEach(call -> calls.merge(call.called().key(), 1, Integer::sum));
    Set<String> shown = new HashSet<>();
    int sum = 0;
    for (Map.Entry<String, Integer> ofKey : calls.entrySet()) {
      sum += ofKey.getValue();
      if (shown.isEmpty() || sum <= MOST_OPERATIONS) {
        shown.add(ofKey.getKey());
      }
    }
    return shown;
  }

  /** The line by which a client reaches other servers; empty if no script can say it. */
  Optional<String> connection(String client, Event.Reaches reaches) {
    if (names.groups() > 0) { // a script cannot connect such a client again
      names.keep(reaches.client());
      return reaches.areAll() ? Optional.empty() : Optional.of("disconnect " + client);
    }
    String servers = names.servers(reaches.servers());
    return servers.isEmpty()
        ? Optional.empty()
        : Optional.of("connect " + client + " to " + servers);
  }

  /** The lines of a call; none if no script can say it. */
  List<String> call(String client, Event.Called called) {
    String what = called.what();
    if (what.equals(OperationText.RECOVERY)) {
      return List.of("recover " + client);
    }
    return OperationText.asSubmit(what)
        .map(submit -> submit(called.operation(), submit))
        .or(() -> OperationText.groupsOf(what).map(groups -> change(client, groups)))
        .or(() -> OperationText.asLockCall(what).map(lock -> lock(client, lock)))
        .orElseGet(() -> getOrPut(client, called));
  }

  private List<String> submit(int operation, OperationText.Submit submit) {
    return isRefused(operation)
        ? List.of()
        : List.of("try submit S%s x%d".formatted(submit.server(), ++values));
  }

  private List<String> lock(String client, OperationText.LockCall call) {
    String action = call.isAcquire() ? "acquire" : "release";
    return List.of("%s %s %s".formatted(action, client, names.key(call.lock())));
  }

  private List<String> getOrPut(String client, Event.Called called) {
    if (!shownKeys.contains(called.key())) {
      return List.of();
    }
    long version = OperationText.versionIn(called.what());
    if (OperationText.isPut(called.what()) && version >= 0 && version != OperationText.NO_VERSION) {
      return List.of(
          "put %s %s x%d %s".formatted(client, names.key(called.key()), ++values, version));
    }
    return OperationText.isGet(called.what())
        ? List.of("get %s %s".formatted(client, names.key(called.key())))
        : List.of();
  }

  /**
   * The groups that join and leave, in comparison with the last configuration that was asked for.
   */
  private List<String> change(String client, List<Integer> groups) {
    Set<String> next =
        groups.stream()
            .flatMap(group -> names.group(group).stream())
            .collect(Collectors.toCollection(TreeSet::new));
    List<String> lines = new ArrayList<>();
    if (!members.isEmpty()) { // a script begins with the first configuration
      next.stream()
          .filter(group -> !members.contains(group))
          .forEach(group -> lines.add("join %s %s".formatted(client, group)));
      members.stream()
          .filter(group -> !next.contains(group))
          .forEach(group -> lines.add("leave %s %s".formatted(client, group)));
    }
    members = next;
    return lines;
  }
}
