/**
 * Runs servers and clerks in processes of their own, called nodes. A node checks nothing, but
 * passes everything on to the test's process, which starts it.
 *
 * <p>Read first {@link labkit.processes.remote.ServerPrograms}, which gives a cluster the code
 * under test; {@link labkit.processes.Connection}, the calls between the two processes; {@link
 * labkit.processes.NodeProcess}, a node as its starter sees it; {@link labkit.processes.NodeMain},
 * the program of a node.
 *
 * <p>{@link labkit.processes.remote} is the side of the test.
 */
@NullMarked
package labkit.processes;

import org.jspecify.annotations.NullMarked;
