package production;

import static labkit.cluster.Expect.expect;
import static labkit.labs.production.Operator.Action.ADD_LEARNER;
import static labkit.labs.production.Operator.Action.PROMOTE;
import static labkit.labs.production.Operator.Action.REMOVE;
import static labkit.labs.production.Operator.Action.TRANSFER;
import static labkit.labs.production.ProductionCluster.ELECTIONS;
import static labkit.labs.production.ProductionCluster.LOG_FULL;
import static labkit.labs.production.ProductionCluster.RECOVERY;
import static production.rpc.ProductionRsm.Outcome.OK;
import static production.rpc.ProductionRsm.Outcome.REFUSED;
import static production.rpc.ProductionRsm.Outcome.WRONG_LEADER;

import java.util.List;
import java.util.concurrent.Future;
import labkit.cluster.LabTest;
import labkit.events.Assumption;
import labkit.labs.production.MajorityTrials;
import labkit.labs.production.ProductionCluster;
import org.junit.jupiter.api.Test;
import production.rpc.ProductionRsm.Membership;

/** Lab 6C: adding and removing servers. {@link UncommittedChangeTest} interrupts such changes. */
@LabTest(with = UncommittedChangeTest.class, assumes = Assumption.RAFT)
class MembershipTest {

  // Does each method return what the contract says?
  @Test
  void TestOutcomes6C() throws Exception {
    ProductionCluster c = new ProductionCluster("Test (6C): the results of changes", 1, 2, 0);
    c.clients.put("backlog", 150, c.voters);
    c.operator.expectOutcome(0, REMOVE, 0, REFUSED, "S0 is the last voter");
    c.operator.expectOutcome(0, PROMOTE, 1, REFUSED, "S1 is not a member");
    c.operator.expectOutcome(0, ADD_LEARNER, 1, OK, "a learner need not be running");
    c.operator.expectOutcome(0, ADD_LEARNER, 1, OK, "changes are idempotent");
    c.operator.expectMembership(
        0, new Membership(List.of(0), List.of(1)), "does not list the new learner once");
    c.operator.expectOutcome(0, PROMOTE, 1, REFUSED, "S1 has none of the log");
    c.servers.start(1);
    c.operator.commit(PROMOTE, 1, c.voters);
    c.operator.expectOutcome(0, PROMOTE, 1, OK, "changes are idempotent");
    c.cluster.await(
        RECOVERY,
        c.operator.start(0, ADD_LEARNER, 1)::isDone,
        "addLearner(1) did not return"); // must not demote S1
    c.operator.expectMembership(
        1, new Membership(List.of(0, 1), List.of()), "does not list itself as a voter");
    c.operator.expectOutcome(1, REMOVE, 0, WRONG_LEADER, "S1 is a follower");
    c.operator.expectOutcome(0, REMOVE, 1, OK, "no other change is in progress");
    c.operator.expectOutcome(0, REMOVE, 1, OK, "changes are idempotent");
    c.servers.crash(1);
    c.clients.put("alone", c.voters);
    c.clients.get("alone", c.voters);
    c.end();
  }

  // Do the data and the configuration survive when every machine is replaced?
  @Test
  void TestReplaceAll6C() throws Exception {
    ProductionCluster c = new ProductionCluster("Test (6C): replace every server", 3, 6, 6);
    List<Integer> all = c.servers.all();
    c.clients.put("first", LOG_FULL, c.voters);
    for (int old : c.voters) {
      c.servers.start(old + 3);
      c.operator.commit(ADD_LEARNER, old + 3, all);
      c.operator.commit(PROMOTE, old + 3, all);
      c.operator.commit(REMOVE, old, all);
      c.clients.put("without " + old, LOG_FULL, all); // the removed server keeps running
    }
    Membership last = new Membership(List.of(3, 4, 5), List.of());
    c.servers.crashAll();
    last.voters().forEach(c.servers::start);
    for (int server : last.voters()) {
      c.operator.expectMembership(
          server, last, "has the wrong configuration after restarting from a snapshot");
    }
    c.clients.get("first", last.voters());
    c.end();
  }

  // Does a server learn of a change that reaches it only inside a snapshot?
  @Test
  void TestJoinBySnapshot6C() throws Exception {
    ProductionCluster c =
        new ProductionCluster("Test (6C): a learner starts from a snapshot", 3, 4, 4);
    c.operator.commit(ADD_LEARNER, 3, c.voters);
    c.clients.put("first", LOG_FULL, c.voters);
    c.servers.start(3);
    c.operator.expectMembership(
        3,
        new Membership(c.voters, List.of(3)),
        "did not get the configuration with the leader's snapshot");
    c.end();
  }

  // Can a voter and two learners commit, win an election, or confirm a read?
  @Test
  void TestLearnersDoNotCount6C() throws Exception {
    ProductionCluster c = openWithLearners("learners do not count", 3, List.of(3, 4));
    int leader = c.awaitLeader(c.voters);
    c.servers.partition(List.of(leader, 3, 4), c.except(leader));
    Future<?> put = c.clients.startPut("minority", List.of(leader));
    expect(
        !c.cluster.tryAwait(ELECTIONS, put::isDone),
        "S%d committed a Put that only learners had acknowledged",
        leader);
    c.servers.crash(leader);
    c.servers.start(leader, List.of(3, 4));
    expect(
        !c.cluster.tryAwait(ELECTIONS, () -> c.isLeader(leader)),
        "S%d was elected while it could reach only learners",
        leader);

    c.servers.connectAll();
    int old = c.settle("healed");
    c.clients.explainStaleReads(
        "S%d serves a read that only learners could have confirmed".formatted(old));
    c.readFromDeposedLeader(old, List.of(old, 3, 4));
    c.end();
  }

  // Does a learner stay a follower, even when no other server can reach a majority?
  @Test
  void TestLearnerNeverLeads6C() throws Exception {
    ProductionCluster c = openWithLearners("a learner never leads", 3, List.of(3));
    c.operator.expectOutcome(c.awaitLeader(c.voters), TRANSFER, 3, REFUSED, "S3 is a learner");
    int term = c.term(3);
    c.servers.star(3, c.voters);
    expect(
        !c.cluster.tryAwait(ELECTIONS.multipliedBy(2), () -> c.term(3) > term),
        "an election began, although only the learner S3 could reach a majority of the voters");
    c.servers.connectAll();
    c.clients.put("healed", c.voters);
    c.end();
  }

  // Does a learner vote when it has been promoted, but has not heard about it?
  @Test
  void TestPromotedLearnerVotes6C() throws Exception {
    ProductionCluster c = openWithLearners("a learner misses its promotion", 2, List.of(2));
    int old = c.awaitLeader(c.voters);
    c.servers.disconnect(2);
    c.operator.commit(PROMOTE, 2, List.of(old));
    c.servers.crash(old);
    c.servers.connect(2);
    int next = 1 - old;
    c.cluster.await(
        RECOVERY,
        () -> c.isLeader(next),
        "S%d needs the vote of S2, which missed its own promotion, and was not elected"
            .formatted(next));
    c.clients.put("after", List.of(next, 2));
    c.end();
  }

  // Does every kind of change need a majority of the new voters, whoever else the leader can reach?
  @Test
  void TestContractMajorities6C() throws Exception {
    ProductionCluster c = openWithLearners("one voter short of a majority", 3, List.of(3, 4));
    MajorityTrials trials = new MajorityTrials(c);
    trials.promote(3);
    trials.promote(4);
    trials.removeLeader();
    int removed = trials.removeFollower();
    trials.removeLeader();
    c.operator.commit(ADD_LEARNER, removed, c.servers.all());
    trials.promote(removed);
    trials.removeFollower();
    c.end();
  }

  // Is the history linearizable under random changes, transfers, partitions and crashes?
  @Test
  void TestRandomChanges6C() throws Exception {
    ProductionCluster c = new ProductionCluster("Test (6C): changes under random faults", 3, 5, 5);
    List.of(3, 4).forEach(c.servers::start);
    c.operator.commit(ADD_LEARNER, 3, c.voters);
    c.operator.commit(PROMOTE, 3, c.voters);
    c.operator.expectMembership(
        3, new Membership(List.of(0, 1, 2, 3), List.of()), "does not list itself as a voter");
    c.runRandomFaults(List.of(ADD_LEARNER, ADD_LEARNER, PROMOTE, PROMOTE, REMOVE, TRANSFER));
    c.end();
  }

  /** Returns once the learners have the whole log. */
  private static ProductionCluster openWithLearners(
      String title, int voters, List<Integer> learners) throws InterruptedException {
    ProductionCluster c =
        new ProductionCluster("Test (6C): " + title, voters, voters + learners.size(), 0);
    for (int learner : learners) {
      c.servers.start(learner);
      c.operator.commit(ADD_LEARNER, learner, c.voters);
    }
    for (int learner : learners) {
      c.operator.expectMembership(
          learner,
          new Membership(c.voters, learners),
          "was added as a learner, but did not receive the log");
    }
    c.settle("first");
    return c;
  }
}
