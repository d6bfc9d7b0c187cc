package shardkv;

import static shardkv.ShardTestSteps.FIRST_GROUP;

import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import labkit.cluster.ClientConnections;
import labkit.cluster.Cluster.Net;
import labkit.cluster.LabTest;
import labkit.cluster.ServerGroup;
import labkit.cluster.clients.RelaySteps;
import labkit.cluster.clients.RequestRelay;
import labkit.cluster.clients.Rounds;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Test;

/**
 * Not the course's, but run with its tests: what {@link ShardService} promises and no other test
 * asks for. Each test names its promise. A controller of the solution makes the moves, whatever it
 * sends; the test repeats its requests, or disturbs the group that gets one.
 */
@LabTest
class ContractShardTest extends ShardTestSolution {

  private static final int SHORT_LOG = 100;
  private static final int CHANGES = 4;

  private static final int CUT_MS = 1_000;

  /** Which requests to groups arrive once more after a change. */
  private enum Again {
    NONE,
    OF_THIS_CHANGE,
    OF_ALL_CHANGES
  }

  /** Makes the way from a controller to the groups. */
  @FunctionalInterface
  private interface Way {
    RequestRelay of(ShardTestCluster cluster, ClientConnections connections);
  }

  // Promise (ShardService): each step of a move may come again, and changes nothing then.
  @Test
  void TestContractRepeatedSteps5B() throws Exception {
    moveToAndFro(
        "Test contract, not the course's (5B): steps that come again",
        NO_SNAPSHOTS,
        Again.OF_THIS_CHANGE,
        (_, connections) ->
            request -> {
              if (!StepTestLog.isToStore(request)) {
                request.sendBy(connections); // this reply is lost
              }
              return request.sendBy(connections);
            });
  }

  // Promise (ShardService): a group knows which shards it has, also after a restart from a
  // snapshot.
  @Test
  void TestContractRestarts5B() throws Exception {
    moveToAndFro(
        "Test contract, not the course's (5B): restarts between the steps",
        SHORT_LOG,
        Again.NONE,
        (cluster, connections) ->
            disturbed(
                cluster,
                connections,
                (group, _) -> {
                  cluster.cluster().group(group).crashAll();
                  cluster.cluster().group(group).startAll();
                }));
  }

  // Promise (ShardService): a step is done when a majority of the group knows it. The leader that
  // is asked may be cut off from the others, and another one be elected.
  @Test
  void TestContractCutLeader5B() throws Exception {
    AtomicBoolean isCut = new AtomicBoolean();
    moveToAndFro(
        "Test contract, not the course's (5B): leaders are cut off between the steps",
        NO_SNAPSHOTS,
        Again.NONE,
        (cluster, connections) ->
            disturbed(
                cluster,
                connections,
                (group, server) -> {
                  if (isCut.compareAndSet(false, true)) {
                    ServerGroup servers = cluster.cluster().group(group);
                    servers.disconnect(server);
                    cluster.cluster().run().fork("heal", () -> heal(servers, server, isCut));
                  }
                }));
  }

  private static boolean heal(ServerGroup servers, int server, AtomicBoolean isCut)
      throws InterruptedException {
    Thread.sleep(CUT_MS);
    servers.connect(server);
    isCut.set(false);
    return true;
  }

  // Promise (ShardService): a group remembers the newest number of each shard, also over a restart
  // from a snapshot, and refuses older ones.
  @Test
  void TestContractOldSteps5C() throws Exception {
    moveToAndFro(
        "Test contract, not the course's (5C): steps that come late",
        SHORT_LOG,
        Again.OF_ALL_CHANGES,
        (_, connections) -> request -> request.sendBy(connections));
  }

  /** A group answers no step before it has a leader. */
  private static void restart(ShardTestCluster cluster, int group) throws InterruptedException {
    cluster.cluster().group(group).crashAll();
    cluster.cluster().group(group).startAll();
    cluster.awaitLeader(group);
  }

  /** What happens to a group just before it gets a request. */
  @FunctionalInterface
  private interface Fault {
    void occur(int group, int server);
  }

  /** Each fault comes after twice as many requests as the one before, so that a change ends. */
  private static RequestRelay disturbed(
      ShardTestCluster cluster, ClientConnections connections, Fault fault) {
    RelaySteps faults = new RelaySteps();
    AtomicInteger requests = new AtomicInteger();
    AtomicInteger next = new AtomicInteger(cluster.cluster().run().random().nextInt(1, 6));
    return request -> {
      if (!StepTestLog.isToStore(request)) {
        String[] name = StringUtils.split(request.server(), '-');
        int group = Integer.parseInt(name[1]);
        int server = Integer.parseInt(name[2]);
        boolean isToLeader = cluster.leaderOf(group).equals(Optional.of(server));
        if (isToLeader && requests.incrementAndGet() == next.get()) {
          next.set(3 * next.get() + 1);
          RelaySteps.await(faults.add(Executors.callable(() -> fault.occur(group, server))));
        }
      }
      return request.sendBy(connections);
    };
  }

  /**
   * A group joins and leaves again and again. After each change, clients that know the old
   * configuration write.
   */
  private void moveToAndFro(String title, int maxRaftState, Again again, Way way) throws Exception {
    ShardTestCluster cluster = open(Net.RELIABLE, maxRaftState, title);
    ShardTestSteps steps = new ShardTestSteps(cluster);
    cluster.startGroup(SECOND);
    MovingTestKeys keys = new MovingTestKeys(steps);
    StepTestLog log = new StepTestLog();
    keys.writeAndRead();
    for (int _ : Rounds.upTo(CHANGES)) {
      log = again == Again.OF_ALL_CHANGES ? log : new StepTestLog();
      keys.learn();
      ClientConnections connections = cluster.makeConnections();
      ShardTestSteps.joinOrLeave(
          cluster
              .makeController(
                  connections, log.around(way.of(cluster, connections)).over(connections))
              .controller(),
          SECOND);
      keys.writeAndRead();
      if (again == Again.OF_ALL_CHANGES) {
        restart(cluster, FIRST_GROUP);
        restart(cluster, SECOND);
      }
      if (again != Again.NONE) {
        log.sendAgain(cluster.cluster().makeConnections());
        keys.writeAndRead();
      }
    }
    cluster.checkHistory();
    cluster.cluster().end();
  }
}
