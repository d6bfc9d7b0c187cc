/**
 * Processes that run tests, one after another, and the channel to them. Only these processes load
 * classes of a solution, so that it cannot harm the one that reports the results.
 *
 * <p>Read first: {@link labkit.runner.workers.Worker} (the starter's side), {@link
 * labkit.runner.workers.WorkerMain} (the process itself), {@link
 * labkit.runner.workers.WorkerSetup}, {@link labkit.runner.workers.TaskRunner} (one run and its
 * repetitions) and {@link labkit.runner.workers.TaskResult}. Called by the runner and the grader.
 *
 * <p>{@link labkit.runner.workers.FailureMinimizer} finds the few adverse choices that a simulated
 * failure needs, by Zeller's delta debugging, for schedules as in Choi and Zeller (Isolating
 * failure-inducing thread schedules, ISSTA 2002). This works because each choice has an identity
 * and a value that depends on nothing else: see {@link labkit.simulator.Choices}.
 */
@NullMarked
package labkit.runner.workers;

import org.jspecify.annotations.NullMarked;
