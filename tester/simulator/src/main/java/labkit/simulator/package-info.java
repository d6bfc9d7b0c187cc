/**
 * Runs ordinary multithreaded code deterministically, in virtual time, from a seed.
 *
 * <p>Read first: {@link labkit.simulator.Simulation} (the API), {@link labkit.simulator.Scheduler}
 * (runs one {@link labkit.simulator.SimulatedThread} at a time), {@link
 * labkit.simulator.SimulationHookHandler} (implements the hooks that rewritten code calls) and
 * {@link labkit.simulator.Agent} (rewrites classes as they load).
 *
 * <p>A run is determined by {@link labkit.simulator.choices.ScheduleParameters} (drawn once per
 * seed), {@link labkit.simulator.choices.Choices} (every later decision), {@link
 * labkit.simulator.RunQueue} (which thread runs next) and {@link labkit.simulator.Timers} (the
 * clock).
 *
 * <p>{@link labkit.simulator.Inspection} is what the code that explains a failure may use.
 *
 * <p>{@code labkit.execution} and {@code labkit.junit} start simulations, and {@code
 * labkit.cluster} queries the running one.
 */
@NullMarked
package labkit.simulator;

import org.jspecify.annotations.NullMarked;
