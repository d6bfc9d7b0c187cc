package labkit.runner.execution;

import java.util.ArrayList;
import java.util.List;
import labkit.checker.CheckResult;
import labkit.cluster.CheckFailedError.Cause;
import labkit.events.Violation;
import org.apache.commons.lang3.StringUtils;

/**
 * Why a test failed, or why a run ended.
 *
 * @param reason in one line, without the prefix of its kind
 * @param place file and line in the user's code; empty if there is none
 * @param lines all that is printed of it, not more than fit on a screen
 * @param firstWrong the first violation of a rule, in a few words; empty if none is known
 * @param cause which limit on time the test exceeded, if any
 */
public record Failure(
    Kind kind, String reason, String place, List<String> lines, String firstWrong, Cause cause) {

  /** What has failed; decides the prefix of the reason. */
  public enum Kind {
    /** A check of the kit, which ends the test. */
    FATAL("Fatal: "),
    /** A deadlock, or nothing else has moved for long. */
    STANDSTILL("Fatal: "),
    ASSERTION(""),
    /** An exception, or whatever else ends a thread or the process: Go's word for it. */
    PANIC("panic: "),
    RACE(""),
    /** A user or another program has stopped the run. */
    STOPPED("");

    final String prefix;

    Kind(String prefix) {
      this.prefix = prefix;
    }
  }

  private static final int LONGEST_SUMMARY = 160;
  private static final String INDENT = "    ";

  public Failure {
    lines = List.copyOf(lines);
  }

  Failure(Kind kind, String reason, String place, List<String> lines) {
    this(kind, reason, place, lines, "", Cause.OTHER);
  }

  public static Failure of(Kind kind, String reason) {
    return new Failure(kind, reason, "", List.of(kind.prefix + reason));
  }

  public Failure with(List<String> others) {
    return new Failure(kind, reason, place, others, firstWrong, cause);
  }

  /**
   * The same with the best explanation below the reason, and the first difference between a server
   * before and after a restart.
   *
   * @param violations that explain it, the best one first; see {@link
   *     labkit.events.EventLog#explanation}
   */
  public Failure because(List<Violation> violations) {
    if (violations.isEmpty()) {
      return this;
    }
    Violation first = violations.getFirst();
    List<String> more = new ArrayList<>(lines);
    if (first.isOfAnswers()) {
      more.removeIf(line -> line.strip().startsWith(CheckResult.COMMON_CAUSE_PREFIX));
    }
    List<String> found = new ArrayList<>(List.of(INDENT + first.line()));
    violations.stream()
        .skip(1)
        .filter(Violation::isOfRestart)
        .limit(1)
        .forEach(difference -> found.add(INDENT + "also: " + difference.text()));
    more.addAll(Math.min(1, more.size()), found);
    return new Failure(kind, reason, place, more, first.title(), cause);
  }

  /** In one line, with the place where that says more than the reason. */
  public String summary() {
    return switch (kind) {
      case FATAL, RACE, STANDSTILL, STOPPED -> shortened(kind.prefix + reason);
      case ASSERTION -> shortened(place.isEmpty() ? reason : place + ": " + reason);
      case PANIC -> shortened(kind.prefix + reason) + (place.isEmpty() ? "" : " (" + place + ")");
    };
  }

  private static String shortened(String text) {
    return StringUtils.abbreviate(text, LONGEST_SUMMARY);
  }

  /** Its lines in the report on many seeds: the first violation if one is known, and a summary. */
  public List<String> headlines() {
    return firstWrong.isEmpty() ? List.of(summary()) : List.of(firstWrong, summary());
  }

  /**
   * The same text for similar failures: the first violation or the summary, without the numbers,
   * which differ from seed to seed. The line numbers of a race are kept.
   */
  public String likeness() {
    return kind == Kind.RACE ? summary() : likeness(headlines().getFirst());
  }

  /** A line without its numbers and without what is in quotes: the same for similar lines. */
  public static String likeness(String line) {
    return line.replaceAll("[0-9]+", "#").replaceAll("\".*\"", "\"...\"");
  }

  /** The lines, the first of which begins with the seed. */
  public List<String> linesWithSeed(long seed) {
    List<String> all = new ArrayList<>(lines);
    all.set(0, lines.getFirst().replaceFirst("^\\s*", "$0seed " + seed + ": "));
    return all;
  }
}
