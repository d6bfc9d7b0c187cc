package labkit.labs.production;

import static labkit.cluster.Expect.expect;
import static labkit.labs.production.ProductionCluster.HEARTBEAT;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import labkit.labs.production.Operator.Action;
import production.rpc.ProductionRsm.Outcome;

/**
 * Makes membership changes while the leader is one voter short of a majority of the new
 * configuration. It can still reach every server that must not count: learners, the server that is
 * being removed, and itself if it is that server. All machines must be running.
 */
public final class MajorityTrials {

  private final ProductionCluster c;
  private final List<Integer> voters;
  private int trials;

  public MajorityTrials(ProductionCluster cluster) {
    c = cluster;
    voters = new ArrayList<>(c.voters);
  }

  public void promote(int learner) throws InterruptedException {
    int leader = settle();
    // It is then cut off first, which may leave a majority of the old voters.
    voters.addFirst(learner);
    change(leader, Action.PROMOTE, learner);
  }

  public void removeLeader() throws InterruptedException {
    int leader = settle();
    voters.remove(Integer.valueOf(leader));
    change(leader, Action.REMOVE, leader);
  }

  /** Returns the removed server. */
  public int removeFollower() throws InterruptedException {
    int leader = settle();
    int follower = voters.get(voters.getFirst() == leader ? 1 : 0);
    voters.remove(Integer.valueOf(follower));
    change(leader, Action.REMOVE, follower);
    return follower;
  }

  /** Returns a leader that has committed an entry in its term, and so may start a change. */
  private int settle() throws InterruptedException {
    trials++;
    c.clients.put("trial " + trials, voters);
    Thread.sleep(HEARTBEAT);
    return c.awaitLeader(voters);
  }

  /** {@code voters} is already the new configuration. */
  private void change(int leader, Action action, int target) throws InterruptedException {
    int majority = voters.size() / 2 + 1;
    List<Integer> cutOff =
        voters.stream().filter(it -> it != leader).limit(voters.size() - majority + 1).toList();
    List<Integer> side = c.servers.all().stream().filter(it -> !cutOff.contains(it)).toList();
    List<Integer> newVoters = voters.stream().sorted().toList();
    String shortfall =
        "while it could reach only %d of the new voters %s".formatted(majority - 1, newVoters);

    c.servers.partition(side, cutOff);
    CompletableFuture<Outcome> result = c.operator.start(leader, action, target);
    c.cluster.tryAwait(HEARTBEAT.dividedBy(3), result::isDone);
    boolean isInLog = c.operator.membership(leader).voters().equals(newVoters);
    Future<?> get = c.clients.startGet("trial " + trials, List.of(leader));
    Thread.sleep(HEARTBEAT);
    expect(
        result.getNow(Outcome.REFUSED) != Outcome.OK,
        "%s on S%d returned OK %s; a change needs %d of them",
        action.describe(target),
        leader,
        shortfall,
        majority);
    expect(
        !isInLog || !get.isDone(),
        "S%d served a read %s; a read needs %d of them",
        leader,
        shortfall,
        majority);

    c.servers.connectAll();
    c.operator.commit(action, target, c.servers.all());
  }
}
