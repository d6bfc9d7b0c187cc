/**
 * Lab 4A, the replicated state machine: a layer that replicates any deterministic service with
 * Raft. Each <i>replica</i> is one server, with its own Raft peer and its own copy of the service.
 *
 * <p>Start with the two interfaces between this layer and the service. The service calls {@link
 * rsm.RsmPeer#submit} with a request, and gets back a {@link rsm.SubmitResult}. Each replica
 * executes committed requests by calling the service's {@link rsm.StateMachine} methods. Then read
 * {@link rsm.Rsm}, which connects the two, and {@link rsm.Op}, which carries a request through the
 * log. If your course gives you this package precompiled, the interfaces are all that you need.
 *
 * <p>The {@code kvraft} package builds on this one, and its documentation follows one request from
 * end to end.
 */
@NullMarked
package rsm;

import org.jspecify.annotations.NullMarked;
