/**
 * The hooks that rewritten code calls in place of JDK methods and around variable accesses.
 *
 * <p>Read first: {@link labkit.simulator.hooks.Hooks} (the entry points) and {@link
 * labkit.simulator.hooks.HookHandler} (their contract). {@link labkit.simulator.hooks.JdkInternals}
 * reaches into the JDK, and {@link labkit.simulator.hooks.KitMethod} lists the kit methods that are
 * hooked by name.
 *
 * <p>{@link labkit.simulator.hooks.RaceDetector} implements FastTrack (Flanagan and Freund, PLDI
 * 2009). {@link labkit.simulator.hooks.ThreadState} holds a thread's vector clock, and {@link
 * labkit.simulator.hooks.VariableState} a variable's latest accesses. An <em>edge</em> always means
 * a happens-before edge.
 *
 * <p>JDK classes call these hooks too, so the package is on the boot class path and may use only
 * the JDK. The race detector needs no locks, because only one simulated thread runs at a time, and
 * it never calls the code under test.
 */
@NullMarked
package labkit.simulator.hooks;

import org.jspecify.annotations.NullMarked;
