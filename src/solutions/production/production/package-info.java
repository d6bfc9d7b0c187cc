/**
 * The solution to Lab 6, structured like etcd's Raft. Its folder also solves Labs 3 and 4, and
 * shares no code with their reference.
 *
 * <p>Read {@code raft.Core} and {@code raft.Leadership} for the protocol, {@code raft.Log} for how
 * configurations follow the log, and then {@link raft.Raft} and {@link rsm.Rsm} for the threads.
 */
@NullMarked
package production;

import org.jspecify.annotations.NullMarked;
