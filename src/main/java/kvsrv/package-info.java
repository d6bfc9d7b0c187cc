/**
 * Lab 2's key/value server, its clerk, and a lock built on top of them.
 *
 * <p>Reading order: {@link kvraft.rpc.Err} and the messages in its package, which Lab 4 also uses;
 * the contracts {@link kvsrv.KvHandlers}, {@link kvsrv.VersionedStore} and {@link
 * kvsrv.DistributedLock}; then {@link kvsrv.KvServer}, {@link kvsrv.Clerk} and {@link kvsrv.Lock}.
 *
 * <p>The lab tests start the server and create the clerks and locks.
 */
@NullMarked
package kvsrv;

import org.jspecify.annotations.NullMarked;
