/**
 * Runs one test on a cluster: it crashes and disconnects servers, connects clerks, enforces time
 * limits and decides the verdict.
 *
 * <p>Start with {@link labkit.cluster.TestRun}, a test from start to verdict; {@link
 * labkit.cluster.Cluster}, which a test creates; {@link labkit.cluster.ServerGroup}, the servers of
 * one service; {@link labkit.cluster.ServerInstance}, a real-time or simulated server from its
 * start to its crash; and {@link labkit.cluster.CheckFailedError}, a failed check.
 *
 * <p>The lab tests call this package. It knows a student's code only through the labs' interfaces.
 * {@link labkit.cluster.ServerProcesses} runs servers in separate processes.
 */
@NullMarked
package labkit.cluster;

import org.jspecify.annotations.NullMarked;
