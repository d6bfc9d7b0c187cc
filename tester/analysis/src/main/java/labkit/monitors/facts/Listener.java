package labkit.monitors.facts;

import labkit.events.Event;

/**
 * The callbacks that a {@link Monitor} subscribes to by implementing them. Unless noted otherwise,
 * a callback runs before the facts are updated with its event.
 */
public interface Listener {

  interface RequestSent {
    void onRequestSent(RaftExchange rpc, ServerFacts from);
  }

  /** An RPC that is not in the paper is sent or delivered. It could stand in for any message. */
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

  /** Called last. The facts already reflect the event, unless it is SnapshotApplied or Accepted. */
  interface AnyEvent {
    void onEvent(Event event);
  }
}
