package labkit.monitors.facts;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import labkit.events.Assumption;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.MessageJson;
import labkit.events.RecordedEvent;
import labkit.events.RuleId;
import labkit.messages.CommandReader;
import labkit.messages.PreVoteDetector;
import labkit.messages.RaftMessage;
import labkit.messages.StandardRequests;
import org.jspecify.annotations.Nullable;

/** Applies each event to the {@link ClusterFacts} and notifies the monitors (invariant checks). */
public final class FactsUpdater {

  public final ClusterFacts facts = new ClusterFacts();

  private final BiConsumer<Monitor, Throwable> onFailure;
  private final FactsFromMessages messageFacts = new FactsFromMessages(facts);

  private final List<Monitor> allMonitors;
  private Monitor[] activeMonitors;
  private final Map<String, LogCommand> commandsByText = new HashMap<>();
  private final PreVoteDetector preVoteDetector = new PreVoteDetector();
  private final Map<Long, RaftExchange> exchangesByRpc = new HashMap<>();
  private final Map<String, RaftMessage.Kind> kindsByMethod = new HashMap<>();

  /** By RPC number, the requests in flight that are neither in the Raft paper nor PreVotes. */
  private final Map<Long, RaftExchange> customRpcs = new HashMap<>();

  /** By RPC number, the unanswered requests that are or may be pre-votes. */
  private final Map<Long, RaftExchange> preVotes = new HashMap<>();

  /** If a monitor throws, it is dropped and passed to {@code onFailure}. */
  public FactsUpdater(List<Monitor> monitors, BiConsumer<Monitor, Throwable> onFailure) {
    allMonitors = List.copyOf(monitors);
    activeMonitors = monitors.toArray(Monitor[]::new);
    this.onFailure = onFailure;
    monitors.forEach(monitor -> monitor.facts = facts);
    facts.violationLog.onBrokenSuspicion =
        (rule, thrown) ->
            monitors.stream().filter(it -> it.id().equals(rule)).forEach(it -> fail(it, thrown));
  }

  /** Whether the rule needs a part of the messages that the kit could not read. */
  public boolean isBlind(RuleId rule) {
    return allMonitors.stream().anyMatch(it -> it.id().equals(rule) && it.isBlind());
  }

  private void fail(Monitor monitor, Throwable thrown) {
    drop(monitor::equals);
    onFailure.accept(monitor, thrown);
  }

  /** Drops the monitors that assume one log holds all operations, which is false in Lab 5. */
  public void dropSingleGroupMonitors() {
    drop(Monitor.SingleGroup.class::isInstance);
  }

  /** Drops the monitors that rely on an assumption, and stops inferring facts from it. */
  public void waive(Assumption assumption) {
    facts.waived.add(assumption);
    drop(monitor -> monitor.reliesOn(assumption));
  }

  /** Builds a new array, because {@link #publish} may be iterating over the old one. */
  private void drop(Predicate<Monitor> filter) {
    activeMonitors = Stream.of(activeMonitors).filter(filter.negate()).toArray(Monitor[]::new);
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
      case Event.Saved saved when saved.server() >= 0 -> {
        ServerFacts server = facts.server(saved.server());
        server.onSaved(saved, facts);
        publish(it -> it.onSaved(server, saved));
      }
      case Event.Applied(int server, int index, Object command) ->
          onApplied(server, index, command);
      case Event.NetworkModeChanged(Event.NetworkMode mode, boolean isOn) ->
          facts.onNetworkModeChanged(mode, isOn);
      case Event.StateObserved(int server, int term, boolean _) when server >= 0 ->
          facts.server(server).onOpenTerm(term + 1);
      case Event.PartitionChanged partition -> facts.sides = partition.sides();
      default -> {}
    }
    publishEvent(recorded.event());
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
    publishEvent(recorded.event());
  }

  private void publishEvent(Event event) {
    ClientExchange request = facts.clientRequest().orElse(null);
    if (request != null) {
      switch (event) {
        case Event.Sent _ -> publish(it -> it.onClientRequestSent(request));
        case Event.Delivered _ -> publish(it -> it.onClientRequestDelivered(request));
        case Event.Answered _ -> publish(it -> it.onClientReplySent(request));
        case Event.Arrived _ -> publish(it -> it.onClientReplyReceived(request));
        default -> {}
      }
    }
    // Not through publish(), because this loop is the hottest code of all the monitors.
    for (Monitor monitor : activeMonitors) {
      try {
        monitor.onEvent(event);
      } catch (RuntimeException | Error thrown) {
        fail(monitor, thrown);
      }
    }
  }

  private void publish(Consumer<Monitor> call) {
    for (Monitor monitor : activeMonitors) {
      try {
        call.accept(monitor);
      } catch (RuntimeException | Error thrown) {
        fail(monitor, thrown);
      }
    }
  }

  private void onSent(Event.Sent sent) {
    RaftExchange rpc = classify(sent);
    RaftExchange preVote = preVotes.isEmpty() ? null : preVotes.get(sent.rpc());
    if (preVote != null && facts.server(preVote.from).isUp) {
      ServerFacts candidate = facts.server(preVote.from);
      publish(it -> it.onPreVoteSent(preVote, candidate));
      candidate.ownVoteRequests.add(preVote);
    }
    if (rpc == null || !facts.server(rpc.from).isUp) {
      return;
    }
    ServerFacts sender = facts.server(rpc.from);
    rpc.senderIncarnation = sender.incarnation;
    exchangesByRpc.put(sent.rpc(), rpc);
    if (rpc.isFromLeader()) {
      messageFacts.learnLeaderLog(rpc, sender);
    }
    publish(it -> it.onRequestSent(rpc, sender));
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
    if (rpc.isFromLeader()) {
      preVoteDetector.onLeading(rpc.from, rpc.term);
    }
    if (rpc.hasTerm()
        && (!rpc.isRequestVote() || preVoteDetector.isRealVote(rpc.from, sent.method(), rpc))) {
      return rpc;
    }
    facts.hasRpcsBeyondPaper = true;
    if (rpc.isRequestVote() || rpc.isPreVote()) {
      preVotes.put(sent.rpc(), rpc);
    } else {
      facts.hasUnrecognizedRpcs = true;
      customRpcs.put(sent.rpc(), rpc);
    }
    return null;
  }

  private void onDuplicate(Event.Sent copy) {
    RaftExchange rpc = classify(copy);
    if (rpc != null) {
      exchangesByRpc.put(copy.rpc(), rpc);
    }
    onDelivered(copy.rpc());
  }

  private void onDelivered(long rpcId) {
    RaftExchange preVote = preVotes.isEmpty() ? null : preVotes.get(rpcId);
    if (preVote != null) {
      preVote.deliveryEventNumber = facts.eventNumber();
    }
    RaftExchange customRpc = customRpcs.remove(rpcId);
    if (customRpc != null && customRpc.mayCarryEntries) {
      messageFacts.onCustomRpcDelivered(facts.server(customRpc.to));
    }
    RaftExchange rpc = exchangesByRpc.get(rpcId);
    if (rpc == null || rpc.deliveryEventNumber >= 0) {
      return; // not tracked, or already delivered
    }
    ServerFacts receiver = facts.server(rpc.to);
    messageFacts.recordReceiverState(rpc, receiver);
    publish(it -> it.onRequestDelivered(rpc, receiver));
    messageFacts.onRequestDelivered(rpc, receiver);
  }

  private void onReplySent(long rpcId, MessageJson reply) {
    RaftExchange preVote = preVotes.isEmpty() ? null : preVotes.remove(rpcId);
    if (preVote != null) {
      preVote.setReply(reply);
    }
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
    publish(it -> it.onReplySent(rpc, receiver));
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
      publish(it -> it.onReplyReceived(rpc, sender));
    }
  }

  /** Keeps tracking a Raft request that was delivered, because a reply may still be sent. */
  private void onLost(long rpcId, Event.Loss why) {
    customRpcs.remove(rpcId);
    if (why == Event.Loss.UNREACHABLE || why == Event.Loss.REQUEST_LOST) {
      exchangesByRpc.remove(rpcId);
      preVotes.remove(rpcId);
    }
  }

  private void onApplied(int server, int index, Object command) {
    if (server < 0 || !facts.server(server).isUp) {
      return;
    }
    ServerFacts serverFacts = facts.server(server);
    LogCommand parsed =
        commandsByText.computeIfAbsent(
            CommandReader.text(command).orElse(CommandReader.UNREADABLE),
            text -> new LogCommand(text, StandardRequests.readStandard(command)));
    publish(it -> it.onApplied(serverFacts, index, parsed));
    serverFacts.onApplied(index);
  }
}
