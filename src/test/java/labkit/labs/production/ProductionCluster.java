package labkit.labs.production;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import labkit.cluster.Cluster;
import labkit.cluster.Cluster.Net;
import labkit.cluster.ServerGroup;
import labkit.cluster.raft.Guarantees;
import production.rpc.ProductionRsm.Membership;
import raft.RaftState;

/** The machines of a Lab 6 test. The first few start as voters; a test may start the rest later. */
public final class ProductionCluster {

  /** The deadline for anything that may need an election. */
  public static final Duration RECOVERY = Duration.ofSeconds(10);

  /** Longer than any heartbeat interval that Lab 3 allows. */
  public static final Duration HEARTBEAT = Duration.ofMillis(300);

  /** Time for at least two of the longest election timeouts that Lab 3 allows. */
  public static final Duration ELECTIONS = Duration.ofSeconds(4);

  /** Enough Puts to make a server take a snapshot, if it takes any. */
  public static final int LOG_FULL = 30;

  private static final int MAX_RAFT_STATE = 1000;

  public final Cluster cluster;
  public final ServerGroup servers;
  public final Clients clients;
  public final Operator operator;

  /** The initial voters. */
  public final List<Integer> voters;

  private final Runnable resumeExtraFaults;

  /**
   * Starts the voters and prints the title.
   *
   * @param compacting the number of machines, counting from machine 0, that take snapshots
   */
  public ProductionCluster(String title, int voterCount, int machines, int compacting)
      throws InterruptedException {
    cluster =
        new Cluster(
            machines,
            Net.RELIABLE,
            (peers, me, disk) -> {
              int maxRaftState = me < compacting ? MAX_RAFT_STATE : -1;
              return new StoreServer(peers, me, disk, maxRaftState, first(voterCount)).asReplica();
            });
    resumeExtraFaults = cluster.suspendExtraFaults(); // they would derail a scenario
    servers = cluster.servers();
    clients = new Clients(cluster);
    operator = new Operator(cluster);
    voters = first(voterCount);
    Guarantees.watch(cluster)
        .ifPresent(it -> {
          it.setVoters(voters);
          it.setMaxRaftState(compacting < machines ? -1 : MAX_RAFT_STATE);
        });
    voters.forEach(servers::start);
    cluster.begin(title);
    if (machines > voterCount) {
      operator.expectMembership(
          0,
          new Membership(voters, List.of()),
          "does not start with firstVoters as its configuration");
    }
  }

  private static List<Integer> first(int count) {
    return IntStream.range(0, count).boxed().toList();
  }

  /** The initial voters, except these. */
  public List<Integer> except(Integer... excluded) {
    return voters.stream().filter(server -> !List.of(excluded).contains(server)).toList();
  }

  public boolean isLeader(int server) {
    return servers.raftState(server).filter(RaftState::isLeader).isPresent();
  }

  /** The term of a running server. */
  public int term(int server) {
    return servers.raftState(server).orElseThrow().term();
  }

  /** Waits until one of these running servers is the leader, and all of them are in its term. */
  public int awaitLeader(List<Integer> among) throws InterruptedException {
    AtomicInteger leader = new AtomicInteger();
    cluster.await(
        RECOVERY,
        () -> {
          leader.set(among.stream().filter(this::isLeader).findFirst().orElse(-1));
          return leader.get() >= 0 && among.stream().map(this::term).distinct().count() == 1;
        },
        "servers %s did not elect a leader".formatted(among));
    return leader.get();
  }

  /** Completes a Put of a new key, lets the followers hear of it, and returns the leader. */
  public int settle(String key) throws InterruptedException {
    clients.put(key, voters);
    Thread.sleep(HEARTBEAT);
    return awaitLeader(voters);
  }

  /**
   * Lets the other voters commit a Put behind a leader's back, then asks that leader for the key.
   * Its clock nearly stands still meanwhile, because otherwise CheckQuorum would hide a stale read.
   * Only the simulator can slow a clock.
   *
   * @param side the leader and the servers that it can still reach
   */
  public void readFromDeposedLeader(int leader, List<Integer> side) throws InterruptedException {
    servers.clockRate(leader, 0.01);
    servers.partition(side, except(leader));
    clients.put("unseen", except(leader));
    Future<?> get = clients.startGet("unseen", List.of(leader));
    cluster.tryAwait(ELECTIONS, get::isDone);
    servers.clockRate(leader, 1);
    cluster.tryAwait(HEARTBEAT, get::isDone); // in case it waits for its next heartbeat
    clients.checkLinearizable();
  }

  /**
   * Runs clients on a lossy network, while servers crash, are partitioned and get these actions.
   */
  public void runRandomFaults(List<Operator.Action> actions) throws InterruptedException {
    resumeExtraFaults.run();
    cluster.network().reliable(false);
    AtomicBoolean isOver = new AtomicBoolean();
    List<Future<?>> loops = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      loops.add(clients.startLoop("shared", servers.all(), isOver::get));
    }
    Random random = cluster.run().random();
    for (int step = 0; step < 80; step++) {
      int server = random.nextInt(servers.size());
      switch (random.nextInt(12)) {
        case 0 -> servers.partitionAtRandom();
        case 1, 2 -> servers.connectAll();
        case 3 -> {
          servers.crash(server);
          servers.start(server);
        }
        default -> {
          if (!actions.isEmpty()) {
            Operator.Action action = actions.get(random.nextInt(actions.size()));
            servers.all().stream()
                .filter(this::isLeader)
                .forEach(at -> operator.start(at, action, server));
          }
        }
      }
      Thread.sleep(random.nextInt(300));
    }
    isOver.set(true);
    servers.connectAll();
    cluster.network().reliable(true);
    clients.put("last", servers.all());
    cluster.await(
        RECOVERY,
        () -> loops.stream().allMatch(Future::isDone),
        "the faults ended, but the clients did not finish");
    Guarantees.checkCatchUp(servers);
    clients.get("shared", servers.all());
  }

  /** Checks the clients' history, and prints that the test has passed. */
  public void end() {
    clients.checkLinearizable();
    cluster.end();
  }
}
