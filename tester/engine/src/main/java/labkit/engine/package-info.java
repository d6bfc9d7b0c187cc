/**
 * Runs tests in workers, for every command. A command differs only in where its runs come from and
 * who listens to their results.
 *
 * <p>A {@link labkit.engine.Pool} gives each of its threads a {@link labkit.engine.Runner}, and
 * jobs from a {@link labkit.engine.RunSource}. The runner turns a {@link labkit.engine.RunRequest}
 * into an {@link labkit.engine.Outcome}. It holds its workers in {@link labkit.engine.Slot}s, and
 * asks the {@link labkit.engine.CrashPolicy} when it loses one. The {@link
 * labkit.engine.MemoryBudget} says how many may run. Processes, time, cores and memory all come
 * from a {@link labkit.engine.Machine}, which tests replace.
 */
@NullMarked
package labkit.engine;

import org.jspecify.annotations.NullMarked;
