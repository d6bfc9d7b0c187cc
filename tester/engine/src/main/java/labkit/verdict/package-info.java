/**
 * Decides whether a run has passed.
 *
 * <p>A worker with a {@link labkit.verdict.WorkerSetup} receives a {@link labkit.verdict.Task}. The
 * {@link labkit.verdict.Judge} executes it, perhaps adds {@link labkit.verdict.TargetedFaults}, and
 * returns an immutable {@link labkit.verdict.Verdict}. Together with its {@link
 * labkit.verdict.Explanation}, that becomes the {@link labkit.verdict.TaskResult} which the worker
 * sends back. An {@link labkit.verdict.Exploration} is a task that consists of many such runs.
 */
@NullMarked
package labkit.verdict;

import org.jspecify.annotations.NullMarked;
