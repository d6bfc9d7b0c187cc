/**
 * Lab 5, the sharded key/value service. The keys are divided among groups of replicas, and a
 * controller moves shards between the groups.
 *
 * <p>Reading order: {@link shardkv.ShardConfig} (provided); the messages in {@link shardkv.rpc};
 * the contracts {@link shardkv.ShardService}, {@link shardkv.ShardController} and {@link
 * shardkv.ShardClerks}; then {@link shardkv.ShardServer}, {@link shardkv.Controller} and {@link
 * shardkv.Clerk}.
 *
 * <p>The lab tests start the servers and create the controllers and clerks.
 */
@NullMarked
package shardkv;

import org.jspecify.annotations.NullMarked;
