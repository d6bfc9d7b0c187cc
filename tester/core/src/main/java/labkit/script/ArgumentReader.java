package labkit.script;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;
import labkit.script.Action.Party;

/** Reads and validates the arguments of a script line, from left to right. */
final class ArgumentReader {

  private static final Pattern SERVER = Pattern.compile("S[0-9]{1,4}");
  private static final Pattern CLIENT = Pattern.compile("C[0-9]");
  private static final Pattern GROUP = Pattern.compile("G[1-9]");
  private static final Pattern POSITIVE = Pattern.compile("(?!0+$)[0-9]{1,6}");
  private static final Pattern SIZE_LIMIT = Pattern.compile("-1|" + POSITIVE);
  private static final Pattern VERSION = Pattern.compile("[0-9]{1,18}");
  private static final Pattern SECONDS = Pattern.compile("[0-9]{1,6}(\\.[0-9]{1,9})?");

  /** Server 1 of group 2 is S201; see {@link labkit.events.ServerId}. */
  static final int IDS_PER_GROUP = 100;

  static final int SHARD_GROUP_SIZE = 3;
  private static final Duration MAX_LATENCY = Duration.ofMillis(20);
  private static final int MAX_PADDED_LENGTH = 100_000;
  private static final String SIDE_SEPARATOR = "|";

  private final Iterator<String> words;
  private final int serversInGroup0; // the only group, except in sharded labs
  private final int shardGroups; // numbered from 1

  ArgumentReader(List<String> words, int serversInGroup0, int shardGroups) {
    this.words = words.iterator();
    this.serversInGroup0 = serversInGroup0;
    this.shardGroups = shardGroups;
  }

  String word() {
    return words.next();
  }

  /** Reads a word that matches the pattern. The error format has a {@code %s} for the word. */
  private String word(Pattern pattern, String errorFormat) throws ScriptException {
    String word = word();
    if (!pattern.matcher(word).matches()) {
      throw new ScriptException(errorFormat.formatted(word));
    }
    return word;
  }

  int positiveInt() throws ScriptException {
    return Integer.parseInt(word(POSITIVE, "'%s' is not a positive integer"));
  }

  /** Reads a {@code maxRaftState}, which is -1 for none. */
  int sizeLimit() throws ScriptException {
    return Integer.parseInt(word(SIZE_LIMIT, "'%s' is neither a number of bytes nor -1"));
  }

  /** Reads a length, and extends the text to it. */
  String padded(String text) throws ScriptException {
    int length = positiveInt();
    if (length > MAX_PADDED_LENGTH) {
      throw new ScriptException("'padded to' allows at most %d bytes".formatted(MAX_PADDED_LENGTH));
    }
    return text + ".".repeat(Math.max(0, length - text.length()));
  }

  long version() throws ScriptException {
    return Long.parseLong(word(VERSION, "'%s' is not a valid version number"));
  }

  int client() throws ScriptException {
    return numberIn(word(CLIENT, "'%s' is not a client; use C0 to C9"));
  }

  private static int numberIn(String name) {
    return Integer.parseInt(name.substring(1));
  }

  Duration seconds() throws ScriptException {
    String word = word(SECONDS, "expected a number of seconds, such as 0.3, but got '%s'");
    return Duration.ofNanos(new BigDecimal(word).movePointRight(9).longValue());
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
    if (SERVER.matcher(word).matches() && isServer(numberIn(word))) {
      return numberIn(word);
    }
    String hint =
        shardGroups > 0
            ? "use S100 to S102 for group 1, S200 to S202 for group 2, and so on"
            : serversInGroup0 == 1
                ? "the only server is S0"
                : "use S0 to S" + (serversInGroup0 - 1);
    throw new ScriptException("'%s' is not a server; %s".formatted(word, hint));
  }

  private boolean isServer(int number) {
    int group = number / IDS_PER_GROUP;
    return group == 0
        ? number < serversInGroup0
        : group <= shardGroups && number % IDS_PER_GROUP < SHARD_GROUP_SIZE;
  }

  int group() throws ScriptException {
    String word = word();
    if (GROUP.matcher(word).matches() && numberIn(word) <= shardGroups) {
      return numberIn(word);
    }
    String hint =
        shardGroups == 0
            ? "create groups first, with a line such as 'groups 2'"
            : "use G1 to G" + shardGroups;
    throw new ScriptException("'%s' is not a group; %s".formatted(word, hint));
  }

  List<Integer> servers() throws ScriptException {
    List<Integer> all = new ArrayList<>();
    while (words.hasNext()) {
      all.add(server());
    }
    requireDistinct(all);
    return all;
  }

  /** Reads a partition, such as {@code S0 | S1 S2}, which must list every server of one group. */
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
    int groupStart = named.isEmpty() ? 0 : named.getFirst() / IDS_PER_GROUP * IDS_PER_GROUP;
    int groupEnd = groupStart + (groupStart == 0 ? serversInGroup0 : SHARD_GROUP_SIZE);
    for (int server = groupStart; server < groupEnd; server++) {
      if (!named.contains(server)) {
        throw new ScriptException(
            "S%d is missing from the partition; list every server".formatted(server));
      }
    }
    if (named.size() > groupEnd - groupStart) {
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

  Party sender() throws ScriptException {
    String word = word();
    return CLIENT.matcher(word).matches()
        ? new Party(/* isClient= */ true, numberIn(word))
        : new Party(/* isClient= */ false, server(word));
  }
}
