/**
 * The points at which the tester plugs into labrpc. A solution uses none of them.
 *
 * <p>A {@link labrpc.hooks.NetworkObserver} records what happens to each RPC, a {@link
 * labrpc.hooks.FaultInjector} makes the random choices, and an {@link labrpc.hooks.RpcFault}
 * overrides them for one RPC. {@link labrpc.hooks.Transport} and {@link labrpc.hooks.RemoteService}
 * let the caller and the handler run in other processes.
 */
@NullMarked
package labrpc.hooks;

import org.jspecify.annotations.NullMarked;
