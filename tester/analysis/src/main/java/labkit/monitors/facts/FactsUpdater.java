package labkit.monitors.facts;

import java.util.HashMap;
import java.util.Map;
import labkit.events.Assumption;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.MessageJson;
import labkit.events.RecordedEvent;
import labkit.timeline.CommandReader;
import labkit.timeline.PreVoteDetector;
import labkit.timeline.RaftMessage;
import labkit.timeline.service.RequestReader;
import org.jspecify.annotations.Nullable;

/** Applies each event to the {@link ClusterFacts} and notifies the monitors (invariant checks). */
public final class FactsUpdater {

  private final ClusterFacts facts;
  private final Subscribers monitors;
  private final FactsFromMessages messageFacts;
  private final Map<String, LogCommand> commandsByText = new HashMap<>();
  private final PreVoteDetector preVoteDetector = new PreVoteDetector();
  private final Map<Long, RaftExchange> exchangesByRpc = new HashMap<>();
  private final Map<String, RaftMessage.Kind> kindsByMethod = new HashMap<>();

  /** By RPC number, the requests in flight that are neither in the Raft paper nor PreVotes. */
  private final Map<Long, RaftExchange> customRpcs = new HashMap<>();

  public FactsUpdater(ClusterFacts facts, Subscribers monitors) {
    this.facts = facts;
    this.monitors = monitors;
    messageFacts = new FactsFromMessages(facts);
  }

  /** Drops the monitors that rely on an assumption, and stops inferring facts from it. */
  public void waive(Assumption assumption) {
    facts.waived.add(assumption);
    monitors.removeIf(monitor -> monitor.reliesOn(assumption));
  }

  public void update(RecordedEvent recorded) {
    facts.advance(recorded);
    switch (recorded.event()) {
      case Event.Sent sent -> onSent(sent);
      case Event.Delivered(long rpc, int _) -> onDelivered(rpc);
      case Event.Redelivered(Event.Sent copy) -> onDuplicate(copy);
      case Event.Answered(long rpc, int _, MessageJson reply) -> onReplySent(rpc, reply);
      case Event.Arrived(long rpc, Caller _) -> onReplyReceived(rpc);
      case Event.Lost(long rpc, Caller _, Event.Loss why) -> onLost(rpc, why);
      case Event.Started(int server) -> facts.onServerStarted(server);
      case Event.StateRestored restored when restored.server() >= 0 ->
          facts.server(restored.server()).onStateRestored(restored);
      case Event.Crashed(int server) -> facts.onServerStopped(server);
      case Event.Exited(int server) -> facts.onServerStopped(server);
      case Event.SnapshotTaken(int _, int index, int bytes) ->
          facts.snapshotIndexBySize.put(bytes, index);
      case Event.Saved saved when saved.server() >= 0 ->
          facts.server(saved.server()).onSaved(saved, facts);
      case Event.Applied(int server, int index, Object command) ->
          onApplied(server, index, command);
      case Event.NetworkModeChanged(Event.NetworkMode mode, boolean isOn) ->
          facts.onNetworkModeChanged(mode, isOn);
      default -> {}
    }
    monitors.publish(recorded.event());
    // These two updates come last, because monitors compare the event with the state before it.
    if (recorded.event() instanceof Event.SnapshotApplied(int server, int index) && server >= 0) {
      facts.server(server).onSnapshotApplied(index);
    }
    if (recorded.event() instanceof Event.Accepted(int server, int _, int term)) {
      facts.server(server).becomeLeader(term); // only a leader's start() accepts a command
    }
  }

  /** Like {@link #update}, but tracks only time and client requests, which span Raft groups. */
  public void updateAcrossGroups(RecordedEvent recorded) {
    facts.advance(recorded);
    monitors.publish(recorded.event());
  }

  private void onSent(Event.Sent sent) {
    RaftExchange rpc = classify(sent);
    if (rpc == null || !facts.server(rpc.from).isUp) {
      return;
    }
    ServerFacts sender = facts.server(rpc.from);
    rpc.senderIncarnation = sender.incarnation;
    exchangesByRpc.put(sent.rpc(), rpc);
    if (rpc.isFromLeader()) {
      messageFacts.learnLeaderLog(rpc, sender);
    }
    monitors.publish(monitors.requestSent, it -> it.onRequestSent(rpc, sender));
    messageFacts.onRequestSent(rpc, sender);
  }

  /**
   * Returns null unless the request is one of the paper's RPCs and has a term. For any other RPC
   * between servers, such as a PreVote, records that the solution uses it.
   */
  private @Nullable RaftExchange classify(Event.Sent sent) {
    RaftMessage.Kind kind = kindsByMethod.computeIfAbsent(sent.method(), RaftMessage::kindOf);
    facts.areRequestsForwarded |=
        kind == RaftMessage.Kind.CLIENT && sent.from().kind() == Caller.Kind.SERVER;
    if (kind == RaftMessage.Kind.CLIENT
        || sent.from().kind() != Caller.Kind.SERVER
        || sent.to() < 0) {
      return null;
    }
    RaftExchange rpc = new RaftExchange(sent, kind);
    if (rpc.hasTerm()
        && (!rpc.isRequestVote() || preVoteDetector.recordAndCheckIfRealVote(rpc.from, rpc))) {
      return rpc;
    }
    facts.hasRpcsBeyondPaper = true;
    if (!rpc.isRequestVote() && !rpc.isPreVote()) {
      facts.hasUnrecognizedRpcs = true;
      customRpcs.put(sent.rpc(), rpc);
      publishCustomRpc(rpc);
    }
    return null;
  }

  private void publishCustomRpc(RaftExchange rpc) {
    monitors.publish(
        monitors.customRpc, it -> it.onCustomRpc(facts.server(rpc.from), facts.server(rpc.to)));
  }

  private void onDuplicate(Event.Sent copy) {
    RaftExchange rpc = classify(copy);
    if (rpc != null) {
      exchangesByRpc.put(copy.rpc(), rpc);
    }
    onDelivered(copy.rpc());
  }

  private void onDelivered(long rpcId) {
    RaftExchange customRpc = customRpcs.remove(rpcId);
    if (customRpc != null) {
      publishCustomRpc(customRpc);
      if (customRpc.mayCarryEntries) {
        messageFacts.onCustomRpcDelivered(facts.server(customRpc.to));
      }
    }
    RaftExchange rpc = exchangesByRpc.get(rpcId);
    if (rpc == null || rpc.deliveryEventNumber >= 0) {
      return; // not tracked, or already delivered
    }
    ServerFacts receiver = facts.server(rpc.to);
    messageFacts.recordReceiverState(rpc, receiver);
    monitors.publish(monitors.requestDelivered, it -> it.onRequestDelivered(rpc, receiver));
    messageFacts.onRequestDelivered(rpc, receiver);
  }

  private void onReplySent(long rpcId, MessageJson reply) {
    RaftExchange rpc = exchangesByRpc.get(rpcId);
    if (rpc == null || rpc.isReplySent) {
      return;
    }
    ServerFacts receiver = facts.server(rpc.to);
    receiver.unansweredLeaderRpcs.remove(rpc);
    if (rpc.senderIncarnation == RaftExchange.NETWORK_DUPLICATE) {
      exchangesByRpc.remove(rpcId);
    }
    if (!receiver.hasStayedUpSinceDelivery(rpc)) {
      return;
    }
    rpc.setReply(reply);
    rpc.mayBeOneWay =
        facts.hasUnrecognizedRpcs
            && !facts.canReadSuccess
            && rpc.replyTerm() < 0
            && !rpc.hasReadableResult();
    messageFacts.recordEffect(rpc, receiver);
    monitors.publish(monitors.replySent, it -> it.onReplySent(rpc, receiver));
    messageFacts.onReplySent(rpc, receiver);
  }

  private void onReplyReceived(long rpcId) {
    RaftExchange rpc = exchangesByRpc.remove(rpcId);
    if (rpc == null || !rpc.isReplySent) {
      return;
    }
    ServerFacts sender = facts.server(rpc.from);
    if (sender.isUp && rpc.senderIncarnation == sender.incarnation) {
      messageFacts.onReplyReceived(rpc, sender);
      monitors.publish(monitors.replyReceived, it -> it.onReplyReceived(rpc, sender));
    }
  }

  /** Keeps tracking a Raft request that was delivered, because a reply may still be sent. */
  private void onLost(long rpcId, Event.Loss why) {
    customRpcs.remove(rpcId);
    if (why == Event.Loss.UNREACHABLE || why == Event.Loss.REQUEST_LOST) {
      exchangesByRpc.remove(rpcId);
    }
  }

  private void onApplied(int server, int index, Object command) {
    if (server < 0 || !facts.server(server).isUp) {
      return;
    }
    ServerFacts serverFacts = facts.server(server);
    LogCommand parsed =
        commandsByText.computeIfAbsent(
            CommandReader.text(command).orElse(""),
            text -> new LogCommand(text, RequestReader.readStandard(command)));
    monitors.publish(monitors.applied, it -> it.onApplied(serverFacts, index, parsed));
    serverFacts.onApplied(index);
  }
}
