package production;

import static labkit.cluster.Expect.expect;
import static labkit.labs.production.Operator.Action.ADD_LEARNER;
import static labkit.labs.production.Operator.Action.REMOVE;
import static labkit.labs.production.ProductionCluster.ELECTIONS;
import static labkit.labs.production.ProductionCluster.HEARTBEAT;
import static labkit.labs.production.ProductionCluster.LOG_FULL;
import static labkit.labs.production.ProductionCluster.RECOVERY;
import static production.rpc.ProductionRsm.Outcome.OK;
import static production.rpc.ProductionRsm.Outcome.REFUSED;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import labkit.cluster.LabTest;
import labkit.events.Assumption;
import labkit.labs.production.ProductionCluster;
import org.junit.jupiter.api.Test;
import production.rpc.ProductionRsm.Membership;
import production.rpc.ProductionRsm.Outcome;

/** Lab 6C: membership changes that a partition or a crash interrupts. */
@LabTest(assumes = Assumption.RAFT)
class UncommittedChangeTest {

  private static final Duration SECOND = Duration.ofSeconds(1);

  // Can a leader in a minority shrink the cluster until its own side is a majority?
  @Test
  void TestOneChangeAtATime6C() throws Exception {
    ProductionCluster c = open("one change at a time", 5, 0);
    int old = c.awaitLeader(c.voters);
    int ally = c.except(old).getFirst();
    List<Integer> rest = c.except(old, ally);
    c.servers.partition(List.of(old, ally), rest);
    CompletableFuture<Outcome> first = startRemoval(c, old, rest.get(0));
    CompletableFuture<Outcome> second = c.operator.start(old, REMOVE, rest.get(1));
    c.cluster.tryAwait(SECOND, second::isDone);
    expect(
        second.getNow(REFUSED) != OK,
        "S%d committed a second change while its first one had no majority",
        old);
    expect(first.getNow(REFUSED) != OK, "S%d committed a change with only two of four voters", old);
    c.clients.put("majority", rest);
    c.servers.connectAll();
    c.cluster.await(
        RECOVERY,
        () -> first.isDone() && second.isDone(),
        "S%d was deposed, but its remove() did not return".formatted(old));
    expect(
        first.join() != OK, "remove() on S%d returned OK for a change that was overwritten", old);
    c.end();
  }

  // Does a server return to the earlier configuration when its change is overwritten?
  @Test
  void TestChangeUndone6C() throws Exception {
    undoChange(open("a change is overwritten", 3, 0), "a new leader's entries");
  }

  // The same, when a snapshot replaces the log that held the change.
  @Test
  void TestChangeUndoneBySnapshot6C() throws Exception {
    undoChange(open("a snapshot overwrites a change", 3, 3), "a snapshot");
  }

  private static void undoChange(ProductionCluster c, String replacement)
      throws InterruptedException {
    int old = c.awaitLeader(c.voters);
    c.servers.disconnect(old);
    startRemoval(c, old, c.except(old).getFirst());
    c.clients.put("majority", LOG_FULL, c.except(old));
    c.servers.connect(old);
    c.operator.expectMembership(
        old, without(c), "keeps a configuration that " + replacement + " should have overwritten");
    c.end();
  }

  // Does a server leave an uncommitted change out of a snapshot that it takes?
  @Test
  void TestSnapshotDuringChange6C() throws Exception {
    snapshotDuringChange(open("a snapshot is taken during a change", 5, 1), "took");
  }

  // Does a leader leave it out of a snapshot that it sends?
  @Test
  void TestInstallDuringChange6C() throws Exception {
    snapshotDuringChange(open("a snapshot is sent during a change", 5, 5), "received");
  }

  /** S0 gets a long committed log and an uncommitted change together. Then the change is undone. */
  private static void snapshotDuringChange(ProductionCluster c, String verb)
      throws InterruptedException {
    c.servers.disconnect(0);
    c.clients.put("missed", LOG_FULL, c.except(0));
    Thread.sleep(HEARTBEAT);
    int old = c.awaitLeader(c.except(0));
    List<Integer> rest = c.except(0, old);
    c.servers.disconnect(old);
    startRemoval(c, old, rest.getFirst());
    c.servers.partition(List.of(old, 0), rest);
    Thread.sleep(SECOND);
    c.servers.crash(old);
    // S0 rejoins before the new leader writes, so that a newer snapshot cannot repair the damage.
    c.awaitLeader(rest);
    c.servers.connect(0);
    c.awaitLeader(c.except(old));
    c.clients.put("majority", c.except(old));
    c.operator.expectMembership(
        0,
        without(c),
        "keeps an overwritten configuration, which was uncommitted when it "
            + verb
            + " a snapshot");
    c.end();
  }

  // Does a server still use an uncommitted configuration after a restart?
  @Test
  void TestRestartDuringChange6C() throws Exception {
    ProductionCluster c = open("a restart during a change", 5, 0);
    int old = c.awaitLeader(c.voters);
    int follower = c.except(old).getFirst();
    int removed = c.except(old).getLast();
    c.servers.partition(List.of(old, follower), c.except(old, follower));
    Future<?> change = startRemoval(c, old, removed);
    c.operator.expectMembership(
        follower, without(c, removed), "does not use the latest configuration in its log");
    c.operator.kill(old);
    c.cluster.await(
        RECOVERY, change::isDone, "S%d was killed, but its remove() did not return".formatted(old));
    Thread.sleep(HEARTBEAT);
    c.servers.crashAll();
    c.servers.start(follower);
    c.operator.expectMembership(
        follower,
        without(c, removed),
        "has forgotten an uncommitted configuration across a restart");
    c.end();
  }

  // Can two leaders' changes, each of one server, create disjoint majorities?
  @Test
  void TestChangesInTwoTerms6C() throws Exception {
    ProductionCluster c = open("changes in two terms", 4, 0);
    int old = c.awaitLeader(c.voters);
    int term = c.term(old);
    List<Integer> rest = c.except(old);
    int next = rest.get(0);
    int swing = rest.get(1); // with the old leader, a majority of that leader's new configuration
    c.servers.star(next, rest);
    startRemoval(c, old, rest.get(2));
    // Cut the link while the deciding vote is on its way, so that not even a no-op follows it.
    c.servers.holdReplies(next, swing, Duration.ofMillis(50));
    c.cluster.await(
        RECOVERY, () -> c.term(swing) > term, "S%d did not start an election".formatted(next));
    Thread.sleep(10);
    c.servers.disconnect(swing);
    // The cut may come too late, for example if votes travel as requests rather than as replies.
    boolean[] wonAfterCut = {false};
    c.cluster.tryAwait(
        SECOND,
        () -> {
          boolean isLeader = c.isLeader(next);
          wonAfterCut[0] |= !isLeader;
          return isLeader;
        });
    CompletableFuture<Outcome> change = c.operator.start(next, REMOVE, swing);
    c.cluster.tryAwait(SECOND, change::isDone);
    c.cluster.tryAwait(SECOND, c.clients.startPut("contested", List.of(next))::isDone);
    if (change.getNow(REFUSED) == OK && c.cluster.isSimulated() && wonAfterCut[0]) {
      c.cluster
          .run()
          .breaksRule(
              "S%d changes the membership before it has committed an entry in its term"
                  .formatted(next),
              next);
    }
    c.servers.star(old, List.of(swing));
    c.cluster.tryAwait(ELECTIONS, c.clients.startGet("contested", List.of(old, swing))::isDone);
    c.end();
  }

  // Can a leader whose own removal is uncommitted be reelected, and does it then step down?
  @Test
  void TestLeaderRemovesItself6C() throws Exception {
    ProductionCluster c = open("the leader removes itself", 2, 0);
    int old = c.awaitLeader(c.voters);
    int other = 1 - old;
    c.servers.disconnect(old);
    CompletableFuture<Outcome> change = startRemoval(c, old, old);
    Thread.sleep(HEARTBEAT);
    expect(
        change.getNow(REFUSED) != OK,
        "S%d committed its own removal without the remaining voter",
        old);
    int term = c.term(other);
    c.servers.crash(old);
    c.servers.start(old);
    c.cluster.await(
        RECOVERY,
        () -> c.term(other) > term,
        "only S%d can win an election while its removal is uncommitted, but it started none"
            .formatted(old));
    c.operator.commit(REMOVE, old, c.voters);
    c.cluster.await(
        RECOVERY,
        () -> c.isLeader(other),
        "S%d has been removed, but did not make way for S%d".formatted(old, other));
    c.clients.put("after", List.of(other));
    c.end();
  }

  /** Refusing every change would be safe, so each test first adds and removes a spare machine. */
  private static ProductionCluster open(String title, int voters, int compacting)
      throws InterruptedException {
    ProductionCluster c =
        new ProductionCluster("Test (6C): " + title, voters, voters + 1, compacting);
    c.operator.commit(ADD_LEARNER, voters, c.voters);
    c.operator.commit(REMOVE, voters, c.voters);
    c.settle("first");
    return c;
  }

  /** Returns once the change is in the leader's log. */
  private static CompletableFuture<Outcome> startRemoval(
      ProductionCluster c, int leader, int server) throws InterruptedException {
    CompletableFuture<Outcome> result = c.operator.start(leader, REMOVE, server);
    c.operator.expectMembership(
        leader,
        without(c, server),
        "does not use a new configuration as soon as remove() is called");
    return result;
  }

  private static Membership without(ProductionCluster c, Integer... removed) {
    return new Membership(c.except(removed), List.of());
  }
}
