package labkit.monitors;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.EventListener;
import labkit.events.MessageJson;
import labkit.events.RecordedEvent;
import labkit.events.Violation;
import labkit.monitors.facts.ClusterFacts;
import labkit.monitors.facts.CommandReader;
import labkit.monitors.facts.FactsFromMessages;
import labkit.monitors.facts.LogCommand;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;
import labkit.timeline.PreVoteMarks;
import labkit.timeline.RaftMessage;
import org.jspecify.annotations.Nullable;

/** Runs all monitors on the events of one group of servers. */
public final class MonitorRunner implements EventListener {

  private static final Monitor SWITCHED_OFF = new Monitor() {};

  private final ClusterFacts facts = new ClusterFacts();
  private final FactsFromMessages messages = new FactsFromMessages(facts);
  private final CommandReader commands = new CommandReader();
  private final PreVoteMarks preVotes = new PreVoteMarks();
  private final Map<Long, RaftExchange> exchanges = new HashMap<>();
  private final Map<String, RaftMessage.Kind> kinds = new HashMap<>();

  /** The requests between servers that cannot be read, and that were not delivered yet. */
  private final Map<Long, RaftExchange> unreadRequests = new HashMap<>();

  // The monitors that want to see each kind of event.
  private final List<Monitor> sent;
  private final List<Monitor> unread;
  private final List<Monitor> delivered;
  private final List<Monitor> answered;
  private final List<Monitor> arrived;
  private final List<Monitor> applied;
  private final List<Monitor> event;

  private final FailureHandler onFailure;

  /** Creates monitors whose exceptions reach the caller. */
  public MonitorRunner(Pace pace) {
    this(pace, FailureHandler.RETHROW);
  }

  MonitorRunner(Pace pace, FailureHandler onFailure) {
    this.onFailure = onFailure;
    List<Monitor> all = AllMonitors.of(facts, pace);
    sent = AllMonitors.thatOverride("onRequestSent", all);
    unread = AllMonitors.thatOverride("onUnknownMessage", all);
    delivered = AllMonitors.thatOverride("onRequestDelivered", all);
    answered = AllMonitors.thatOverride("onReplySent", all);
    arrived = AllMonitors.thatOverride("onReplyReceived", all);
    applied = AllMonitors.thatOverride("onApplied", all);
    event = AllMonitors.thatOverride("onEvent", all);
  }

  /** Whether servers may be paused for long. If so, monitors with timeouts are not run. */
  public enum Pace {
    STEADY,
    HELD_UP
  }

  /** Is notified when a monitor throws. That monitor receives no further events. */
  @FunctionalInterface
  interface FailureHandler {

    FailureHandler RETHROW =
        (monitor, thrown) -> {
          throw new IllegalStateException(monitor.getClass().getSimpleName() + " threw", thrown);
        };

    void monitorThrew(Monitor monitor, Throwable thrown);
  }

  /** There are other groups, too. */
  void dropSingleGroupMonitors() {
    subscribers().forEach(monitors -> monitors.removeIf(Monitor::requiresSingleGroup));
  }

  private Stream<List<Monitor>> subscribers() {
    return Stream.of(sent, unread, delivered, answered, arrived, applied, event);
  }

  private void tell(List<Monitor> monitors, Consumer<Monitor> call) {
    for (Monitor monitor : monitors) {
      try {
        call.accept(monitor);
      } catch (RuntimeException | Error thrown) {
        if (AllMonitors.isSharedTracker(monitor)) {
          throw thrown;
        }
        // Replaced rather than removed, because this loop is iterating over one of the lists.
        subscribers().forEach(list -> Collections.replaceAll(list, monitor, SWITCHED_OFF));
        onFailure.monitorThrew(monitor, thrown);
      }
    }
  }

  @Override
  public void take(RecordedEvent entry) {
    facts.advance(entry);
    switch (entry.event()) {
      case Event.Sent sent -> sent(sent);
      case Event.Delivered(long rpc, int _) -> delivered(rpc);
      case Event.CameAgain(Event.Sent copy) -> cameAgain(copy);
      case Event.Answered(long rpc, int _, MessageJson reply) -> answered(rpc, reply);
      case Event.Arrived(long rpc, Caller _) -> arrived(rpc);
      case Event.Lost(long rpc, Caller _, Event.Loss why) -> lost(rpc, why);
      case Event.Started(int server) -> facts.onServerStarted(server);
      case Event.Found found when found.server() >= 0 ->
          facts.server(found.server()).onStateRestored(found);
      case Event.Crashed(int server) -> facts.onServerStopped(server);
      case Event.Ended(int server) -> facts.onServerStopped(server);
      case Event.SnapshotMade(int _, int index, int bytes) ->
          facts.snapshotIndexBySize.put(bytes, index);
      case Event.Saved saved when saved.server() >= 0 ->
          facts.server(saved.server()).onSaved(saved, facts.snapshotIndexBySize);
      case Event.Applied(int server, int index, Object command) -> applied(server, index, command);
      case Event.NetworkSet(Event.Treatment how, boolean isOn) -> facts.onNetworkSet(how, isOn);
      default -> {}
    }
    tell(event, monitor -> monitor.onEvent(entry.event()));
    if (entry.event() instanceof Event.SnapshotApplied(int server, int index) && server >= 0) {
      facts.server(server).onSnapshotApplied(index);
    }
    if (entry.event() instanceof Event.Accepted(int server, int _, int term)) {
      facts.server(server).becomeLeader(term);
    }
  }

  @Override
  public void end() {}

  @Override
  public List<Violation> latest() {
    return facts.latestViolations();
  }

  @Override
  public List<Violation> violations() {
    return facts.violations();
  }

  private void sent(Event.Sent sent) {
    RaftExchange rpc = read(sent);
    if (rpc == null || !facts.server(rpc.from).isUp) {
      return;
    }
    ServerFacts sender = facts.server(rpc.from);
    rpc.senderStarts = sender.starts;
    exchanges.put(sent.rpc(), rpc);
    if (rpc.isLeaders()) {
      messages.learnLeaderLog(rpc, sender);
    }
    tell(this.sent, monitor -> monitor.onRequestSent(rpc, sender));
    messages.onRequestSent(rpc, sender);
  }

  /** Reads a request; null unless it is one of the paper's RPCs between servers and has a term. */
  private @Nullable RaftExchange read(Event.Sent sent) {
    RaftMessage.Kind kind = kinds.computeIfAbsent(sent.method(), RaftMessage::kind);
    facts.areRequestsForwarded |=
        kind == RaftMessage.Kind.CLIENT && sent.from().kind() == Caller.Kind.SERVER;
    if (kind == RaftMessage.Kind.CLIENT
        || sent.from().kind() != Caller.Kind.SERVER
        || sent.to() < 0) {
      return null;
    }
    RaftExchange rpc = new RaftExchange(sent, kind);
    if (rpc.tellsTerm() && (!rpc.isVote() || preVotes.isVote(rpc.from, rpc))) {
      return rpc;
    }
    facts.hasCustomTermRpcs = true;
    if (!rpc.isVote() && !rpc.isPreVote()) {
      facts.hasCustomRpcs = true;
      unreadRequests.put(sent.rpc(), rpc);
      tellUnread(rpc);
    }
    return null;
  }

  private void tellUnread(RaftExchange rpc) {
    tell(unread, monitor -> monitor.onUnknownMessage(facts.server(rpc.from), facts.server(rpc.to)));
  }

  /** The network delivers a copy of a request. No reply to it reaches the sender. */
  private void cameAgain(Event.Sent copy) {
    RaftExchange rpc = read(copy);
    if (rpc != null) {
      exchanges.put(copy.rpc(), rpc);
    }
    delivered(copy.rpc());
  }

  private void delivered(long number) {
    RaftExchange unreadRequest = unreadRequests.remove(number);
    if (unreadRequest != null) {
      tellUnread(unreadRequest);
      if (unreadRequest.mayCarryEntries) {
        messages.onUnknownMessage(facts.server(unreadRequest.to));
      }
    }
    RaftExchange rpc = exchanges.get(number);
    if (rpc == null || rpc.deliveredEvent >= 0) {
      return;
    }
    ServerFacts receiver = facts.server(rpc.to);
    messages.recordReceiverState(rpc, receiver);
    tell(delivered, monitor -> monitor.onRequestDelivered(rpc, receiver));
    messages.onRequestDelivered(rpc, receiver);
  }

  private void answered(long number, MessageJson reply) {
    RaftExchange rpc = exchanges.get(number);
    if (rpc == null || rpc.hasReply) {
      return;
    }
    ServerFacts receiver = facts.server(rpc.to);
    receiver.pending.remove(rpc);
    if (rpc.senderStarts == RaftExchange.DUPLICATE) {
      exchanges.remove(number);
    }
    if (!receiver.isUp || rpc.receiverStarts != receiver.starts) {
      return;
    }
    rpc.setReply(reply);
    tell(answered, monitor -> monitor.onReplySent(rpc, receiver));
    messages.onReplySent(rpc, receiver);
  }

  private void arrived(long number) {
    RaftExchange rpc = exchanges.remove(number);
    if (rpc == null || !rpc.hasReply) {
      return;
    }
    ServerFacts sender = facts.server(rpc.from);
    if (sender.isUp && rpc.senderStarts == sender.starts) {
      messages.onReplyReceived(rpc, sender);
      tell(arrived, monitor -> monitor.onReplyReceived(rpc, sender));
    }
  }

  /** Keeps a request that was delivered, because the server may still answer it. */
  private void lost(long number, Event.Loss why) {
    unreadRequests.remove(number);
    if (why == Event.Loss.UNREACHABLE || why == Event.Loss.REQUEST_LOST) {
      exchanges.remove(number);
    }
  }

  private void applied(int server, int index, Object command) {
    if (server < 0 || !facts.server(server).isUp) {
      return;
    }
    ServerFacts known = facts.server(server);
    LogCommand read = commands.read(command);
    tell(applied, monitor -> monitor.onApplied(known, index, read));
    known.onApplied(index);
  }
}
