package labkit.cluster.environment;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.MessageJson;
import labkit.events.MessageRate;
import labkit.simulator.Simulation;
import labrpc.NetworkObserver;

/**
 * Records what happens on the network in the events of the test. The network knows only names; this
 * class knows which client or server has each name.
 */
public final class NetworkRecorder implements NetworkObserver {

  private final EventLog events;
  private final Optional<OpenRpcs> open;
  private final CrashPoints crashPoints;
  private final MessageRate rate;
  private final OldRequests oldRequests = new OldRequests();
  private final Map<String, Caller> callers = new ConcurrentHashMap<>();
  private final Map<String, Integer> servers = new ConcurrentHashMap<>();
  private volatile Consumer<Request> watch = _ -> {};

  /** A request that is about to leave. */
  public record Request(
      long rpc, Caller from, int to, String method, byte[] bytes, String endName, String server) {}

  /**
   * @param open counts the RPCs that are under way, if that is needed
   * @param flooded gets a complaint about a server that floods the network of a simulation
   */
  public NetworkRecorder(
      EventLog events, Optional<OpenRpcs> open, CrashPoints crashPoints, Consumer<String> flooded) {
    rate = new MessageRate(flooded);
    this.events = events;
    this.open = open;
    this.crashPoints = crashPoints;
  }

  public OldRequests oldRequests() {
    return oldRequests;
  }

  /**
   * Shows every future request to the watcher before it is sent, so that the watcher can inject a
   * fault.
   */
  public void watchRequests(Consumer<Request> watcher) {
    watch = watcher;
  }

  /** Sets who makes the calls of an end. */
  public void addEnd(String endName, Caller caller) {
    callers.put(endName, caller);
  }

  /** Sets the number of the server that has this name on the network. */
  public void addServer(String serverName, int server) {
    servers.put(serverName, server);
  }

  @Override
  public void sent(long rpc, String endName, String serverName, String method, byte[] request) {
    open.ifPresent(rpcs -> rpcs.called(rpc));
    if (Simulation.isRunning()) { // in real time a flood cannot stop the clock
      count(caller(endName), server(serverName), method);
    }
    record(() ->
        new Event.Sent(
            rpc, caller(endName), server(serverName), method, MessageJson.whole(request)));
    oldRequests.sent(rpc, new OldRequests.Old(endName, server(serverName), method, request));
    Caller from = caller(endName);
    watch.accept(new Request(rpc, from, server(serverName), method, request, endName, serverName));
    if (from.kind() == Caller.Kind.SERVER) {
      crashPoints.happens(CrashPoints.Moment.SENT, from.number());
    }
  }

  @Override
  public void delivered(long rpc, String serverName) {
    open.ifPresent(rpcs -> rpcs.handled(rpc));
    record(() -> new Event.Delivered(rpc, server(serverName)));
  }

  @Override
  public void answered(long rpc, String serverName, byte[] reply) {
    open.ifPresent(rpcs -> rpcs.answered(rpc));
    record(() -> new Event.Answered(rpc, server(serverName), MessageJson.whole(reply)));
    oldRequests.settled(rpc);
    crashPoints.happens(CrashPoints.Moment.ANSWERED, server(serverName));
  }

  @Override
  public void cameAgain(
      long copy, String endName, String serverName, String method, byte[] request) {
    events.add(
        new Event.CameAgain(
            new Event.Sent(
                copy, caller(endName), server(serverName), method, MessageJson.whole(request))));
  }

  @Override
  public void answeredAgain(long copy, String serverName, byte[] reply) {
    events.add(new Event.Answered(copy, server(serverName), MessageJson.whole(reply)));
    oldRequests.answered(events.nowNanos(), reply);
  }

  @Override
  public void arrived(long rpc, String endName) {
    open.ifPresent(rpcs -> rpcs.ended(rpc));
    record(() -> new Event.Arrived(rpc, caller(endName)));
  }

  @Override
  public void lost(long rpc, String endName, Loss why) {
    open.ifPresent(rpcs -> rpcs.ended(rpc));
    record(() -> new Event.Lost(rpc, caller(endName), Event.Loss.valueOf(why.name())));
    oldRequests.settled(rpc);
  }

  @Override
  public void treats(Treatment treatment, boolean isOn) {
    events.add(new Event.NetworkSet(Event.Treatment.valueOf(treatment.name()), isOn));
  }

  /** Most runs of a sweep record nothing. */
  private void record(Supplier<Event> event) {
    if (events.isOn()) {
      events.add(event.get());
    }
  }

  private void count(Caller from, int to, String method) {
    if (from.kind() == Caller.Kind.SERVER) {
      rate.sends(events.nowNanos(), from.number(), to, method, crashPoints.applied());
    } else {
      rate.asked();
    }
  }

  /** An end that was never added is the test's own. */
  private Caller caller(String endName) {
    return callers.getOrDefault(endName, Caller.client(Caller.TESTER));
  }

  private int server(String serverName) {
    return servers.getOrDefault(serverName, Caller.TESTER);
  }
}
