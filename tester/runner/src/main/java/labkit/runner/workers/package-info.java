/**
 * The worker processes that run tests, and the protocol for talking to them. Only workers load a
 * solution's classes, so a solution cannot corrupt the process that reports results. The runner and
 * the grader both use them.
 *
 * <p>Start with {@link labkit.runner.workers.Worker} (the parent's side), {@link
 * labkit.runner.workers.WorkerMain} (the child's side), {@link labkit.runner.workers.WorkerSetup}
 * and {@link labkit.runner.workers.TaskRunner}.
 *
 * <p>{@link labkit.runner.workers.FailureMinimizer} finds the injected faults and delays that a
 * simulated failure needs, by delta debugging as in Choi and Zeller (Isolating failure-inducing
 * thread schedules, ISSTA 2002). This works because each of them has a stable identity and a value
 * that is independent of the others: see {@link labkit.simulator.Choices}.
 */
@NullMarked
package labkit.runner.workers;

import org.jspecify.annotations.NullMarked;
