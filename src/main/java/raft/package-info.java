/**
 * Lab 3, Raft: the contracts that the kit defines, and the solution that implements them.
 *
 * <p>Reading order: {@link raft.RaftPeer} (the interface to implement), {@link raft.StartResult}
 * and {@link raft.RaftState} (its results), {@link raft.ApplyMsg} and {@link raft.ApplyChannel}
 * (how committed entries reach the service), {@link raft.Persister} (what survives a crash), then
 * {@link raft.Raft}. The layer above is {@code rsm}, and the layer below is {@code labrpc}.
 */
@NullMarked
package raft;

import org.jspecify.annotations.NullMarked;
