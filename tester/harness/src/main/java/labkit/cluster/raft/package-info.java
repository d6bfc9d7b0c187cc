/**
 * Groups of servers with a Raft, and what tests and scripts do to them.
 *
 * <p>The cluster of a Lab 3 test: {@link labkit.cluster.raft.RaftCluster}, which a test opens;
 * {@link labkit.cluster.raft.RaftService}, a simple service that runs on each Raft; {@link
 * labkit.cluster.raft.AppliedLog}, which compares what the servers apply.
 *
 * <p>Faults at the worst time: {@link labkit.cluster.raft.ClusterActions}, which the torture tests
 * extend; {@link labkit.cluster.raft.Attacker}, which checks whether a violation does harm.
 *
 * <p>Scripts: {@link labkit.cluster.raft.ScriptPlay} runs one; {@link
 * labkit.cluster.raft.ServerActions} and its like carry out the lines that all labs with servers
 * have in common. The classes {@code ScriptTest} of the labs call them.
 */
@NullMarked
package labkit.cluster.raft;

import org.jspecify.annotations.NullMarked;
