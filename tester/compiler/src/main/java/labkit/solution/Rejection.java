package labkit.solution;

import java.util.Comparator;

/**
 * Something in a solution's classes that is not on the list, or shared; sorted by place.
 *
 * @param file its path below the source root, {@code raft/Raft.java}
 * @param line 0 if unknown
 * @param kind the kind of construct that {@code what} names
 * @param what the class or member, as one would write it; empty for a lock
 */
public record Rejection(String file, int line, Rule rule, Kind kind, String what)
    implements Comparable<Rejection> {

  /** The construct that was found. */
  public enum Kind {
    /** A use or declaration of a class or member. */
    NAME,
    SHARED_LOCK,
    STATIC_FIELD,
    STATIC_SYNCHRONIZED_METHOD
  }

  private static final Comparator<Rejection> BY_PLACE =
      Comparator.comparing(Rejection::file)
          .thenComparingInt(Rejection::line)
          .thenComparing(Rejection::rule)
          .thenComparing(Rejection::kind)
          .thenComparing(Rejection::what);

  public Rejection(String file, int line, Rule rule, String what) {
    this(file, line, rule, Kind.NAME, what);
  }

  /** How messages refer to the construct. */
  String subject() {
    return switch (kind) {
      case NAME -> what;
      case SHARED_LOCK -> "the lock on a class or constant";
      case STATIC_FIELD -> "the static field " + what;
      case STATIC_SYNCHRONIZED_METHOD -> "the static synchronized method " + what;
    };
  }

  public String sentence() {
    return "%s: %s is not allowed: %s; %s".formatted(place(), subject(), rule.reason, rule.instead);
  }

  /** The same if it is not refused. */
  String note() {
    return "%s: %s: %s; %s".formatted(place(), subject(), rule.reason, rule.instead);
  }

  String place() {
    return line > 0 ? file + ":" + line : file;
  }

  @Override
  public int compareTo(Rejection other) {
    return BY_PLACE.compare(this, other);
  }
}
