package labkit.verdict;

import java.util.List;
import labkit.events.Violation;
import labkit.simulator.ThreadStall;

/**
 * What one run did, with the details that an exploration needs to plan and describe its runs.
 *
 * @param violations what the monitors saw before any fault injection
 * @param lastLine the last line that its script reached
 * @param wasAttacked whether it passed at first, and was rerun with targeted fault injection
 */
public record Trial(
    TaskResult result,
    ThreadStall.Summary stalls,
    List<Violation> violations,
    int lastLine,
    boolean wasAttacked) {}
