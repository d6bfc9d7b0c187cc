/**
 * Lab 4A, the replicated state machine. A submitted request (the course's {@code req}) is
 * replicated through Raft, every replica executes it on its {@link rsm.StateMachine}, and {@code
 * submit} returns the result.
 *
 * <p>Reading order: the contracts {@link rsm.StateMachine}, {@link rsm.SubmitResult} and {@link
 * rsm.RsmPeer}, then {@link rsm.Rsm} and {@link rsm.Op}. The layer above is {@code kvraft}.
 */
@NullMarked
package rsm;

import org.jspecify.annotations.NullMarked;
