package labkit.cluster.environment;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.FloodDetector;
import labkit.events.MessageJson;
import labkit.events.WorkDone;
import labkit.simulator.Simulation;
import labrpc.hooks.NetworkObserver;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Records network activity as events, translating endpoint and server names to IDs. It runs several
 * times per RPC, so it avoids capturing lambdas, which are slow without the optimizing JIT.
 */
public final class NetworkRecorder implements NetworkObserver {

  private final EventLog events;
  private final @Nullable InFlightRpcs inFlightRpcs;
  private final CrashPoints crashPoints;
  private final FloodDetector floodDetector;
  private final LivelockDetector livelocks;
  private final OldRequests oldRequests = new OldRequests();
  private final Map<String, Caller> callers = new ConcurrentHashMap<>();
  private final Map<String, Integer> servers = new ConcurrentHashMap<>();
  private volatile Consumer<Request> requestWatcher = _ -> {};

  /**
   * A request that is about to be sent.
   *
   * @param to the receiver's ID
   * @param endName the name of the sender's endpoint
   * @param server the receiver's network name
   */
  @API(status = MAINTAINED)
  public record Request(
      long rpc, Caller from, int to, String method, byte[] bytes, String endName, String server) {}

  /**
   * @param inFlightRpcs for real-time deadlock detection; empty in a simulation
   * @param crashPoints told when a server sends or replies, so that a test can crash it just then
   * @param onFlood receives a message if a server floods a simulated network
   */
  public NetworkRecorder(
      EventLog events,
      Optional<InFlightRpcs> inFlightRpcs,
      CrashPoints crashPoints,
      LivelockDetector livelocks,
      Consumer<String> onFlood) {
    this.livelocks = livelocks;
    floodDetector = new FloodDetector(onFlood);
    this.events = events;
    this.inFlightRpcs = inFlightRpcs.orElse(null);
    this.crashPoints = crashPoints;
  }

  /** Past requests, which a test can deliver again as late duplicates. */
  public OldRequests oldRequests() {
    return oldRequests;
  }

  /** Shows each future request to the watcher before it is sent, so it can inject a fault. */
  public void watchRequests(Consumer<Request> watcher) {
    requestWatcher = watcher;
  }

  public void addEndpoint(String endName, Caller caller) {
    callers.put(endName, caller);
  }

  public void addServer(String serverName, int server) {
    servers.put(serverName, server);
  }

  @Override
  public void sent(long rpc, String endName, String serverName, String method, byte[] request) {
    Caller from = caller(endName);
    int to = server(serverName);
    events.details().addWork(WorkDone.ONE_RPC);
    if (inFlightRpcs != null) {
      inFlightRpcs.onCalled(rpc);
    }
    if (Simulation.isRunning()) { // a flood of messages would stall virtual time
      detectFlood(from, to, method);
      livelocks.onSent(rpc, from, to);
    }
    events.add(new Event.Sent(rpc, from, to, method, MessageJson.whole(request)));
    oldRequests.onSent(rpc, new OldRequests.OldRequest(endName, to, method, request));

    requestWatcher.accept(new Request(rpc, from, to, method, request, endName, serverName));
    if (from.kind() == Caller.Kind.SERVER) {
      crashPoints.onMoment(CrashPoints.Moment.SENT, from.number());
    }
  }

  @Override
  public void delivered(long rpc, String serverName) {
    if (inFlightRpcs != null) {
      inFlightRpcs.onHandlerStarted(rpc);
    }
    if (events.isOn()) {
      events.add(new Event.Delivered(rpc, server(serverName)));
    }
  }

  @Override
  public void answered(long rpc, String serverName, byte[] reply) {
    if (inFlightRpcs != null) {
      inFlightRpcs.onHandlerReturned(rpc);
    }
    int server = server(serverName);
    events.add(new Event.Answered(rpc, server, MessageJson.whole(reply)));
    livelocks.onAnswered(rpc, reply);
    oldRequests.onSettled(rpc); // the request may now be redelivered
    crashPoints.onMoment(CrashPoints.Moment.ANSWERED, server);
  }

  /** The network has redelivered a request. */
  @Override
  public void cameAgain(
      long copyId, String endName, String serverName, String method, byte[] request) {
    events.add(
        new Event.Redelivered(
            new Event.Sent(
                copyId, caller(endName), server(serverName), method, MessageJson.whole(request))));
  }

  @Override
  public void answeredAgain(long copyId, String serverName, byte[] reply) {
    events.add(new Event.Answered(copyId, server(serverName), MessageJson.whole(reply)));
    oldRequests.onRedeliveryAnswered(events.nowNanos(), reply);
  }

  @Override
  public void arrived(long rpc, String endName) {
    livelocks.onArrived(rpc);
    if (inFlightRpcs != null) {
      inFlightRpcs.onCallEnded(rpc);
    }
    if (events.isOn()) {
      events.add(new Event.Arrived(rpc, caller(endName)));
    }
  }

  @Override
  public void lost(long rpc, String endName, Loss why) {
    livelocks.onLost(rpc);
    if (inFlightRpcs != null) {
      inFlightRpcs.onCallEnded(rpc);
    }
    if (events.isOn()) {
      events.add(new Event.Lost(rpc, caller(endName), Event.Loss.valueOf(why.name())));
    }
    oldRequests.onSettled(rpc);
  }

  /** A network fault mode has been turned on or off. */
  @Override
  public void treats(Treatment mode, boolean isOn) {
    events.add(new Event.NetworkModeChanged(Event.NetworkMode.valueOf(mode.name()), isOn));
  }

  private void detectFlood(Caller from, int to, String method) {
    if (from.kind() == Caller.Kind.SERVER) {
      floodDetector.onServerMessage(
          events.nowNanos(), from.number(), to, method, crashPoints.appliedCount());
    } else {
      floodDetector.onClientRequest();
    }
  }

  /** An unregistered endpoint belongs to the test itself. */
  private Caller caller(String endName) {
    return callers.getOrDefault(endName, Caller.client(Caller.TESTER));
  }

  private int server(String serverName) {
    return servers.getOrDefault(serverName, Caller.TESTER);
  }
}
