package labkit.verdict;

import java.util.List;
import labkit.simulator.StallPoint;
import org.jspecify.annotations.Nullable;

/**
 * All that an {@link Exploration} keeps of one run. It depends on no other run, so any worker can
 * supply it.
 *
 * @param points where a rerun can stall a thread
 * @param violation the headline of the invariant violation that deserves a note, if there is one
 * @param wasAttacked see {@link Trial}
 */
public record ExploredRun(
    Search.Run id,
    TaskResult result,
    List<StallPoint> points,
    boolean hasStalled,
    @Nullable String violation,
    boolean wasAttacked) {}
