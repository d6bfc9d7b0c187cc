/**
 * Runs servers and clerks (clients) in separate processes, called nodes. A node checks nothing
 * itself, and forwards everything to the test's process.
 *
 * <p>Start with {@link labkit.processes.Connection}, which carries calls between the two processes;
 * {@link labkit.processes.NodeProcess}, which controls a node; and {@link
 * labkit.processes.NodeMain}, which runs in it. The test's end of the connection is in {@link
 * labkit.processes.remote}.
 */
@NullMarked
package labkit.processes;

import org.jspecify.annotations.NullMarked;
