package labkit.cluster;

import static org.apiguardian.api.API.Status.MAINTAINED;
import static org.apiguardian.api.API.Status.STABLE;

import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import labkit.cluster.clients.Await;
import labkit.cluster.environment.CrashPoints.Moment;
import labkit.cluster.environment.CrashPoints.Watch;
import labkit.cluster.environment.NetworkRecorder;
import labkit.cluster.environment.OperationRecorder;
import labkit.cluster.internal.ExtraFaults;
import labkit.events.Act;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.LogLine;
import labkit.events.RunDetails;
import labkit.events.ServerId;
import labkit.events.TestOutput;
import labkit.events.WorkDone;
import labkit.simulator.Simulation;
import labkit.simulator.choices.ChoiceKind;
import labrpc.Network;
import labrpc.hooks.FaultInjector;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A network with one or more groups of servers, and the starting point of every lab test.
 *
 * <pre>{@code
 * Cluster cluster = new Cluster(3, Net.UNRELIABLE, MyTest::startServer);
 * cluster.servers().startAll();
 * cluster.begin("Test: a server crashes");
 * Future<?> clients = cluster.startClients(3, client -> runClient(cluster, client));
 * Thread.sleep(500);
 * cluster.servers().crash(0);
 * clients.get();
 * cluster.end();
 * }</pre>
 *
 * <p>Create a cluster inside a test method of a {@link LabTest} class. Its servers and its network
 * are stopped when the test ends. Threading: thread-safe, except that one thread should call {@link
 * #begin} and {@link #end}.
 */
@API(status = STABLE)
public final class Cluster {

  /** How the network behaves at first. Change it later through {@link Cluster#network}. */
  public enum Net {
    /** Delivers every message to a reachable server without delay. */
    RELIABLE,
    /** Delays requests by up to 26 ms, and loses 10% of requests and 10% of replies. */
    UNRELIABLE
  }

  private static final DateTimeFormatter LOG_TIME =
      DateTimeFormatter.ofPattern("yyyy/MM/dd HH:mm:ss", Locale.ROOT);

  private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(2);

  private final TestRun run = TestRun.current();
  private final NetworkRecorder recorder =
      new NetworkRecorder(
          run.events(),
          run.parts().mode().inFlightRpcs,
          run.crashPoints(),
          run.parts().livelocks(),
          this::onFlood);
  private final Network network = new Network(faultInjector(), recorder);
  private final OperationRecorder operationRecorder =
      new OperationRecorder(run.events(), /* firstId= */ 0);
  private final ServerGroup servers;
  private final AtomicLong operationCount = new AtomicLong();
  private final AtomicInteger nextClientNumber = new AtomicInteger();

  // Guarded by this.
  private final Map<Integer, ServerGroup> groupsByNumber = new HashMap<>();
  private final List<ServerGroup> allGroups = new ArrayList<>();
  private final List<ClientConnections> connections = new ArrayList<>();
  private Optional<String> serverAboutToCrash = Optional.empty();
  private boolean isClosed;

  // Written by the thread that begins and ends the parts of the test.
  private long beginNanos;
  private int rpcsAtBegin;
  private long operationsAtBegin;

  /**
   * Creates a cluster with only group 0. No server runs until you call {@link ServerGroup#startAll}
   * or {@link ServerGroup#start(int)}.
   *
   * @param size the number of servers, including any spares that start later
   * @param net whether the network loses and delays messages
   * @param factory starts a server's code
   */
  public Cluster(int size, Net net, ServerFactory factory) {
    network.reliable(net == Net.RELIABLE);
    servers = add(0, size, factory);
    run.parts().threads().atEnd(this::close);
    ExtraFaults.begin(run, network, servers);
  }

  /** In a simulation, the simulator decides the network's faults. */
  private FaultInjector faultInjector() {
    return Simulation.isRunning()
        ? (decision, faultFreeValue, draw) ->
            Simulation.choose(ChoiceKind.valueOf(decision.name()), faultFreeValue, draw)
        : FaultInjector.of(run.random());
  }

  /** The test run that this cluster belongs to. */
  public TestRun run() {
    return run;
  }

  /**
   * The network, for changing its faults and counting its traffic. A test may rely on {@link
   * Network#reliable}, {@link Network#isReliable}, {@link Network#longReordering}, {@link
   * Network#longDelays}, {@link Network#duplicating}, {@link Network#rpcCount}, {@link
   * Network#totalRpcs} and {@link Network#totalBytes}; its other methods are for the kit.
   */
  public Network network() {
    run.checkNotTakenOver();
    return network;
  }

  /**
   * Shows each future request to the watcher before it is sent, so it can inject a fault.
   *
   * @hidden
   */
  @API(status = MAINTAINED)
  public void watchRequests(Consumer<NetworkRecorder.Request> watcher) {
    recorder.watchRequests(watcher);
  }

  /** The servers of group 0. */
  public ServerGroup servers() {
    run.checkNotTakenOver();
    return servers;
  }

  // ---- Groups

  /**
   * Adds a group of servers with empty disks. Start them with {@link ServerGroup#startAll}. The
   * servers of group 2, for example, have the network names {@code server-2-0}, {@code server-2-1}
   * and so on.
   *
   * @throws IllegalStateException if the group already exists
   */
  public ServerGroup addGroup(int group, int size, ServerFactory factory) {
    run.checkNotTakenOver();
    return add(group, size, factory);
  }

  private synchronized ServerGroup add(int number, int size, ServerFactory factory) {
    if (isClosed) {
      throw new IllegalStateException("the test is over");
    }
    if (number < 0 || number > ServerId.LAST_GROUP) {
      throw new IllegalArgumentException(
          "a group number must be between 0 and %,d, not %d"
              .formatted(ServerId.LAST_GROUP, number));
    }
    if (groupsByNumber.containsKey(number)) {
      throw new IllegalStateException("group %d already exists".formatted(number));
    }
    ServerGroup group = new ServerGroup(run, network, recorder, number, size, factory);
    if (number > 0) {
      run.events().add(new Event.GroupAdded(number, size));
    }
    if (size > 1 || number > 0) {
      run.events().details().addWork(WorkDone.PEERS_ADDED);
    }
    groupsByNumber.put(number, group);
    allGroups.add(group);
    return group;
  }

  /**
   * Returns a group by its number.
   *
   * @throws IllegalStateException if there is no such group
   */
  public synchronized ServerGroup group(int group) {
    run.checkNotTakenOver();
    ServerGroup found = groupsByNumber.get(group);
    if (found == null) {
      throw new IllegalStateException("there is no group " + group);
    }
    return found;
  }

  /**
   * Permanently crashes a group's servers and discards their disks. A new group may reuse the
   * number.
   *
   * @throws IllegalArgumentException for group 0, which cannot be removed
   */
  public void removeGroup(int group) {
    if (group == 0) {
      throw new IllegalArgumentException("group 0 cannot be removed");
    }
    ServerGroup leaving = group(group);
    leaving.crashAllPermanently();
    synchronized (this) {
      if (groupsByNumber.remove(group, leaving)) {
        run.events().add(new Event.GroupRemoved(group));
      }
    }
  }

  /** All of the test's groups, including removed ones. */
  synchronized List<ServerGroup> groups() {
    return List.copyOf(allGroups);
  }

  // ---- Clients

  /**
   * Creates the numbered client's connections, which can reach any group's servers by name.
   *
   * @hidden
   */
  @API(status = MAINTAINED)
  public synchronized ClientConnections makeConnections(int client) {
    ClientConnections created = new ClientConnections(network, recorder, run, client);
    connections.add(created);
    run.events().details().addWork(WorkDone.CLIENT_CONNECTED);
    serverAboutToCrash.ifPresent(created::keepRepliesAfterCrash);
    return created;
  }

  /**
   * Creates connections that the test itself uses.
   *
   * @hidden
   */
  @API(status = MAINTAINED)
  public ClientConnections makeConnections() {
    return makeConnections(Caller.TESTER);
  }

  /**
   * Creates an RPC endpoint to each server in group 0 for a client's clerk (client library).
   *
   * @param client the client's number, as given by {@link #startClients}; reports and the timeline
   *     attribute the RPCs to it
   */
  public ClerkConnections makeClerkEnds(int client) {
    List<String> names = servers.all().stream().map(servers::serverName).toList();
    return new ClerkConnections(makeConnections(client), run.events(), names);
  }

  /** Creates RPC endpoints for a clerk that the test itself uses. */
  public ClerkConnections makeClerkEnds() {
    return makeClerkEnds(Caller.TESTER);
  }

  /**
   * Crashes a server in group 0 right after it has sent the given number of further replies, to
   * clients or peers. This exposes a server that acknowledges something too early, which a crash at
   * a random moment rarely does. In a simulation, the last reply still arrives and the server does
   * nothing after sending it. In real time, the server may run slightly longer and the reply may be
   * lost.
   *
   * <p>If the server has not sent that many replies within 2 s, it is crashed anyway.
   */
  public void crashAfterAnswers(int server, int replies) throws InterruptedException {
    String name = servers.serverName(server);
    synchronized (this) { // before counting starts, because any reply could be the last
      serverAboutToCrash = Optional.of(name);
      connections.forEach(client -> client.keepRepliesAfterCrash(name));
    }
    Watch watch = run.crashPoints().watch(List.of(server), Moment.ANSWERED, replies);
    if (!watch.await(REPLY_TIMEOUT, servers::crash)) {
      servers.crash(server); // timed out
    }
  }

  /** The code that {@link Cluster#startClients} runs for each client. */
  @FunctionalInterface
  public interface Client {

    /** The body of a test's client. It runs on its own thread, and an exception fails the test. */
    void run(int client) throws Exception;
  }

  /**
   * Starts clients, numbered from 0. A later call continues the numbering. A client also stops when
   * {@link ClientHistory#call} gets no reply.
   *
   * @return a future that completes when these clients have stopped
   */
  public Future<?> startClients(int count, Client client) {
    int first = nextClientNumber.getAndAdd(count);
    return CompletableFuture.allOf(
        IntStream.range(first, first + count)
            .mapToObj(number -> run.fork("client-" + number, () -> runClient(client, number)))
            .toArray(CompletableFuture[]::new));
  }

  private static @Nullable Void runClient(Client client, int number) throws Exception {
    try {
      client.run(number);
    } catch (ClientHistory.NoAnswerException _) {
      // The client's server has crashed or is unreachable.
    }
    return null;
  }

  /**
   * Records operations for the timeline, a run's HTML visualization.
   *
   * @hidden
   */
  @API(status = MAINTAINED)
  public OperationRecorder operations() {
    return operationRecorder;
  }

  /**
   * Waits for a condition, and fails the test if it does not hold by the deadline. If faults that
   * the simulator adds (FAULTS=) use up the time, the wait starts over without them.
   *
   * @param failure what went wrong, such as "no leader was elected"; the limit is appended to it
   */
  public void await(Duration limit, BooleanSupplier condition, String failure)
      throws InterruptedException {
    Expect.expect(
        Await.byDeadline(this, limit, condition), "%s within %d ms", failure, limit.toMillis());
  }

  /** Waits for a condition that need not come true, and returns whether it did. */
  public boolean tryAwait(Duration limit, BooleanSupplier condition) throws InterruptedException {
    return Await.until(limit, condition);
  }

  /** Starts a part of the test, and prints its title. */
  public void begin(String title) {
    TestOutput.print(
        "%s (%s network)...".formatted(title, network.isReliable() ? "reliable" : "unreliable"));
    run.step(title);
    beginNanos = System.nanoTime();
    rpcsAtBegin = network.totalRpcs();
    operationsAtBegin = operationCount.get();
  }

  /** Ends the current part of the test, and prints that it passed. The verdict does not need it. */
  public void end() {
    if (run.isDecided()) {
      throw new IllegalStateException("the test has already failed on another thread");
    }
    try {
      servers.observer().onEnd();
    } catch (InterruptedException e) {
      throw CheckFailedError.interrupted(e);
    }
    RunDetails details = run.events().details();
    if (details.skipReason().isPresent() || details.undecidedCheck().isPresent()) {
      return; // such a run has not passed
    }
    run.passed("passed");
    WorkDone work =
        new WorkDone(network.totalRpcs() - rpcsAtBegin, operationCount.get() - operationsAtBegin);
    TestOutput.print(
        String.format(
            Locale.ROOT,
            "  ... Passed --  time %4.1fs #peers %d #RPCs %5d #Ops %4d",
            (System.nanoTime() - beginNanos) / 1e9,
            servers.size(),
            work.rpcs(),
            work.operations()));
  }

  /**
   * Prints a line prefixed with the time of day, as the course's tests do. In a simulation, the
   * prefix is the time since the run started.
   */
  public void log(String format, Object... args) {
    String text = String.format(format, args);
    run.step(text);
    String now =
        Simulation.isRunning()
            ? LogLine.time(run.events().nowNanos()).strip()
            : LOG_TIME.format(LocalDateTime.now());
    TestOutput.print(now + " " + text);
  }

  /** Whether the run is simulated. Only then can a test pause a server or change its clock. */
  public boolean isSimulated() {
    return Simulation.isRunning();
  }

  /** Whether the simulator adds faults to the test's own, as chosen by FAULTS= or by the seed. */
  public boolean hasExtraFaults() {
    return ExtraFaults.areRequested();
  }

  /**
   * Stops the pauses, slow writes, one-way partitions and duplicate requests that FAULTS= adds, for
   * a scenario that needs a stable leader. Any that are in progress end within a second.
   *
   * @return an action that resumes them
   */
  public Runnable suspendExtraFaults() {
    return ExtraFaults.suspend(network);
  }

  /**
   * Stops duplicating requests for a steady stream of commands. Run the result to resume that.
   *
   * @hidden
   */
  @API(status = MAINTAINED)
  public Runnable suspendDuplicates() {
    return ExtraFaults.suspend(network);
  }

  /**
   * Whether added faults or an unfair schedule may stall a server and make it fall behind.
   *
   * @hidden
   */
  @API(status = MAINTAINED)
  public boolean holdsServersUp() {
    return hasExtraFaults() || (Simulation.isRunning() && Simulation.isScheduleUnfair());
  }

  /**
   * Adds one to the #Ops figure that {@link #end} prints. A history does this for each call that it
   * records.
   */
  public void countOperation() {
    operationCount.incrementAndGet();
    run.events().details().addWork(WorkDone.ONE_OPERATION);
  }

  /** A server has flooded the network: fails the test and aborts the calls instead of waiting. */
  private void onFlood(String message) {
    run.events().diagnosis().subjects().suspect(Act.RESENT);
    run.fail(new CheckFailedError(message));
    network.cleanup();
  }

  /** Stops the servers and the network, which releases any threads that are blocked in a call. */
  private void close() {
    synchronized (this) {
      isClosed = true;
    }
    groups().forEach(ServerGroup::close);
    network.cleanup();
  }

  static String randomEndpointName(Random random) {
    return Long.toHexString(random.nextLong());
  }
}
