/**
 * What rewritten code calls in place of the JDK's methods, and around its accesses to variables.
 *
 * <p>Read first: {@link labkit.simulator.hooks.Hooks} (what is called) and {@link
 * labkit.simulator.hooks.HookHandler} (what it does in a simulation). {@link
 * labkit.simulator.hooks.JdkInternals} has the access to internals of the JDK, and {@link
 * labkit.simulator.hooks.KitMethod} names the methods of the kit that the simulator knows.
 *
 * <p>{@link labkit.simulator.hooks.RaceDetector} finds the data races of a run, exactly: two
 * accesses to one variable, one of them a write, that nothing orders (FastTrack: Flanagan and
 * Freund, PLDI 2009). {@link labkit.simulator.hooks.ThreadState} is what a thread knows of the
 * others, {@link labkit.simulator.hooks.VariableState} the last accesses to a variable.
 *
 * <p>On the boot class path, because classes of the JDK call it, too: it uses the JDK alone. Only
 * one thread of a simulation runs at a time, so nothing here needs a lock. Nothing here calls the
 * code under test.
 */
@NullMarked
package labkit.simulator.hooks;

import org.jspecify.annotations.NullMarked;
