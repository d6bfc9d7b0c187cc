/**
 * Finds the few injected faults and delays, or the few lines of a script, that a failure needs.
 *
 * <p>Start with {@link labkit.explain.minimize.FailureMinimizer}. It uses delta debugging, as in
 * Choi and Zeller (Isolating failure-inducing thread schedules, ISSTA 2002). This works because
 * each injection has a stable identity and a value that is independent of the others: see {@link
 * labkit.simulator.choices.Choices}.
 */
@NullMarked
package labkit.explain.minimize;

import org.jspecify.annotations.NullMarked;
