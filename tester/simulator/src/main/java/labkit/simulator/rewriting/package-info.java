/**
 * Rewrites classes when they are loaded, so that all they do with threads and time goes through
 * {@link labkit.simulator.hooks.Hooks}.
 *
 * <p>Read first: {@link labkit.simulator.rewriting.ClassRewriter} (a class of the code under test),
 * {@link labkit.simulator.rewriting.HookedCalls} (which calls go to a hook) and {@link
 * labkit.simulator.rewriting.JdkRewriter} (classes of the JDK). {@link
 * labkit.simulator.rewriting.RaceInstrumenter} and the other instrumenters add the hooks of {@link
 * labkit.simulator.hooks} if races are looked for. {@link
 * labkit.simulator.rewriting.RewrittenClasses} keeps what is the same in each simulation.
 *
 * <p>Called by {@link labkit.simulator.Agent}; knows nothing of the running simulation.
 */
@NullMarked
package labkit.simulator.rewriting;

import org.jspecify.annotations.NullMarked;
