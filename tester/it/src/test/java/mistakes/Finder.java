package mistakes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import labkit.Lab;
import labkit.events.Headlines;
import labkit.events.ViolationKind;
import labkit.runner.workers.WorkerSetup.Races;

/**
 * The test that finds a mistake, and what is said then.
 *
 * @param seed the first one that is known to find it
 * @param lines the first lines of its failures that were judged
 */
record Finder(Sign sign, Lab lab, String test, int seed, List<Judged> lines) {

  /** No test is known. */
  static final Finder NONE =
      new Finder(Sign.FAILURE, new Lab("", "", "", Set.of(), Set.of(), ""), "", 0, List.of());

  /** How a mistake shows. */
  enum Sign {
    /** The test fails. */
    FAILURE,
    /** The test passes, and warns. */
    WARNING,
    /** The test fails if data races are looked for. */
    RACE
  }

  /**
   * What the first line of a failure tells a student. If in doubt, it is the later one. The
   * judgements are model-labelled.
   */
  enum Verdict {
    /**
     * The rule that is broken, or the thread and the line of code that do it: a student who knows
     * the paper and reads nothing else opens the right method.
     */
    NAMES,
    /** It is true, and says what came of it: one has to ask once more why. */
    NEAR,
    /** It is true, and whoever follows it looks at the wrong place. */
    MISLEADS
  }

  /** The verdict on the first lines that {@code says} accepts. */
  record Judged(Verdict verdict, Predicate<String> says) {

    private static final Pattern KINDS = Pattern.compile("[A-Z_]+( [A-Z_]+)*");

    /**
     * Parses a verdict's value from the catalog. Constants of {@link ViolationKind}, separated by
     * spaces, accept those violations however they are worded. Anything else is a regular
     * expression, for lines that no monitor reports.
     *
     * @throws IllegalArgumentException if a constant does not exist
     */
    static Judged parse(Verdict verdict, String value) {
      if (!KINDS.matcher(value).matches()) {
        return new Judged(verdict, Pattern.compile(value).asPredicate());
      }
      Set<ViolationKind> kinds = Headlines.kindsNamed(value);
      return new Judged(
          verdict, line -> Headlines.kindIn(line).filter(kinds::contains).isPresent());
    }
  }

  Finder {
    lines = List.copyOf(lines);
  }

  Finder with(Judged line) {
    List<Judged> all = new ArrayList<>(lines);
    all.add(line);
    return new Finder(sign, lab, test, seed, all);
  }

  /** What a line tells a student; empty if it was not judged. */
  Optional<Verdict> verdict(String line) {
    return lines.stream().filter(judged -> judged.says.test(line)).map(Judged::verdict).findFirst();
  }

  /** Whether a test fails for it, also if nobody looks for data races. */
  boolean isFailure() {
    return sign == Sign.FAILURE && !test.isEmpty();
  }

  Races races() {
    return sign == Sign.RACE ? Races.LOOKED_FOR : Races.IGNORED;
  }
}
