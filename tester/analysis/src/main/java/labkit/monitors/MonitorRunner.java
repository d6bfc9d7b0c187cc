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

/**
 * Passes each event of a group of servers to all monitors, and updates the facts that they share.
 */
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
    sent = AllMonitors.thatOverride("sent", all);
    unread = AllMonitors.thatOverride("unread", all);
    delivered = AllMonitors.thatOverride("delivered", all);
    answered = AllMonitors.thatOverride("answered", all);
    arrived = AllMonitors.thatOverride("arrived", all);
    applied = AllMonitors.thatOverride("applied", all);
    event = AllMonitors.thatOverride("event", all);
  }

  /** Monitors that depend on time are left out if the servers may be held up by long pauses. */
  public enum Pace {
    STEADY,
    HELD_UP
  }

  /** Learns of a monitor that threw, and that receives no more events. */
  @FunctionalInterface
  interface FailureHandler {

    FailureHandler RETHROW =
        (monitor, thrown) -> {
          throw new IllegalStateException(monitor.getClass().getSimpleName() + " threw", thrown);
        };

    void monitorThrew(Monitor monitor, Throwable thrown);
  }

  /** There are other groups, too. */
  void isNotAlone() {
    subscribers().forEach(monitors -> monitors.removeIf(Monitor::needsOnlyGroup));
  }

  private Stream<List<Monitor>> subscribers() {
    return Stream.of(sent, unread, delivered, answered, arrived, applied, event);
  }

  private void tell(List<Monitor> monitors, Consumer<Monitor> call) {
    for (Monitor monitor : monitors) {
      try {
        call.accept(monitor);
      } catch (RuntimeException | Error thrown) {
        if (AllMonitors.isUsedByOthers(monitor)) {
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
    facts.happens(entry);
    switch (entry.event()) {
      case Event.Sent sent -> sent(sent);
      case Event.Delivered(long rpc, int _) -> delivered(rpc);
      case Event.CameAgain(Event.Sent copy) -> cameAgain(copy);
      case Event.Answered(long rpc, int _, MessageJson reply) -> answered(rpc, reply);
      case Event.Arrived(long rpc, Caller _) -> arrived(rpc);
      case Event.Lost(long rpc, Caller _, Event.Loss why) -> lost(rpc, why);
      case Event.Started(int server) -> facts.starts(server);
      case Event.Found found when found.server() >= 0 -> facts.peer(found.server()).found(found);
      case Event.Crashed(int server) -> facts.stops(server);
      case Event.Ended(int server) -> facts.stops(server);
      case Event.SnapshotMade(int _, int index, int bytes) -> facts.madeSnapshots.put(bytes, index);
      case Event.Saved saved when saved.server() >= 0 ->
          facts.peer(saved.server()).saved(saved, facts.madeSnapshots);
      case Event.Applied(int server, int index, Object command) -> applied(server, index, command);
      case Event.NetworkSet(Event.Treatment how, boolean isOn) -> facts.treats(how, isOn);
      default -> {}
    }
    tell(event, monitor -> monitor.event(entry.event()));
    if (entry.event() instanceof Event.SnapshotApplied(int server, int index) && server >= 0) {
      facts.peer(server).appliesSnapshot(index);
    }
    if (entry.event() instanceof Event.Accepted(int server, int _, int term)) {
      facts.peer(server).beginsToLead(term);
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
    if (rpc == null || !facts.peer(rpc.from).isUp) {
      return;
    }
    ServerFacts sender = facts.peer(rpc.from);
    rpc.senderStarts = sender.starts;
    exchanges.put(sent.rpc(), rpc);
    if (rpc.isLeaders()) {
      messages.leads(rpc, sender);
    }
    tell(this.sent, monitor -> monitor.sent(rpc, sender));
    messages.sent(rpc, sender);
  }

  /** Reads a request; null unless it is one of the paper's RPCs between servers and has a term. */
  private @Nullable RaftExchange read(Event.Sent sent) {
    RaftMessage.Kind kind = kinds.computeIfAbsent(sent.method(), RaftMessage::kind);
    facts.areRequestsPassedOn |=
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
    facts.areOtherTermsSent = true;
    if (!rpc.isVote() && !rpc.isPreVote()) {
      facts.areOthersSent = true;
      unreadRequests.put(sent.rpc(), rpc);
      tellUnread(rpc);
    }
    return null;
  }

  private void tellUnread(RaftExchange rpc) {
    tell(unread, monitor -> monitor.unread(facts.peer(rpc.from), facts.peer(rpc.to)));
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
      if (unreadRequest.mayBringEntries) {
        messages.unreadCame(facts.peer(unreadRequest.to));
      }
    }
    RaftExchange rpc = exchanges.get(number);
    if (rpc == null || rpc.deliveredAt >= 0) {
      return;
    }
    ServerFacts receiver = facts.peer(rpc.to);
    messages.comes(rpc, receiver);
    tell(delivered, monitor -> monitor.delivered(rpc, receiver));
    messages.delivered(rpc, receiver);
  }

  private void answered(long number, MessageJson reply) {
    RaftExchange rpc = exchanges.get(number);
    if (rpc == null || rpc.isAnswered) {
      return;
    }
    ServerFacts receiver = facts.peer(rpc.to);
    receiver.pending.remove(rpc);
    if (rpc.senderStarts == RaftExchange.NOBODY) {
      exchanges.remove(number);
    }
    if (!receiver.isUp || rpc.receiverStarts != receiver.starts) {
      return;
    }
    rpc.answer(reply);
    tell(answered, monitor -> monitor.answered(rpc, receiver));
    messages.answered(rpc, receiver);
  }

  private void arrived(long number) {
    RaftExchange rpc = exchanges.remove(number);
    if (rpc == null || !rpc.isAnswered) {
      return;
    }
    ServerFacts sender = facts.peer(rpc.from);
    if (sender.isUp && rpc.senderStarts == sender.starts) {
      messages.arrived(rpc, sender);
      tell(arrived, monitor -> monitor.arrived(rpc, sender));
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
    if (server < 0 || !facts.peer(server).isUp) {
      return;
    }
    ServerFacts known = facts.peer(server);
    LogCommand read = commands.read(command);
    tell(applied, monitor -> monitor.applied(known, index, read));
    known.applies(index);
  }
}
