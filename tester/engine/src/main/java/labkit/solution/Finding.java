package labkit.solution;

import java.util.Comparator;

/**
 * A problem found in a solution's bytecode: it uses something that is not allowed, or state that
 * servers would share. Not every finding rejects the solution; some are only printed as notes.
 * Findings sort by location.
 *
 * @param file relative to the source root, such as {@code raft/Raft.java}
 * @param line 0 if unknown
 * @param rule why the construct is a problem
 * @param sourceName the class or member that messages name; empty for a SHARED_LOCK. A nested class
 *     follows a {@code $} in a CLASS_OR_MEMBER, and a dot in the other kinds.
 */
public record Finding(String file, int line, Rule rule, Kind kind, String sourceName)
    implements Comparable<Finding> {

  public enum Kind {
    /** A use or declaration of a class or member. */
    CLASS_OR_MEMBER,
    SHARED_LOCK,
    STATIC_FIELD,
    STATIC_SYNCHRONIZED_METHOD
  }

  private static final Comparator<Finding> BY_LOCATION =
      Comparator.comparing(Finding::file)
          .thenComparingInt(Finding::line)
          .thenComparing(Finding::rule)
          .thenComparing(Finding::kind)
          .thenComparing(Finding::sourceName);

  public Finding(String file, int line, Rule rule, String name) {
    this(file, line, rule, Kind.CLASS_OR_MEMBER, name);
  }

  String description() {
    return switch (kind) {
      case CLASS_OR_MEMBER -> sourceName;
      case SHARED_LOCK -> "the lock on a class or constant";
      case STATIC_FIELD -> "the static field " + sourceName;
      case STATIC_SYNCHRONIZED_METHOD -> "the lock of the static synchronized method " + sourceName;
    };
  }

  public String message() {
    return "%s: %s is not allowed: %s; %s"
        .formatted(location(), description(), rule.reason, rule.advice);
  }

  /** The message for a finding that does not reject the solution. */
  String note() {
    return "%s: %s may be a problem: %s; %s"
        .formatted(location(), description(), rule.reason, rule.advice);
  }

  String location() {
    return line > 0 ? file + ":" + line : file;
  }

  @Override
  public int compareTo(Finding other) {
    return BY_LOCATION.compare(this, other);
  }
}
