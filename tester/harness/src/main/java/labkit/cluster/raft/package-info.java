/**
 * Groups of servers that run Raft, and the actions that tests and scripts perform on them.
 *
 * <p>{@link labkit.cluster.raft.ScenarioSteps} has the steps that the labs' tests share.
 *
 * <p>Lab 3's cluster: {@link labkit.cluster.raft.RaftCluster}, which a test creates; {@link
 * labkit.cluster.raft.RaftService}, a simple service that runs on each Raft peer; and {@link
 * labkit.cluster.raft.AppliedLog}, which compares what the servers apply.
 *
 * <p>Faults at the worst moment: {@link labkit.cluster.raft.ClusterActions}, which the randomized
 * torture tests extend, and {@link labkit.cluster.raft.Attacker}, which injects faults to turn a
 * violated Raft invariant into a lost or conflicting entry.
 *
 * <p>Scripts: {@link labkit.cluster.raft.ScriptPlay} runs a script, and {@link
 * labkit.cluster.raft.ServerActions} and similar classes execute the lines that the labs have in
 * common. Each lab's script player calls them. They delegate to {@link labkit.cluster.scripts}, as
 * {@link labkit.cluster.raft.Guarantees} does to {@link labkit.cluster.guarantees}.
 */
@NullMarked
package labkit.cluster.raft;

import org.jspecify.annotations.NullMarked;
