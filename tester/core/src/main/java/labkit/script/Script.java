package labkit.script;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import labkit.script.Action.Groups;
import labkit.script.Action.Servers;
import labkit.script.Action.Setting;
import labkit.script.Action.Wait;
import org.apache.commons.lang3.StringUtils;

/**
 * The lines of a script that say something, in their order.
 *
 * @param name by which messages call it
 * @param servers how many there are
 */
public record Script(String name, int servers, List<Line> lines) {

  /** The format that this class reads. A script without a number has format 1. */
  static final int FORMAT = 1;

  private static final int MAX_SERVERS = 9;
  private static final int MAX_GROUPS = 4;
  private static final int MAX_LINES = 2000;
  private static final Duration LONGEST = Duration.ofSeconds(60);

  private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");
  private static final int LONGEST_PROBLEM = 400;
  private static final String FORMAT_WORD = "format";

  public Script {
    lines = List.copyOf(lines);
  }

  /**
   * A line that says something.
   *
   * @param number its place in the file; the first line is 1
   * @param text without comments
   * @param mayFail whether the script goes on if the action cannot be carried out
   * @param timeout how long to wait for a condition; zero if it must hold at once
   */
  public record Line(
      int number, String text, Action action, boolean mayFail, Role role, Duration timeout) {}

  /** What it means when a line does not succeed. */
  public enum Role {
    /** An action: the situation that the script is about was not reached. */
    ACTION,
    /** A condition to wait for: the situation was not reached, as with an action. */
    AWAIT,
    /** A condition that must hold: the solution is wrong. */
    EXPECT
  }

  /** The line that sets something; empty if there is none. */
  public <S extends Setting> Optional<S> setting(Class<S> type) {
    return lines.stream().map(Line::action).filter(type::isInstance).map(type::cast).findFirst();
  }

  /** Reads a script for any lab. */
  public static Script parse(ScriptFile file) throws ScriptException {
    return parse(file, Forms.OF_ALL_LABS);
  }

  /**
   * Reads a script for a lab. The message of an exception begins with the script's name and the
   * line.
   */
  public static Script parse(ScriptFile file, Forms forms) throws ScriptException {
    List<Line> lines = new ArrayList<>();
    int servers = forms.servers();
    int groups = 0;
    Duration waits = Duration.ZERO;
    int number = 0;
    boolean isFirst = true;
    for (String whole : file.text().lines().toList()) {
      number++;
      List<String> words = LineReader.words(whole);
      if (words.isEmpty()) {
        continue;
      }
      try {
        if (words.getFirst().equals(FORMAT_WORD)) {
          checkFormat(words, isFirst);
        } else {
          Line line = new LineReader(forms, servers, groups).read(number, words);
          Action action = line.action();
          checkPlace(action, lines);
          if (action instanceof Servers(int count)) {
            servers = atMost(MAX_SERVERS, count, "servers");
          } else if (action instanceof Groups(int count)) {
            groups = atMost(MAX_GROUPS, count, "groups");
          } else if (action instanceof Wait(Duration time)) {
            waits = checked(waits.plus(time));
          }
          lines.add(line);
        }
        if (lines.size() > MAX_LINES) {
          throw new ScriptException("a script can have at most %d lines".formatted(MAX_LINES));
        }
      } catch (ScriptException e) {
        String problem =
            CONTROL.matcher(String.valueOf(e.getMessage())).replaceAll("?"); // of no text file
        throw new ScriptException(
            "%s:%d: %s"
                .formatted(file.name(), number, StringUtils.abbreviate(problem, LONGEST_PROBLEM)));
      }
      isFirst = false;
    }
    if (lines.isEmpty()) {
      throw new ScriptException(file.name() + " contains no commands");
    }
    return new Script(file.name(), servers, lines);
  }

  private static void checkFormat(List<String> words, boolean isFirst) throws ScriptException {
    if (!isFirst || words.size() != 2 || !words.get(1).matches("[1-9][0-9]{0,5}")) {
      throw new ScriptException("'format' is allowed only on the first line, as in 'format 1'");
    }
    if (Integer.parseInt(words.get(1)) > FORMAT) {
      throw new ScriptException(
          "this script uses format %s, but this kit supports only format %d; upgrade the kit"
              .formatted(words.get(1), FORMAT));
    }
  }

  private static void checkPlace(Action action, Collection<Line> before) throws ScriptException {
    if (action instanceof Setting) {
      if (before.stream().anyMatch(line -> !(line.action instanceof Setting))) {
        throw new ScriptException("this setting must come before the script's first action");
      }
      if (before.stream().anyMatch(line -> line.action.getClass() == action.getClass())) {
        throw new ScriptException("this setting already appears on an earlier line");
      }
    }
  }

  private static int atMost(int most, int count, String of) throws ScriptException {
    if (count > most) {
      throw new ScriptException("a script can have at most %d %s".formatted(most, of));
    }
    return count;
  }

  private static Duration checked(Duration waits) throws ScriptException {
    if (waits.compareTo(LONGEST) > 0) {
      throw new ScriptException(
          "a script can wait for at most %d s in total".formatted(LONGEST.toSeconds()));
    }
    return waits;
  }
}
