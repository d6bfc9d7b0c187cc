/**
 * Keeps a submission away from the machine, the network, the kit's files and other submissions, and
 * limits its memory, processes, disk and time. Start with {@link labkit.grader.sandbox.Sandbox}.
 */
@NullMarked
package labkit.grader.sandbox;

import org.jspecify.annotations.NullMarked;
