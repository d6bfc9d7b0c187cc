package labkit.simulator.hooks;

import java.util.List;
import java.util.Optional;

/**
 * Two accesses to one variable, at least one of them a write, of which neither happens before the
 * other.
 *
 * @param variable its name, such as {@code Raft.log}; empty if it has none
 * @param owner the class of the array or collection whose part it is; empty if it is a field
 * @param index of the element, or -1
 */
public record DataRace(String variable, String owner, int index, Side first, Side second) {

  /**
   * One of the accesses.
   *
   * @param locks names of the locks that its thread held
   * @param stack for the first access known only if the run was repeated
   */
  public record Side(Access access, List<String> locks, Optional<Stack> stack) {}

  /**
   * The stack of an access.
   *
   * @param nanos when it was taken, since the start of the run
   */
  public record Stack(long nanos, List<StackTraceElement> frames) {

    static Stack now(Actor actor) {
      return new Stack(actor.nanosSinceStart(), List.of(new Throwable().getStackTrace()));
    }
  }

  /**
   * Identifies a race by its field and its two places, in either order.
   *
   * @param what the field
   */
  public record Pair(String what, String one, String other) {

    static Pair of(Access first, Access second) {
      String one = first.site().place();
      String other = second.site().place();
      String what = second.site().what();
      return one.compareTo(other) <= 0 ? new Pair(what, one, other) : new Pair(what, other, one);
    }
  }

  /** What distinguishes this race from others. */
  public Pair pair() {
    return Pair.of(first.access, second.access);
  }
}
