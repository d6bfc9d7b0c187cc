package labkit.solution;

import java.util.Comparator;

/**
 * Something in a solution's classes that is not on the list, or shared; sorted by place.
 *
 * @param file its path below the source root, {@code raft/Raft.java}
 * @param line 0 if unknown
 * @param what the class or member, as one would write it
 */
public record Rejection(String file, int line, Rule rule, String what)
    implements Comparable<Rejection> {

  private static final Comparator<Rejection> BY_PLACE =
      Comparator.comparing(Rejection::file)
          .thenComparingInt(Rejection::line)
          .thenComparing(Rejection::rule)
          .thenComparing(Rejection::what);

  public String sentence() {
    return "%s: %s is refused: %s; %s".formatted(place(), what, rule.reason, rule.instead);
  }

  /** The same if it is not refused. */
  String note() {
    return "%s: %s: %s; %s".formatted(place(), what, rule.reason, rule.instead);
  }

  String place() {
    return line > 0 ? file + ":" + line : file;
  }

  @Override
  public int compareTo(Rejection other) {
    return BY_PLACE.compare(this, other);
  }
}
