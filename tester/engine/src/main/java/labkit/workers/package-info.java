/**
 * The worker processes that run tests, and the protocol for talking to them. Only workers load a
 * solution's classes, so a solution cannot corrupt the process that reports results. The engine
 * starts and holds them.
 *
 * <p>Start with {@link labkit.workers.Worker} (the parent's side), {@link
 * labkit.workers.WorkerMain} (the child's side) and {@link labkit.workers.TaskRunner}.
 */
@NullMarked
package labkit.workers;

import org.jspecify.annotations.NullMarked;
