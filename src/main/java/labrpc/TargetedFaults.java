package labrpc;

import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import labrpc.hooks.NetworkObserver;
import labrpc.hooks.RpcFault;

/**
 * Faults that the tester aims at one endpoint or one RPC, even on a reliable network. The course's
 * tests do not use them. A method throws IllegalArgumentException if there is no such endpoint.
 *
 * <p>Threading: thread-safe.
 */
public final class TargetedFaults {

  private final Network network;

  /** The faults to inject into RPCs that have not been delivered yet, by RPC number. */
  private final ConcurrentMap<Long, RpcFault> planned = new ConcurrentHashMap<>();

  TargetedFaults(Network network) {
    this.network = network;
  }

  /**
   * Sets whether all of an endpoint's requests are lost, as if it were disabled. To cut a link in
   * one direction only, also call {@link #loseReplies} for the endpoint in the opposite direction.
   */
  public void loseRequests(String endName, boolean yes) {
    network.end(endName).loseRequests(yes);
  }

  /** Sets whether all replies to an endpoint are lost, while its requests still arrive. */
  public void loseReplies(String endName, boolean yes) {
    network.end(endName).loseReplies(yes);
  }

  /**
   * Delays the replies to an endpoint's future requests. Unlike {@link Network#longReordering},
   * this delays every reply.
   */
  public void holdReplies(String endName, Duration delay) {
    network.end(endName).holdReplies((int) delay.toMillis());
  }

  /**
   * Injects a fault into one RPC. Call this when {@link NetworkObserver#sent} reports the RPC.
   *
   * @param rpc the RPC's number
   */
  public void plan(long rpc, RpcFault fault) {
    planned.put(rpc, fault);
  }

  /** Whether the reply to this RPC has left its server and is delayed in the network. */
  public boolean isReplyHeld(long rpc) {
    PendingCall call = network.pending(rpc);
    return call != null && call.isReplyHeld();
  }

  /** Delivers the delayed reply to this RPC immediately, if the caller is still waiting for it. */
  public void deliverHeldReply(long rpc) {
    PendingCall call = network.pending(rpc);
    if (call != null) {
      call.deliverHeldReply();
    }
  }

  /** Removes and returns the fault planned for an RPC that is about to be delivered. */
  RpcFault takePlanned(long rpc) {
    RpcFault fault = planned.isEmpty() ? null : planned.remove(rpc);
    return fault == null ? RpcFault.NONE : fault;
  }
}
