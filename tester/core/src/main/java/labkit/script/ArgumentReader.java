package labkit.script;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.script.Action.Party;

/** Reads and validates the arguments of a script line, from left to right. */
final class ArgumentReader {

  private static final Pattern SERVER = Pattern.compile("S([0-9]{1,4})");
  private static final Pattern CLIENT = Pattern.compile("C([0-9])");
  private static final Pattern GROUP = Pattern.compile("G([1-9])");
  private static final Pattern COUNT = Pattern.compile("[0-9]{1,6}");
  private static final Pattern VERSION = Pattern.compile("[0-9]{1,18}");
  private static final Pattern SECONDS = Pattern.compile("[0-9]{1,6}(\\.[0-9]{1,9})?");

  /** Server 1 of group 2 is S201; see {@link labkit.events.ServerId}. */
  private static final int IDS_PER_GROUP = 100;

  private static final int SERVERS_PER_GROUP = 3;
  private static final Duration MAX_LATENCY = Duration.ofMillis(20);
  private static final String SIDE_SEPARATOR = "|";
  private static final BigDecimal NANOS_PER_SECOND = BigDecimal.valueOf(1_000_000_000);

  private final Iterator<String> words;
  private final int servers;
  private final int groups;

  /**
   * @param servers the number of servers in group 0, which is the only group except in sharded labs
   * @param groups the number of shard groups, which are numbered from 1
   */
  ArgumentReader(List<String> words, int servers, int groups) {
    this.words = words.iterator();
    this.servers = servers;
    this.groups = groups;
  }

  String word() {
    return words.next();
  }

  int count() throws ScriptException {
    String word = word();
    if (!COUNT.matcher(word).matches() || Integer.parseInt(word) == 0) {
      throw new ScriptException("'%s' is not a positive integer".formatted(word));
    }
    return Integer.parseInt(word);
  }

  long version() throws ScriptException {
    String word = word();
    if (!VERSION.matcher(word).matches()) {
      throw new ScriptException("'%s' is not a valid version number".formatted(word));
    }
    return Long.parseLong(word);
  }

  int client() throws ScriptException {
    String word = word();
    Matcher client = CLIENT.matcher(word);
    if (!client.matches()) {
      throw new ScriptException("'%s' is not a client; use C0 to C9".formatted(word));
    }
    return Integer.parseInt(client.group(1));
  }

  Duration seconds() throws ScriptException {
    String word = word();
    if (!SECONDS.matcher(word).matches()) {
      throw new ScriptException(
          "expected a number of seconds, such as 0.3, but got '%s'".formatted(word));
    }
    return Duration.ofNanos(new BigDecimal(word).multiply(NANOS_PER_SECOND).longValue());
  }

  /** Reads a message latency. It is capped because a higher one would trigger election timeouts. */
  Duration latency() throws ScriptException {
    Duration time = seconds();
    if (time.isZero() || time.compareTo(MAX_LATENCY) > 0) {
      throw new ScriptException(
          "latency must be greater than 0 and at most %s s"
              .formatted(MAX_LATENCY.toMillis() / 1000.0));
    }
    return time;
  }

  int server() throws ScriptException {
    return server(word());
  }

  private int server(String word) throws ScriptException {
    Matcher server = SERVER.matcher(word);
    if (!server.matches() || !isServer(Integer.parseInt(server.group(1)))) {
      throw new ScriptException(
          "'%s' is not a server; %s"
              .formatted(
                  word,
                  groups > 0
                      ? "use S100 to S102 for group 1, S200 to S202 for group 2, and so on"
                      : servers == 1 ? "the only server is S0" : "use S0 to S" + (servers - 1)));
    }
    return Integer.parseInt(server.group(1));
  }

  private boolean isServer(int number) {
    int group = number / IDS_PER_GROUP;
    return group == 0
        ? number < servers
        : group <= groups && number % IDS_PER_GROUP < SERVERS_PER_GROUP;
  }

  int group() throws ScriptException {
    String word = word();
    Matcher group = GROUP.matcher(word);
    if (!group.matches() || Integer.parseInt(group.group(1)) > groups) {
      throw new ScriptException(
          "'%s' is not a group; %s"
              .formatted(
                  word,
                  groups == 0
                      ? "create groups first, with a line such as 'groups 2'"
                      : "use G1 to G" + groups));
    }
    return Integer.parseInt(group.group(1));
  }

  List<Integer> servers() throws ScriptException {
    List<Integer> all = new ArrayList<>();
    while (words.hasNext()) {
      all.add(server());
    }
    requireDistinct(all);
    return all;
  }

  /** Reads a partition, which must list every server of one group. */
  List<List<Integer>> sides() throws ScriptException {
    List<List<Integer>> sides = new ArrayList<>(List.of(new ArrayList<>()));
    while (words.hasNext()) {
      String word = word();
      if (word.equals(SIDE_SEPARATOR)) {
        sides.add(new ArrayList<>());
      } else {
        sides.getLast().add(server(word));
      }
    }
    List<Integer> named = sides.stream().flatMap(List::stream).toList();
    requireDistinct(named);
    int first = named.isEmpty() ? 0 : named.getFirst() / IDS_PER_GROUP * IDS_PER_GROUP;
    int end = first + (first == 0 ? servers : SERVERS_PER_GROUP);
    for (int server = first; server < end; server++) {
      if (!named.contains(server)) {
        throw new ScriptException(
            "S%d is missing from the partition; list every server".formatted(server));
      }
    }
    if (named.size() > end - first) {
      throw new ScriptException("a partition must list servers from a single group");
    }
    if (sides.size() < 2 || sides.stream().anyMatch(List::isEmpty)) {
      throw new ScriptException("a partition needs at least two sides, separated by |");
    }
    return sides;
  }

  private static void requireDistinct(List<Integer> ids) throws ScriptException {
    for (int i = 0; i < ids.size(); i++) {
      if (ids.subList(0, i).contains(ids.get(i))) {
        throw new ScriptException("S%d is listed twice".formatted(ids.get(i)));
      }
    }
  }

  /** Reads a server or a client. */
  Party sender() throws ScriptException {
    String word = word();
    Matcher client = CLIENT.matcher(word);
    return client.matches()
        ? new Party(true, Integer.parseInt(client.group(1)))
        : new Party(false, server(word));
  }
}
