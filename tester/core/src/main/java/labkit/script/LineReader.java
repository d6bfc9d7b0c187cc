package labkit.script;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.script.Action.ExpectAgreement;
import labkit.script.Action.ExpectRecovery;
import labkit.script.Action.ExpectRecoveryWithout;
import labkit.script.Script.Line;
import labkit.script.Script.Role;
import org.apache.commons.lang3.StringUtils;

/**
 * Parses one script line, including the modifiers {@code try}, {@code await} and {@code within}.
 *
 * @param servers the number of servers in group 0, which is the only group except in sharded labs
 * @param groups the number of shard groups, which are numbered from 1
 */
record LineReader(Grammar grammar, int servers, int groups) {

  static final String AWAIT = "await";

  private static final String TRY = "try";
  private static final String EXPECT = "expect";
  private static final String WITHIN = "within";

  private static final Duration AWAIT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration MAX_TIMEOUT = Duration.ofSeconds(60);

  /** Text pasted from a web page or a word processor has many kinds of space. */
  private static final Pattern SPACES = Pattern.compile("[\\s\\p{Z}\\x85]+");

  /**
   * Pasted text also has invisible characters. Zero-width joiners are kept inside words, because
   * some languages need them.
   */
  private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cf}&&[^\\x{200C}\\x{200D}]]");

  private static final Pattern JOINERS_AT_WORD_ENDS =
      Pattern.compile("^[\\x{200C}\\x{200D}]++|(?<![\\x{200C}\\x{200D}])[\\x{200C}\\x{200D}]++$");

  /** The words of a line without its comment. */
  static List<String> words(String line) {
    // The patterns are slow, and an exploration reads tens of thousands of lines.
    Stream<String> words =
        StringUtils.isAsciiPrintable(line)
            ? Arrays.stream(line.split(" "))
            : Arrays.stream(SPACES.split(INVISIBLE.matcher(line).replaceAll("")))
                .map(word -> JOINERS_AT_WORD_ENDS.matcher(word).replaceAll(""));
    return words.filter(word -> !word.isEmpty()).takeWhile(word -> !word.startsWith("#")).toList();
  }

  Line read(int lineNumber, List<String> allWords) throws ScriptException {
    String text = String.join(" ", allWords);
    List<String> words = new ArrayList<>(allWords);
    boolean mayFail = words.getFirst().equals(TRY);
    if (mayFail) {
      words.removeFirst();
      if (words.isEmpty() || words.getFirst().equals(EXPECT)) {
        throw new ScriptException("'try' must be followed by an action, as in 'try submit S0 x'");
      }
    }
    Role role =
        switch (words.getFirst()) {
          case EXPECT -> Role.EXPECT;
          case AWAIT -> Role.AWAIT;
          default -> Role.ACTION;
        };
    Duration timeout = role == Role.AWAIT ? AWAIT_TIMEOUT : Duration.ZERO;
    if (role != Role.ACTION && words.size() > 2 && words.get(words.size() - 2).equals(WITHIN)) {
      timeout = timeout(words.removeLast());
      words.removeLast();
    }
    // Every expect form also works with await as its verb.
    Grammar forms = role == Role.AWAIT ? grammar.linesWithVerbRenamed(EXPECT, AWAIT) : grammar;
    Action action = forms.parse(words, servers, groups);
    boolean hasOwnLimit =
        action instanceof ExpectAgreement
            || action instanceof ExpectRecovery
            || action instanceof ExpectRecoveryWithout;
    if (hasOwnLimit && !timeout.isZero()) {
      throw new ScriptException(
          "%s has its own time limit, so write just 'expect %s'"
              .formatted(words.get(1), String.join(" ", words.subList(1, words.size()))));
    }
    return new Line(lineNumber, text, action, mayFail, role, timeout);
  }

  private Duration timeout(String word) throws ScriptException {
    Duration timeout = new ArgumentReader(List.of(word), servers, groups).seconds();
    if (timeout.compareTo(MAX_TIMEOUT) > 0) {
      throw new ScriptException("'within' allows at most %d s".formatted(MAX_TIMEOUT.toSeconds()));
    }
    return timeout;
  }
}
