package labkit.labs.production;

import static labkit.labs.production.ProductionCluster.RECOVERY;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import labkit.cluster.Cluster;
import labkit.cluster.Expect;
import labkit.cluster.ServerGroup;
import labkit.cluster.raft.Guarantees;
import production.rpc.ProductionRsm.Membership;
import production.rpc.ProductionRsm.Outcome;
import raft.RaftState;

/**
 * A cluster on which a script makes single calls, without retries. Whatever a call returns must be
 * true, and every call must return in the end.
 */
public final class DirectCalls {

  /** A script may write many keys just to fill the log, so only the first few are read back. */
  private static final int KEYS_READ_BACK = 5;

  private record Call(int server, String description, Future<?> result) {}

  public final Cluster cluster;
  private final Clients clients;
  private final Operator operator;
  private final ChangeHistory changes;
  private final List<Call> calls = new ArrayList<>();
  private final Set<String> keys = new LinkedHashSet<>();
  private int progressChecks;

  /** Starts all machines. The first few are the voters. */
  public DirectCalls(String title, int machines, int voterCount, int maxRaftState) {
    List<Integer> voters = IntStream.range(0, voterCount).boxed().toList();
    cluster =
        new Cluster(
            machines,
            Cluster.Net.RELIABLE,
            (peers, me, disk) ->
                new StoreServer(peers, me, disk, maxRaftState, voters).asReplica());
    Guarantees.watch(cluster)
        .ifPresent(it -> {
          it.setVoters(voters);
          it.setMaxRaftState(maxRaftState);
        });
    clients = new Clients(cluster);
    operator = new Operator(cluster);
    changes = new ChangeHistory(new Membership(voters, List.of()));
    cluster.servers().startAll();
    cluster.begin(title);
  }

  public void write(int server, String key) {
    keys.add(key);
    calls.add(new Call(server, "submit(Put " + key + ")", clients.tryPut(key, server)));
  }

  public void read(int server, String key) {
    calls.add(new Call(server, "read(Get " + key + ")", clients.tryGet(key, server)));
  }

  public void slowDown(int server) {
    Expect.expect(cluster.servers().isRunning(server), "S%d is not running", server);
    operator.slowDown(server);
  }

  public void transfer(int server, int target) {
    Operator.Action action = Operator.Action.TRANSFER;
    calls.add(new Call(server, action.describe(target), operator.start(server, action, target)));
  }

  public void change(int server, Operator.Action action, int target) {
    CompletableFuture<Outcome> result = operator.start(server, action, target);
    changes.add(server, action, target, result);
    calls.add(new Call(server, action.describe(target), result));
  }

  /** Names a call on this server that has not returned, if there is one. */
  public Optional<String> describePendingCall(int server) {
    calls.removeIf(call -> call.result.isDone());
    return calls.stream()
        .filter(call -> call.server == server)
        .findFirst()
        .map(call -> "%s on S%d has not returned".formatted(call.description, server));
  }

  /** With all servers connected, waits for the calls, and names one that does not return. */
  public Optional<String> awaitAll() throws InterruptedException {
    for (int server : cluster.servers().all()) {
      if (!cluster.tryAwait(RECOVERY, () -> describePendingCall(server).isEmpty())) {
        return describePendingCall(server)
            .map(found -> "%s after %d s without faults".formatted(found, RECOVERY.toSeconds()));
      }
    }
    return Optional.empty();
  }

  public Optional<String> describeUncommittedChange() {
    return changes.describeFirstWithoutOk();
  }

  public void checkProgress() throws InterruptedException {
    progressChecks++;
    clients.put("progress " + progressChecks, cluster.servers().connected());
  }

  /** Checks that these servers complete a Put and a Get. */
  public void checkReadsAndWrites(List<Integer> asked) throws InterruptedException {
    String key = "progress " + ++progressChecks;
    clients.put(key, asked);
    clients.get(key, asked);
  }

  /** Checks that the service works, has lost nothing, and has the members that it should have. */
  public void checkAgreement() throws InterruptedException {
    List<Integer> all = cluster.servers().all();
    for (String key : keys.stream().limit(KEYS_READ_BACK).toList()) {
      clients.get(key, all);
    }
    checkProgress();
    clients.checkLinearizable();
    if (!changes.isEmpty()) {
      checkMembership();
    }
  }

  /** The Put has committed or overwritten every earlier change, so the leader's view is final. */
  private void checkMembership() throws InterruptedException {
    AtomicInteger leader = new AtomicInteger();
    cluster.await(
        RECOVERY, () -> leader.updateAndGet(_ -> newestLeader()) >= 0, "no leader was elected");
    Membership settled = operator.membership(leader.get());
    Expect.expect(
        !settled.learners().contains(leader.get()),
        "S%d is the leader, although it is a learner",
        leader.get());
    for (int server : cluster.servers().all()) {
      changes.check(server, settled);
      if (settled.voters().contains(server) || settled.learners().contains(server)) {
        operator.expectMembership(server, settled, "does not have the leader's configuration");
      }
    }
  }

  /** A leader that has applied as much as any server, unlike a deposed one; -1 if there is none. */
  private int newestLeader() {
    ServerGroup servers = cluster.servers();
    int applied = servers.all().stream().mapToInt(servers::applied).max().orElseThrow();
    return servers.all().stream()
        .filter(server -> servers.applied(server) == applied)
        .filter(server -> servers.raftState(server).filter(RaftState::isLeader).isPresent())
        .findFirst()
        .orElse(-1);
  }

  public void end() {
    clients.checkLinearizable();
    cluster.end();
  }
}
