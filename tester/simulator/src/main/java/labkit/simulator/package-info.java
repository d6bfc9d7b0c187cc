/**
 * Runs ordinary threaded code in virtual time, with every choice drawn from a seed.
 *
 * <p>Read first: {@link labkit.simulator.Simulation} (what others call), {@link
 * labkit.simulator.Scheduler} (runs one {@link labkit.simulator.SimulatedThread} at a time), {@link
 * labkit.simulator.SimulationHookHandler} (what the hooks of rewritten code do) and {@link
 * labkit.simulator.Agent} (rewrites classes when they are loaded).
 *
 * <p>Virtual time and the choices of a run: {@link labkit.simulator.ScheduleParameters} (what a
 * seed draws for the whole run), {@link labkit.simulator.Choices} (all later choices), {@link
 * labkit.simulator.RunQueue} (which thread runs next) and {@link labkit.simulator.Timers} (the
 * clock).
 *
 * <p>Called by {@code labkit.runner}, which runs tests in simulations, and by {@code
 * labkit.cluster}, which asks about the running one.
 */
@NullMarked
package labkit.simulator;

import org.jspecify.annotations.NullMarked;
