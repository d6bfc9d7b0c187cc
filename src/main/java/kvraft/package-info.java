/**
 * The fault-tolerant key/value service of Labs 4B and 4C: a server that is replicated with {@code
 * rsm}, and the clerk that talks to it.
 *
 * <p>Reading order: {@link kvraft.rpc.Err} and the messages in its package, the contracts {@link
 * kvraft.KvService} and {@link kvraft.KvClerk}, then {@link kvraft.KvServer} and {@link
 * kvraft.Clerk}.
 *
 * <p>The lab tests start the servers and create the clerks.
 */
@NullMarked
package kvraft;

import org.jspecify.annotations.NullMarked;
