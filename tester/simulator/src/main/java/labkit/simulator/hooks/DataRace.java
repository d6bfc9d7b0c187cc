package labkit.simulator.hooks;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Two accesses to one variable, at least one of them a write, that are not ordered by
 * happens-before.
 *
 * @param variable the variable's name, such as {@code Raft.log}; empty if it is unknown
 * @param containerType the simple class name of the array or collection; empty for a field
 * @param index the element's index, or -1 if the variable is not an indexed element
 */
public record DataRace(String variable, String containerType, int index, Side first, Side second) {

  /**
   * One of the two accesses.
   *
   * @param locks the names of the locks that the thread held
   * @param stack always present for the second access; for the first, only when the seed is rerun
   */
  public record Side(Access access, List<String> locks, Optional<Stack> stack) {

    /**
     * Whether one of its locks is an immutable value, which an update replaces with another object.
     */
    public boolean locksValue() {
      return Arrays.stream(access.context().locks())
          .anyMatch(it -> it instanceof Integer || it instanceof Long || it instanceof Boolean);
    }
  }

  /** The stack trace of an access, and its virtual time since the start of the run. */
  public record Stack(long nanos, List<StackTraceElement> frames) {

    static Stack now(ThreadDescriptor thread) {
      return new Stack(thread.nanosSinceRunStart(), List.of(new Throwable().getStackTrace()));
    }
  }

  /** Races with the same field and source locations, in either order, are duplicates. */
  public record Key(String field, String firstPlace, String secondPlace) {

    static Key of(Access first, Access second) {
      String one = first.site().place();
      String other = second.site().place();
      String field = second.site().field();
      return one.compareTo(other) <= 0 ? new Key(field, one, other) : new Key(field, other, one);
    }
  }

  public Key key() {
    return Key.of(first.access, second.access);
  }
}
