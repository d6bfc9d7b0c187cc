package labkit.simulator.slicing;

/**
 * A line that may hold the bug.
 *
 * @param fact what the line did in the run, such as {@code set votedFor to 4 on S0 at 8.163 s}
 */
public record Lead(StackTraceElement place, String fact) {}
