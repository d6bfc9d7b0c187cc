package labkit;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a test's name says about it. No other code interprets these names.
 *
 * <p>The naming convention is part of the contract with custom labs. An annotation would not work,
 * because callers ask before the tests are compiled.
 *
 * @param text the test method's name, such as {@code TestContractKill3A}
 * @param part the suffix that names a part of a lab, such as {@code 3A}; empty if there is none
 */
public record TestName(String text, Kind kind, String part) {

  private static final Pattern PART = Pattern.compile("\\d[A-Z]$");

  /** The kinds of test, each with the pattern that its names match. */
  public enum Kind {
    /** Runs the scenarios of one table of choices, for {@code make explore}. */
    EXPLORATION("TestExplore", "[A-Z][a-z]+\\d[A-Z]"),
    /** Plays a script. The prefix alone is the test that plays a user's script. */
    SCRIPT("TestScript", ".*"),
    CONTRACT("TestContract", ".*"),
    TORTURE("TestTorture", ".*"),
    /** A torture test that may not skip itself, as in Lab 6. */
    RANDOM("TestRandom", ".*"),
    /** Any other test, such as the course's own. */
    ORDINARY("", "(?s).*");

    private final String prefix;
    private final Pattern names;

    Kind(String prefix, String rest) {
      this.prefix = prefix;
      names = Pattern.compile(prefix + rest);
    }

    public String prefix() {
      return prefix;
    }
  }

  public static TestName of(String text) {
    Kind kind =
        Stream.of(Kind.values())
            .filter(it -> it.names.matcher(text).matches())
            .findFirst()
            .orElseThrow();
    Matcher part = PART.matcher(text);
    return new TestName(text, kind, part.find() ? part.group() : "");
  }

  public boolean isExploration() {
    return kind == Kind.EXPLORATION;
  }

  public boolean isScript() {
    return kind == Kind.SCRIPT;
  }

  /** Whether the test draws its faults from the seed, to hunt for rare bugs. */
  public boolean isTorture() {
    return kind == Kind.TORTURE || kind == Kind.RANDOM;
  }

  /** Whether the test sets up a situation that a correct solution may never reach, and may skip. */
  public boolean isScenario() {
    return kind != Kind.ORDINARY && kind != Kind.RANDOM;
  }

  /** Whether the test may need a Raft that persists its state. */
  public boolean requiresPersistence() {
    return requiresPersistence(part);
  }

  /** Students add persistence in Part 3C. */
  public static boolean requiresPersistence(String part) {
    return !part.equals("3A") && !part.equals("3B");
  }

  /** The test's part, if its name ends in one of this lab, whose number may have several digits. */
  public Optional<String> partOfLab(String number) {
    return Optional.of(part)
        .filter(_ -> !part.isEmpty() && number.matches("\\d+"))
        .map(_ -> number + part.charAt(1))
        .filter(text::endsWith);
  }

  @Override
  public String toString() {
    return text;
  }
}
