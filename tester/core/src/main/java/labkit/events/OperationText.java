package labkit.events;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes and reads the texts of {@link Event.Called} and {@link Event.Returned} for the operations
 * of the course's labs. Events have text because a lab of one's own has other operations. Rules and
 * scripts recognize an operation only through this class, so a new wording changes no other file.
 */
public final class OperationText {

  /** The call by which a controller completes what another one has begun. */
  public static final String RECOVERY = "initController()";

  /** The answer of {@link #acquire}. */
  public static final String HAS_LOCK = "has the lock";

  /** The answer of a {@link #submit} that was refused. */
  public static final String WRONG_LEADER = "wrong leader";

  /** What {@link #versionIn} returns for a text without a version: more than any real one. */
  public static final long NO_VERSION = Long.MAX_VALUE - 1;

  private static final String VERSION = "version ";
  private static final String MAP = "map ";
  private static final String REDUCE = "reduce ";
  private static final String MORE = "...";
  private static final int SHOWN_CHARACTERS = 40;

  private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");
  private static final Pattern SUBMIT = Pattern.compile("submit\\((.*)\\) to S(\\d{1,9})");
  private static final Pattern TO_SERVER = Pattern.compile("(?s).*\\) to S(\\d{1,9})");
  private static final Pattern LOCK = Pattern.compile("(?s)(acquire|release)\\(\"(.*)\"\\)");
  private static final Pattern GROUP = Pattern.compile("G(-?\\d{1,9})\\b");
  private static final Pattern CONFIGURATION =
      Pattern.compile("(?:initConfig|changeConfigTo)\\(\\d+:(.*)\\)");

  private OperationText() {}

  /** A user's text on one line; of a long one the beginning. */
  public static String cut(String text) {
    String shown =
        text.length() <= SHOWN_CHARACTERS
            ? text
            : text.substring(0, SHOWN_CHARACTERS - MORE.length()) + MORE;
    return CONTROL.matcher(shown).replaceAll("?");
  }

  /** A key or value, {@link #cut} and in quotes. */
  public static String quoted(String text) {
    return '"' + cut(text) + '"';
  }

  // ---- Keys and values

  public static String get(String key) {
    return "Get(" + quoted(key) + ")";
  }

  public static String put(String key, String value, long version) {
    return "Put(" + quoted(key) + ", " + value(value, version) + ")";
  }

  /** The answer of a Get. */
  public static String value(String value, long version) {
    return quoted(value) + ", " + VERSION + version;
  }

  /** The Put that leads a Get of this key to return this answer; empty if it has no version. */
  public static Optional<String> putThatCreates(String key, String answer) {
    int end = answer.lastIndexOf(", " + VERSION);
    return end < 0
        ? Optional.empty()
        : Optional.of(
            "Put(%s, %s, %s%d)"
                .formatted(quoted(key), answer.substring(0, end), VERSION, versionIn(answer) - 1));
  }

  /** Whether two Puts write the same value to the same key, whatever their versions. */
  public static boolean isSameWrite(String put, String other) {
    return withoutVersion(put).equals(withoutVersion(other));
  }

  private static String withoutVersion(String put) {
    return put.substring(0, put.lastIndexOf(','));
  }

  public static boolean isGet(String call) {
    return call.startsWith("Get(");
  }

  public static boolean isPut(String call) {
    return call.startsWith("Put(");
  }

  /** The version of a Put or of a value, or {@link #NO_VERSION}. */
  public static long versionIn(String text) {
    int at = text.lastIndexOf(VERSION);
    String number = at < 0 ? "" : text.substring(at + VERSION.length()).replace(")", "");
    try {
      return Long.parseLong(number);
    } catch (NumberFormatException _) {
      return NO_VERSION;
    }
  }

  // ---- MapReduce

  /** The input file of a call to the application's map; empty for other calls. */
  public static Optional<String> asMap(String call) {
    return call.startsWith(MAP) ? Optional.of(call.substring(MAP.length())) : Optional.empty();
  }

  public static boolean isReduce(String call) {
    return call.startsWith(REDUCE);
  }

  // ---- Locks

  public record LockCall(boolean isAcquire, String lock) {}

  public static String acquire(String lock) {
    return "acquire(\"" + lock + "\")";
  }

  public static String release(String lock) {
    return "release(\"" + lock + "\")";
  }

  public static Optional<LockCall> asLockCall(String call) {
    return match(LOCK, call).map(it -> new LockCall(it.group(1).equals("acquire"), it.group(2)));
  }

  // ---- Replicated state machines

  public record Submit(String request, int server) {}

  public static String submit(String request, int server) {
    return "submit(" + request + ") to S" + server;
  }

  public static Optional<Submit> asSubmit(String call) {
    return match(SUBMIT, call).map(it -> new Submit(it.group(1), Integer.parseInt(it.group(2))));
  }

  /** The one server that a call goes to: a submit, or a call of another lab that ends like one. */
  public static Optional<Integer> serverOf(String call) {
    return match(TO_SERVER, call).map(it -> Integer.valueOf(it.group(1)));
  }

  // ---- Configurations of shards

  public static String initConfig(int num, Collection<Integer> groups) {
    return "initConfig(" + configuration(num, groups) + ")";
  }

  public static String changeConfigTo(int num, Collection<Integer> groups) {
    return "changeConfigTo(" + configuration(num, groups) + ")";
  }

  public static boolean isInitConfig(String call) {
    return call.startsWith("initConfig(");
  }

  /** The groups that one of these two calls asks for; empty for other calls. */
  public static Optional<List<Integer>> groupsOf(String call) {
    return match(CONFIGURATION, call)
        .map(it ->
            GROUP.matcher(it.group(1)).results().map(g -> Integer.valueOf(g.group(1))).toList());
  }

  /** Its number and its groups, such as {@code 4: G1 G3}. */
  private static String configuration(int num, Collection<Integer> groups) {
    return groups.stream()
        .sorted()
        .map(group -> " G" + group)
        .collect(Collectors.joining("", num + ":", ""));
  }

  private static Optional<MatchResult> match(Pattern pattern, String text) {
    Matcher matcher = pattern.matcher(text);
    return matcher.matches() ? Optional.of(matcher) : Optional.empty();
  }
}
