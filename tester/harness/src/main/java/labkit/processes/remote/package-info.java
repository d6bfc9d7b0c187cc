/**
 * The test's side of servers and clerks that run in nodes. If a node sends nonsense, or too much,
 * or nothing, its server has failed the test.
 *
 * <p>Read first {@link labkit.processes.remote.ServerPrograms}, which the clusters of the lab tests
 * call; {@link labkit.processes.remote.RemoteNode}, a process and the calls to and from it; {@link
 * labkit.processes.remote.NodeReports}, what it reports or does wrong.
 */
@NullMarked
package labkit.processes.remote;

import org.jspecify.annotations.NullMarked;
