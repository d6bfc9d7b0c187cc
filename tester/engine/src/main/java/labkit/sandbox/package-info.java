/**
 * Keeps a submission away from the machine, the network, the kit's files and other submissions, and
 * limits its memory, processes, disk and time. Start with {@link labkit.sandbox.Sandbox}.
 */
@NullMarked
package labkit.sandbox;

import org.jspecify.annotations.NullMarked;
