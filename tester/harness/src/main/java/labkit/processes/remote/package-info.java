/**
 * The test's end of the connection to servers and clerks that run in nodes (separate processes). A
 * node that sends malformed data, too much data or nothing at all fails the test.
 *
 * <p>Start with {@link labkit.processes.remote.ServerPrograms}, which the lab tests call; {@link
 * labkit.processes.remote.RemoteNode}, which makes the calls; and {@link
 * labkit.processes.remote.NodeReports}, which handles a node's reports and faults.
 */
@NullMarked
package labkit.processes.remote;

import org.jspecify.annotations.NullMarked;
