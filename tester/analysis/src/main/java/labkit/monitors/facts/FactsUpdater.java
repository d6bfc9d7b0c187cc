package labkit.monitors.facts;

import java.util.HashMap;
import java.util.Map;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.MessageJson;
import labkit.events.RecordedEvent;
import labkit.timeline.PreVoteDetector;
import labkit.timeline.RaftMessage;
import org.jspecify.annotations.Nullable;

/** The only writer of the facts. It applies each event to them, and notifies the monitors. */
public final class FactsUpdater {

  private final ClusterFacts facts;
  private final Subscribers monitors;
  private final FactsFromMessages messages;
  private final CommandReader commands = new CommandReader();
  private final PreVoteDetector preVotes = new PreVoteDetector();
  private final Map<Long, RaftExchange> exchanges = new HashMap<>();
  private final Map<String, RaftMessage.Kind> kinds = new HashMap<>();

  /** The custom RPCs that are in flight. */
  private final Map<Long, RaftExchange> customRpcs = new HashMap<>();

  public FactsUpdater(ClusterFacts facts, Subscribers monitors) {
    this.facts = facts;
    this.monitors = monitors;
    messages = new FactsFromMessages(facts);
  }

  public void update(RecordedEvent entry) {
    facts.advance(entry);
    switch (entry.event()) {
      case Event.Sent sent -> onSent(sent);
      case Event.Delivered(long rpc, int _) -> onDelivered(rpc);
      case Event.Redelivered(Event.Sent copy) -> onDuplicate(copy);
      case Event.Answered(long rpc, int _, MessageJson reply) -> onAnswered(rpc, reply);
      case Event.Arrived(long rpc, Caller _) -> onArrived(rpc);
      case Event.Lost(long rpc, Caller _, Event.Loss why) -> onLost(rpc, why);
      case Event.Started(int server) -> facts.onServerStarted(server);
      case Event.StateRestored found when found.server() >= 0 ->
          facts.server(found.server()).onStateRestored(found);
      case Event.Crashed(int server) -> facts.onServerStopped(server);
      case Event.Exited(int server) -> facts.onServerStopped(server);
      case Event.SnapshotTaken(int _, int index, int bytes) ->
          facts.snapshotIndexBySize.put(bytes, index);
      case Event.Saved saved when saved.server() >= 0 ->
          facts.server(saved.server()).onSaved(saved, facts.snapshotIndexBySize);
      case Event.Applied(int server, int index, Object command) ->
          onApplied(server, index, command);
      case Event.NetworkModeChanged(Event.NetworkMode mode, boolean isOn) ->
          facts.onNetworkModeChanged(mode, isOn);
      default -> {}
    }
    monitors.publish(monitors.anyEvent, it -> it.onEvent(entry.event()));
    if (entry.event() instanceof Event.SnapshotApplied(int server, int index) && server >= 0) {
      facts.server(server).onSnapshotApplied(index);
    }
    if (entry.event() instanceof Event.Accepted(int server, int _, int term)) {
      facts.server(server).becomeLeader(term);
    }
  }

  /** Like {@link #update}, but tracks only time and client requests, which span all groups. */
  public void updateAcrossGroups(RecordedEvent entry) {
    facts.advance(entry);
    monitors.publish(monitors.anyEvent, it -> it.onEvent(entry.event()));
  }

  private void onSent(Event.Sent sent) {
    RaftExchange rpc = parse(sent);
    if (rpc == null || !facts.server(rpc.from).isUp) {
      return;
    }
    ServerFacts sender = facts.server(rpc.from);
    rpc.senderStarts = sender.starts;
    exchanges.put(sent.rpc(), rpc);
    if (rpc.isFromLeader()) {
      messages.learnLeaderLog(rpc, sender);
    }
    monitors.publish(monitors.requestSent, it -> it.onRequestSent(rpc, sender));
    messages.onRequestSent(rpc, sender);
  }

  /** Returns null unless the request is one of the paper's RPCs, with a term. */
  private @Nullable RaftExchange parse(Event.Sent sent) {
    RaftMessage.Kind kind = kinds.computeIfAbsent(sent.method(), RaftMessage::kind);
    facts.areRequestsForwarded |=
        kind == RaftMessage.Kind.CLIENT && sent.from().kind() == Caller.Kind.SERVER;
    if (kind == RaftMessage.Kind.CLIENT
        || sent.from().kind() != Caller.Kind.SERVER
        || sent.to() < 0) {
      return null;
    }
    RaftExchange rpc = new RaftExchange(sent, kind);
    if (rpc.hasTerm() && (!rpc.isVote() || preVotes.isRealVote(rpc.from, rpc))) {
      return rpc;
    }
    facts.hasCustomTermRpcs = true;
    if (!rpc.isVote() && !rpc.isPreVote()) {
      facts.hasCustomRpcs = true;
      customRpcs.put(sent.rpc(), rpc);
      publishCustomRpc(rpc);
    }
    return null;
  }

  private void publishCustomRpc(RaftExchange rpc) {
    monitors.publish(
        monitors.customRpc, it -> it.onCustomRpc(facts.server(rpc.from), facts.server(rpc.to)));
  }

  /** The reply to a duplicate never reaches the sender. */
  private void onDuplicate(Event.Sent copy) {
    RaftExchange rpc = parse(copy);
    if (rpc != null) {
      exchanges.put(copy.rpc(), rpc);
    }
    onDelivered(copy.rpc());
  }

  private void onDelivered(long rpcId) {
    RaftExchange customRpc = customRpcs.remove(rpcId);
    if (customRpc != null) {
      publishCustomRpc(customRpc);
      if (customRpc.mayCarryEntries) {
        messages.onCustomRpc(facts.server(customRpc.to));
      }
    }
    RaftExchange rpc = exchanges.get(rpcId);
    if (rpc == null || rpc.deliveredEvent >= 0) {
      return;
    }
    ServerFacts receiver = facts.server(rpc.to);
    messages.recordReceiverState(rpc, receiver);
    monitors.publish(monitors.requestDelivered, it -> it.onRequestDelivered(rpc, receiver));
    messages.onRequestDelivered(rpc, receiver);
  }

  private void onAnswered(long rpcId, MessageJson reply) {
    RaftExchange rpc = exchanges.get(rpcId);
    if (rpc == null || rpc.hasReply) {
      return;
    }
    ServerFacts receiver = facts.server(rpc.to);
    receiver.pending.remove(rpc);
    if (rpc.senderStarts == RaftExchange.DUPLICATE) {
      exchanges.remove(rpcId);
    }
    if (!receiver.isUp || rpc.receiverStarts != receiver.starts) {
      return;
    }
    rpc.setReply(reply);
    monitors.publish(monitors.replySent, it -> it.onReplySent(rpc, receiver));
    messages.onReplySent(rpc, receiver);
  }

  private void onArrived(long rpcId) {
    RaftExchange rpc = exchanges.remove(rpcId);
    if (rpc == null || !rpc.hasReply) {
      return;
    }
    ServerFacts sender = facts.server(rpc.from);
    if (sender.isUp && rpc.senderStarts == sender.starts) {
      messages.onReplyReceived(rpc, sender);
      monitors.publish(monitors.replyReceived, it -> it.onReplyReceived(rpc, sender));
    }
  }

  /** Keeps a request that was delivered, because the server may still answer it. */
  private void onLost(long rpcId, Event.Loss why) {
    customRpcs.remove(rpcId);
    if (why == Event.Loss.UNREACHABLE || why == Event.Loss.REQUEST_LOST) {
      exchanges.remove(rpcId);
    }
  }

  private void onApplied(int server, int index, Object command) {
    if (server < 0 || !facts.server(server).isUp) {
      return;
    }
    ServerFacts serverFacts = facts.server(server);
    LogCommand parsed = commands.read(command);
    monitors.publish(monitors.applied, it -> it.onApplied(serverFacts, index, parsed));
    serverFacts.onApplied(index);
  }
}
