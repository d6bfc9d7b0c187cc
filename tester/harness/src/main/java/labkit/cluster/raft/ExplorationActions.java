package labkit.cluster.raft;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import kvraft.rpc.Err;
import labkit.cluster.CheckFailedError;
import labkit.cluster.RaftGroup;
import labkit.cluster.TestRun;
import labkit.cluster.clients.Await;
import labkit.cluster.clients.RecordedStore;
import labkit.cluster.scripts.ScriptedNetwork;
import labkit.cluster.scripts.ScriptedServers;
import labkit.events.Caller;
import labkit.events.Plurals;
import labkit.script.Action;
import labkit.script.Action.AllowStall;
import labkit.script.Action.CallAtAnyPoint;
import labkit.script.Action.Connect;
import labkit.script.Action.EndStall;
import labkit.script.Action.ExpectAgreement;
import labkit.script.Action.ExpectAppliedAnywhere;
import labkit.script.Action.ExpectCaughtUp;
import labkit.script.Action.ExpectFinished;
import labkit.script.Action.ExpectNotApplied;
import labkit.script.Action.ExpectOneLeaderPerTerm;
import labkit.script.Action.ExpectRecovery;
import labkit.script.Action.ExpectRecoveryWithout;
import labkit.script.Action.Groups;
import labkit.script.Action.HoldAll;
import labkit.script.Action.HoldRequests;
import labkit.script.Action.KeepCalling;
import labkit.script.Action.Put;
import labkit.script.Action.SetClock;
import labkit.script.Action.ShutDown;
import labkit.script.Action.SnapshotAtAnyPoint;
import labkit.script.Action.StallPoint;
import labkit.script.Action.StopCalling;
import labkit.script.Action.StopHolding;
import labkit.script.Action.TakeSnapshot;
import labkit.script.Action.WaitForApply;
import labkit.script.Grammar;
import labkit.script.Scenario;
import labkit.script.Script;
import labkit.simulator.ThreadStall;
import org.apache.commons.lang3.ThreadUtils;
import org.apache.commons.lang3.function.Failable;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import raft.RaftState;

/**
 * Executes the actions that {@code make explore} uses in every lab, and checks the general rules by
 * which it judges a scenario. All other actions go to the lab's own performer.
 */
@API(status = MAINTAINED)
public final class ExplorationActions implements ScriptPlay.Performer {

  private static final Optional<String> NO_ERROR = Optional.empty();
  private static final double SLOW_CLOCK_RATE = 0.01;

  /** A clerk with several requests in flight may return before it has sent the last one. */
  private static final Duration LATE_REQUEST_WAIT = Duration.ofMillis(100);

  /** Long enough for an election, should the returning server depose the leader. */
  private static final Duration APPLY_WAIT = Duration.ofSeconds(3);

  /** Long enough for every connected server to hear from its leader. */
  private static final Duration HEARTBEAT_WAIT = Duration.ofMillis(300);

  /** Each call causes messages, and so more calls. */
  private static final int MAX_CALLS_AT_ANY_POINT = 20;

  /** The ID of a sharded service's store. */
  private static final int STORE = 0;

  private record Term(int group, int number) {}

  private final TestRun run = TestRun.current();
  private final Script script;
  private final ScriptedNetwork network;
  private final ScriptedServers servers;
  private final ScriptPlay.Performer lab;
  private final @Nullable ThreadStall stall;
  private final Map<Term, Integer> leaders = new HashMap<>();
  private final Set<Integer> slowServers = new TreeSet<>();
  private final Map<Integer, Integer> requestsByClient = new ConcurrentHashMap<>();
  private final BackgroundCalls background = new BackgroundCalls();
  private @Nullable IntConsumer caller;
  private @Nullable ClientActions<?> clients;
  private Duration operationLimit = Duration.ZERO;
  private int stallServer;

  /**
   * Wraps a lab's performer.
   *
   * @param packages the packages in whose code a thread may stall
   * @param lab also gets {@link ExpectRecovery} once the servers' faults have ended, so that it can
   *     end any others, and check the calls that it has made
   */
  public ExplorationActions(
      Script script,
      NetworkActions network,
      ServerActions servers,
      Set<String> packages,
      ScriptPlay.Performer lab) {
    this.script = script;
    this.network = network.scripted;
    this.servers = servers.scripted;
    this.lab = lab;
    int point = script.setting(StallPoint.class).map(StallPoint::number).orElse(Scenario.NO_STALL);
    stall =
        script.has(AllowStall.class) ? ThreadStall.install(packages, point, this::announce) : null;
  }

  /** A stall has begun or ended. Either way, the stalled thread is in the middle of something. */
  private void announce(String what) {
    run.step(what);
    background.onStall(stallServer);
  }

  /** Supports {@link Action.OfBackgroundCalls}. {@code call} gives a server one new operation. */
  public ExplorationActions withBackgroundCalls(IntConsumer call) {
    caller = call;
    return this;
  }

  private void call(int server) {
    Objects.requireNonNull(caller, "this lab has no background calls").accept(server);
  }

  private void askStateAndCall(int server) {
    for (RaftGroup group : servers.groups()) {
      Optional<RaftState> _ = group.state(server);
    }
    call(server);
  }

  private void takeSnapshot(int server) {
    Optional<String> _ = Failable.get(() -> lab.perform(new TakeSnapshot(server)));
  }

  /**
   * Includes clients in the checks. Once the faults end, each operation has this long to return.
   */
  public ExplorationActions withClients(ClientActions<?> actions, Duration limit) {
    clients = actions;
    operationLimit = limit;
    if (script.has(ExpectRecovery.class)) {
      network.requestListener =
          request -> {
            if (request.from().kind() != Caller.Kind.SERVER) {
              requestsByClient.merge(request.from().number(), 1, Integer::sum);
            }
          };
    }
    return this;
  }

  private ClientActions<?> clients() {
    return Objects.requireNonNull(clients, "this lab has no clients");
  }

  @Override
  public Optional<String> perform(Action action) throws InterruptedException {
    switch (action) {
      case AllowStall(int server) -> {
        Objects.requireNonNull(stall).watch(server);
        stallServer = server;
      }
      case EndStall() -> endStall();
      case KeepCalling(int server) -> background.stream(() -> call(server));
      case CallAtAnyPoint(int server) ->
          background.atAnyPoint(server, MAX_CALLS_AT_ANY_POINT, () -> askStateAndCall(server));
      case SnapshotAtAnyPoint(int server) ->
          background.atAnyPoint(server, Integer.MAX_VALUE, () -> takeSnapshot(server));
      case StopCalling() -> background.stop();
      case ShutDown() -> shutDown();
      case HoldAll link -> network.held.add(link);
      case HoldRequests kind -> network.held.add(kind);
      case StopHolding() -> network.held.stopHolding();
      case Put put when script.has(ExpectRecovery.class) -> startCheckedPut(put);
      case ExpectOneLeaderPerTerm() -> checkLeaders();
      case SetClock(int server, boolean isSlow) -> {
        return setClockRate(server, isSlow ? SLOW_CLOCK_RATE : 1);
      }
      case ExpectFinished(int client) -> {
        return clients().expectFinished(client);
      }
      case ExpectAppliedAnywhere(int server, String command) -> {
        return lab.perform(new ExpectNotApplied(server, command)).isPresent()
            ? NO_ERROR
            : Optional.of("S%d has not applied it".formatted(server));
      }
      case ExpectAgreement() when !hasLastingFaults() -> {
        return catchUpAndAgree();
      }
      case ExpectRecovery() -> {
        return recover();
      }
      case ExpectRecoveryWithout(List<Integer> away) -> {
        return recoverWithout(away);
      }
      case ExpectCaughtUp(int server) -> {
        return servers.describeLag(server);
      }
      case WaitForApply(int server) -> {
        int before = servers.applied(server);
        boolean _ = Await.until(APPLY_WAIT, () -> servers.applied(server) > before);
      }
      default -> {
        return lab.perform(action);
      }
    }
    return NO_ERROR;
  }

  private void shutDown() throws InterruptedException {
    endStall();
    background.stop();
    for (RaftGroup group : servers.groups()) {
      if (group instanceof RaftCluster cluster) {
        cluster.killAndCheckStopped();
      }
    }
  }

  private void endStall() {
    if (stall != null) {
      if (ThreadStall.isInProgress()) {
        for (RaftGroup group : servers.groups()) {
          Guarantees.of(group.servers()).ifPresent(it -> it.checker.watchClosely(stallServer));
        }
      }
      stall.end();
    }
  }

  private Optional<String> setClockRate(int id, double rate) {
    boolean _ = rate < 1 ? slowServers.add(id) : slowServers.remove(id);
    return servers.ifRunning(id, (group, server) -> group.clockRate(server, rate));
  }

  private void startCheckedPut(Put put) {
    RecordedStore clerk = clients().clerk(put.client());
    String what = "put %s %s %d".formatted(put.key(), put.value(), put.version());
    clients()
        .ask(
            put.client(),
            what,
            () -> {
              int before = requestsByClient.getOrDefault(clerk.client(), 0);
              BooleanSupplier hasRetried =
                  () -> requestsByClient.getOrDefault(clerk.client(), 0) > before + 1;
              Err result = clerk.put(put.key(), put.value(), put.version());
              if (result == Err.ErrMaybe && !hasRetried.getAsBoolean()) {
                ThreadUtils.sleepQuietly(LATE_REQUEST_WAIT);
                if (!hasRetried.getAsBoolean()) {
                  throw CheckFailedError.fatal(
                      "C%d got ErrMaybe for '%s', although its clerk did not retry",
                      put.client(), what);
                }
              }
              return result.name();
            });
  }

  private void checkLeaders() {
    for (RaftGroup group : servers.groups()) {
      for (int server : group.servers().all()) {
        int id = group.servers().id(server);
        group
            .state(server)
            .filter(RaftState::isLeader)
            .ifPresent(state -> {
              int first =
                  leaders.computeIfAbsent(
                      new Term(group.servers().number(), state.term()), _ -> id);
              if (first != id) {
                throw CheckFailedError.unsafe(
                    "term %d has two leaders: S%d and S%d", state.term(), first, id);
              }
            });
      }
    }
  }

  /** Calls must return before the final agreement, whose new operation could hide a stuck one. */
  private Optional<String> recover() throws InterruptedException {
    background.stop();
    endSlowness(List.of());
    servers.endFaults();
    network.removeFaults();
    Optional<String> problem = lab.perform(new ExpectRecovery());
    if (problem.isEmpty()) {
      problem = awaitClients("without faults");
    }
    checkLeaders();
    return problem.isPresent() ? problem : catchUpAndAgree();
  }

  private Optional<String> recoverWithout(List<Integer> away) throws InterruptedException {
    List<Majority> majorities =
        servers.groups().stream().map(group -> Majority.without(group, away)).toList();
    endSlowness(away);
    majorities.forEach(it -> servers.endFaultsOf(it.group().servers(), it.present()));
    network.removeFaults();
    for (Majority majority : majorities) {
      Optional<String> problem = majority.awaitLeader();
      if (problem.isPresent()) {
        return problem;
      }
    }
    background.stop(); // only now, because calls must not keep a server from timing out
    Thread.sleep(HEARTBEAT_WAIT);
    if (clients != null) {
      connectClients(majorities);
    }
    Optional<String> problem = awaitClients("with a connected majority");
    checkLeaders();
    if (problem.isEmpty()) {
      for (Majority majority : majorities) {
        majority.catchUpAndAgree();
      }
    }
    return problem;
  }

  /** A clerk needs no timeout, so it must not reach a server that may keep it waiting forever. */
  private void connectClients(List<Majority> majorities) throws InterruptedException {
    List<Integer> reachable = new ArrayList<>();
    if (script.has(Groups.class)) {
      reachable.add(STORE);
    }
    majorities.forEach(it -> reachable.addAll(it.responsiveIds()));
    for (int client = 0; client < Grammar.MAX_CLIENTS; client++) {
      Optional<String> _ = lab.perform(new Connect(client, reachable));
    }
  }

  private void endSlowness(List<Integer> except) {
    endStall();
    for (int id : slowServers.stream().filter(it -> !except.contains(it)).toList()) {
      Optional<String> _ = setClockRate(id, 1); // a crashed server restarts with a normal clock
    }
  }

  /**
   * Checks that the servers make progress without those that the script has cut off or crashed,
   * whose return could hide that a majority was stuck. After Lab 3, this applies only to a minority
   * that the script means to keep away.
   */
  void checkProgressOfMajority(String failurePrefix) throws InterruptedException {
    background.stop();
    Optional<List<Integer>> away =
        script.lines().stream()
            .<List<Integer>>mapMulti((line, found) -> {
              if (line.action() instanceof ExpectRecoveryWithout(List<Integer> ids)) {
                found.accept(ids);
              }
            })
            .filter(ids -> ids.stream().allMatch(servers::isAway))
            .findFirst();
    if (away.isPresent()) {
      String names = Plurals.list(away.get().stream().map(id -> "S" + id).toList());
      run.prefixFailures("%s; then, with only %s away, ".formatted(failurePrefix, names));
      recoverWithout(away.get())
          .ifPresent(problem -> {
            throw new CheckFailedError(problem, new StackTraceElement[0]);
          });
      return;
    }
    for (RaftGroup group : servers.groups()) {
      List<Integer> present = servers.connectedMajority(group.servers()).orElse(List.of());
      if (group instanceof RaftCluster cluster
          && !present.isEmpty()
          && present.size() < cluster.size()) {
        Majority majority = new Majority(group, present);
        run.step("checking that %s can make progress".formatted(majority.names()));
        run.prefixFailures(
            "%s; then, although %s are a connected majority, "
                .formatted(failurePrefix, majority.names()));
        endSlowness(List.of());
        present.forEach(cluster.servers()::resume);
        cluster.servers().connected().stream()
            .filter(it -> !present.contains(it))
            .forEach(cluster::disconnect);
        majority.catchUpAndAgree();
      }
    }
  }

  /** Whether the script may have caused a fault that outlasts {@code expect agreement}. */
  private boolean hasLastingFaults() {
    return script.has(HoldAll.class) || script.has(HoldRequests.class) || !slowServers.isEmpty();
  }

  private Optional<String> catchUpAndAgree() throws InterruptedException {
    background.stop();
    for (RaftGroup group : servers.groups()) {
      if (Guarantees.of(group.servers()).isPresent()) {
        servers.endFaults();
        Guarantees.checkCatchUp(group.servers());
      }
    }
    return lab.perform(new ExpectAgreement());
  }

  private Optional<String> awaitClients(String circumstances) throws InterruptedException {
    for (int client = 0; clients != null && client < clients.clerks().size(); client++) {
      Optional<String> problem = awaitClient(client);
      if (problem.isPresent()) {
        return Optional.of(
            "%s after %d s %s".formatted(problem.get(), operationLimit.toSeconds(), circumstances));
      }
    }
    return NO_ERROR;
  }

  private Optional<String> awaitClient(int client) throws InterruptedException {
    while (clients().unfinishedRequests(client) > 0) {
      int unfinished = clients().unfinishedRequests(client);
      if (!Await.until(operationLimit, () -> clients().unfinishedRequests(client) < unfinished)) {
        return clients().expectFinished(client);
      }
    }
    return NO_ERROR;
  }
}
