/**
 * Runs one test on a cluster: servers that crash and are cut off, clerks, time limits, the verdict.
 *
 * <p>Read first {@link labkit.cluster.TestRun}, a test from start to verdict; {@link
 * labkit.cluster.Cluster}, which a test opens; {@link labkit.cluster.ServerGroup}, the servers of a
 * service; {@link labkit.cluster.ServerInstance}, a server from its start to its crash, in real
 * time or simulated; {@link labkit.cluster.CheckFailedError}, a failed check.
 *
 * <p>The lab tests call it. It knows the student's code only by its contracts. {@link
 * labkit.cluster.ServerProcesses} puts servers into processes of their own.
 */
@NullMarked
package labkit.cluster;

import org.jspecify.annotations.NullMarked;
