package labkit.explain.code;

import java.util.List;

/**
 * A line that may hold the bug.
 *
 * @param fact what the line did in the run, such as {@code set votedFor to 4 on S0 at 8.163 s}
 * @param path the dependencies that connect it to the failure's subject, starting with the line
 *     itself; empty if it comes from a thread's stack
 */
public record Lead(StackTraceElement place, String fact, List<Hop> path) {

  /**
   * One execution of a line.
   *
   * @param step its position in the run
   * @param isShared whether the next hop depends on it through memory that threads share
   */
  public record Hop(
      StackTraceElement place, int step, int server, int thread, long nanos, boolean isShared) {}

  public Lead {
    path = List.copyOf(path);
  }

  public Lead(StackTraceElement place, String fact) {
    this(place, fact, List.of());
  }
}
