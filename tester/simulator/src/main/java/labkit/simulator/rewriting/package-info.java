/**
 * Rewrites classes as they load, so that their use of threads, time and randomness goes through the
 * hooks in {@code labkit.simulator.hooks}.
 *
 * <p>Read first: {@link labkit.simulator.rewriting.ClassRewriter} (the code under test), {@link
 * labkit.simulator.rewriting.HookedCalls} (which calls are replaced) and {@link
 * labkit.simulator.rewriting.JdkRewriter} (JDK classes). {@link
 * labkit.simulator.rewriting.RaceInstrumenter} and the other instrumenters add the race detector's
 * hooks, and {@link labkit.simulator.rewriting.RewrittenClassCache} caches the classes that never
 * change.
 *
 * <p>Hooks are referred to by name, in strings. {@link labkit.simulator.Agent} calls this package,
 * which knows nothing about the running simulation.
 */
@NullMarked
package labkit.simulator.rewriting;

import org.jspecify.annotations.NullMarked;
