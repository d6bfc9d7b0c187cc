package labkit.monitors.facts;

import labkit.events.Event;

/**
 * The callbacks that a {@link Monitor} subscribes to by implementing them. Unless noted otherwise,
 * a callback runs before {@link ClusterFacts} and {@link ServerFacts} reflect its event.
 */
public interface Listener {

  /** If a leader sent the request, its {@link Leadership} already reflects it. */
  interface RequestSent {
    void onRequestSent(RaftExchange rpc, ServerFacts from);
  }

  /** An RPC other than the paper's or PreVote is sent or delivered. It could have any effect. */
  interface CustomRpc {
    void onCustomRpc(ServerFacts from, ServerFacts to);
  }

  interface RequestDelivered {
    void onRequestDelivered(RaftExchange rpc, ServerFacts to);
  }

  interface ReplySent {
    void onReplySent(RaftExchange rpc, ServerFacts receiver);
  }

  /** A reply reaches the request's sender. The facts already reflect it. */
  interface ReplyReceived {
    void onReplyReceived(RaftExchange rpc, ServerFacts sender);
  }

  interface Applied {
    void onApplied(ServerFacts server, int index, LogCommand command);
  }

  /**
   * Called for every event, after the other callbacks. The facts already reflect the event, unless
   * it is an {@link Event.SnapshotApplied} or an {@link Event.Accepted} (a leader appends a
   * command).
   */
  interface AnyEvent {
    void onEvent(Event event);
  }
}
