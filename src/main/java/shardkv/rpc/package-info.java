/**
 * The messages that move a shard from one group to another. Gets and Puts use the messages in
 * {@code kvraft.rpc}.
 *
 * <p>Reading order: {@link shardkv.rpc.Outcome}, {@link shardkv.rpc.ShardData}, then the arguments
 * and replies. Used by controllers, group servers and tests.
 */
@NullMarked
package shardkv.rpc;

import org.jspecify.annotations.NullMarked;
