package labkit.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.events.Event;
import labkit.timeline.ShardStep;
import labkit.timeline.Timeline;
import labkit.timeline.Timeline.ClientCall;

/** What the clients of a test have done, as lines of a script. */
final class ScriptClients {

  /** More operations are hard to read. */
  private static final int MOST_OPERATIONS = 300;

  private static final Pattern PUT =
      Pattern.compile("Put\\(.*, version ([0-9]+)\\)", Pattern.DOTALL);
  private static final Pattern LOCK = Pattern.compile("(acquire|release)\\(\"(.*)\"\\)");
  private static final Pattern SUBMIT = Pattern.compile("submit\\(.*\\) to S([0-9]+)");
  private static final Pattern CONFIGURATION =
      Pattern.compile("(initConfig|changeConfigTo)\\([0-9]+:(.*)\\)");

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
    Matcher put = PUT.matcher(called.what());
    Matcher lock = LOCK.matcher(called.what());
    Matcher configuration = CONFIGURATION.matcher(called.what());
    Matcher submit = SUBMIT.matcher(called.what());
    if (submit.matches()) {
      return isRefused(called.operation())
          ? List.of()
          : List.of("try submit S%s x%d".formatted(submit.group(1), ++values));
    } else if (configuration.matches()) {
      return change(client, configuration.group(2));
    } else if (called.what().equals(ShardStep.RECOVERY)) {
      return List.of("recover " + client);
    } else if (lock.matches()) {
      return List.of("%s %s %s".formatted(lock.group(1), client, names.key(lock.group(2))));
    } else if (!shownKeys.contains(called.key())) {
      return List.of();
    } else if (put.matches()) {
      String key = names.key(called.key());
      return List.of("put %s %s x%d %s".formatted(client, key, ++values, put.group(1)));
    }
    return called.what().startsWith("Get(")
        ? List.of("get %s %s".formatted(client, names.key(called.key())))
        : List.of();
  }

  /**
   * The groups that join and leave, in comparison with the last configuration that was asked for.
   */
  private List<String> change(String client, String groups) {
    Set<String> next =
        Arrays.stream(groups.strip().split(" +"))
            .filter(group -> !group.isEmpty())
            .flatMap(group -> names.group(Integer.parseInt(group.substring(1))).stream())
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
