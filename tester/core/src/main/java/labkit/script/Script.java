package labkit.script;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.script.Action.Groups;
import labkit.script.Action.Servers;
import labkit.script.Action.Setting;
import labkit.script.Action.Wait;
import org.apache.commons.lang3.StringUtils;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A parsed scenario script, without its comments and blank lines.
 *
 * @param name the script's name in error messages
 * @param servers how many servers to start, not counting those in shard groups
 */
@API(status = MAINTAINED)
public record Script(String name, int servers, List<Line> lines) {

  /** The newest supported format. A script without a {@code format} line has format 1. */
  static final int FORMAT = 1;

  private static final int MAX_SERVERS = 9;
  private static final int MAX_GROUPS = 4;
  private static final int MAX_LINES = 2000;
  private static final Duration MAX_TOTAL_WAIT = Duration.ofSeconds(60);

  private static final int MAX_ERROR_LENGTH = 400;
  private static final String FORMAT_WORD = "format";

  private record Parsed(ScriptFile file, Script script) {}

  /**
   * The runner and the test both parse a run's script, and an exploration has thousands of runs.
   */
  private static volatile @Nullable Parsed latest;

  public Script {
    lines = List.copyOf(lines);
  }

  /**
   * One parsed line.
   *
   * @param number the line number, from 1
   * @param text the line without its comment
   * @param mayFail whether the script continues if the line fails
   * @param timeout how long to wait for a condition; zero if it must hold at once
   */
  public record Line(
      int number, String text, Action action, boolean mayFail, Role role, Duration timeout) {}

  /** Determines what it means when a line fails. */
  public enum Role {
    /** If an action fails, the script could not set up its scenario. */
    ACTION,
    /** If an awaited condition never holds, the script could not set up its scenario. */
    AWAIT,
    /** If an expectation fails, the solution is wrong. */
    EXPECT
  }

  /** The script's setting (a line before its first action) of this type, if it has one. */
  public <S extends Setting> Optional<S> setting(Class<S> type) {
    return lines.stream().map(Line::action).filter(type::isInstance).map(type::cast).findFirst();
  }

  /** Whether any line has an action of this type. */
  public boolean has(Class<? extends Action> type) {
    return lines.stream().map(Line::action).anyMatch(type::isInstance);
  }

  public static Script parse(ScriptFile file) throws ScriptException {
    Parsed known = latest;
    if (known == null || !known.file.equals(file)) {
      known = new Parsed(file, parse(file, Grammar.ALL_LABS));
      latest = known;
    }
    return known.script;
  }

  /** The grammar says which actions the lab allows. Errors name the script and the line. */
  public static Script parse(ScriptFile file, Grammar grammar) throws ScriptException {
    List<Line> lines = new ArrayList<>();
    int servers = grammar.defaultServers();
    int groups = 0;
    Duration totalWait = Duration.ZERO;
    int number = 0;
    boolean isFirstLine = true;
    for (String rawLine : file.text().lines().toList()) {
      number++;
      List<String> words = LineReader.words(rawLine);
      if (words.isEmpty()) {
        continue;
      }
      try {
        if (words.getFirst().equals(FORMAT_WORD)) {
          checkFormat(words, isFirstLine);
        } else {
          Line line = new LineReader(grammar, servers, groups).read(number, words);
          Action action = line.action();
          checkSettingPlacement(action, lines);
          if (action instanceof Servers(int count)) {
            servers = requireAtMost(MAX_SERVERS, count, "servers");
          } else if (action instanceof Groups(int count)) {
            groups = requireAtMost(MAX_GROUPS, count, "groups");
          } else if (action instanceof Wait(Duration time)) {
            totalWait = totalWait.plus(time);
            checkTotalWait(totalWait);
          }
          lines.add(line);
        }
        if (lines.size() > MAX_LINES) {
          throw new ScriptException("a script can have at most %d lines".formatted(MAX_LINES));
        }
      } catch (ScriptException e) {
        // The message quotes the file, which may be binary.
        String problem = String.valueOf(e.getMessage()).replaceAll("\\p{Cc}", "?");
        throw new ScriptException(
            "%s:%d: %s"
                .formatted(file.name(), number, StringUtils.abbreviate(problem, MAX_ERROR_LENGTH)));
      }
      isFirstLine = false;
    }
    if (lines.isEmpty()) {
      throw new ScriptException(file.name() + " contains no commands");
    }
    return new Script(file.name(), servers, lines);
  }

  private static void checkFormat(List<String> words, boolean isFirstLine) throws ScriptException {
    if (!isFirstLine || words.size() != 2 || !words.get(1).matches("[1-9][0-9]{0,5}")) {
      throw new ScriptException("'format' is allowed only on the first line, as in 'format 1'");
    }
    if (Integer.parseInt(words.get(1)) > FORMAT) {
      throw new ScriptException(
          "this script uses format %s, but this kit supports only format %d; upgrade the kit"
              .formatted(words.get(1), FORMAT));
    }
  }

  private static void checkSettingPlacement(Action action, List<Line> before)
      throws ScriptException {
    if (action instanceof Setting) {
      if (before.stream().anyMatch(line -> !(line.action instanceof Setting))) {
        throw new ScriptException("this setting must come before the script's first action");
      }
      if (before.stream().anyMatch(line -> line.action.getClass() == action.getClass())) {
        throw new ScriptException("this setting already appears on an earlier line");
      }
    }
  }

  private static int requireAtMost(int limit, int count, String noun) throws ScriptException {
    if (count > limit) {
      throw new ScriptException("a script can have at most %d %s".formatted(limit, noun));
    }
    return count;
  }

  private static void checkTotalWait(Duration totalWait) throws ScriptException {
    if (totalWait.compareTo(MAX_TOTAL_WAIT) > 0) {
      throw new ScriptException(
          "a script can wait for at most %d s in total".formatted(MAX_TOTAL_WAIT.toSeconds()));
    }
  }
}
