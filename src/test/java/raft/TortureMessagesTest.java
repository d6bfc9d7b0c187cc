package raft;

import static labkit.cluster.Cluster.Net.RELIABLE;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import labkit.cluster.LabTest;
import labkit.cluster.environment.CrashPoints.Moment;
import labkit.cluster.environment.CrashPoints.Watch;
import labkit.cluster.raft.RaftCluster;
import labkit.cluster.raft.RaftCluster.Started;
import labkit.labs.raft.OldRequestRounds;
import labkit.labs.raft.TortureSteps;
import org.junit.jupiter.api.Test;

/**
 * Torture tests, which the kit adds to the course's. Stale messages, from an earlier term or an
 * outdated state, arrive when they can do the most harm. A server that checks only its role when a
 * reply arrives will mistake an old reply for a current one.
 */
@LabTest(faultProfile = LabTest.FaultProfile.TORTURE)
class TortureMessagesTest {

  private static final Duration TORTURE = Duration.ofSeconds(80);
  private static final Duration LONGEST_AGREEMENT = Duration.ofMillis(300);
  private static final Duration HEARTBEAT = Duration.ofMillis(300);

  /** The Raft under test. */
  RaftPeer.Factory raft() {
    return Raft::new;
  }

  // A late or duplicate request must not undo anything that the follower has acknowledged (§5.3).
  @Test
  void TestTortureOldRequests3C() throws InterruptedException {
    RaftCluster cluster = new RaftCluster(3, RELIABLE, raft());
    cluster.begin("Torture test: old requests are delivered again");
    OldRequestRounds.run(cluster);
  }

  // Votes from an earlier election must not elect a leader (§5.2).
  @Test
  void TestTortureOldVotes3C() throws InterruptedException {
    RaftCluster cluster = new RaftCluster(3, RELIABLE, raft());
    cluster.begin("Torture test: votes arrive after the election is over");
    TortureSteps torture = new TortureSteps(cluster, TORTURE);
    for (int round = 0; round < 15 && torture.isTimeLeft(); round++) {
      int leader = torture.awaitLeader();
      List<Integer> others = torture.allBut(leader);
      int candidate = others.getFirst();
      int voter = others.getLast();
      int term = torture.highestTerm();
      if (torture.onceIn(2)) {
        torture.restart(leader);
      }
      // Only the candidate can request votes, and the replies are delayed.
      hold(cluster, candidate, Duration.ofMillis(torture.between(500, 1400)));
      cluster.star(candidate, List.of(leader, voter));
      awaitTerm(cluster, torture, candidate, term + 1);
      cluster.partition(List.of(candidate), List.of(leader, voter));
      torture.checkLeadersFor(Duration.ofMillis(torture.between(1000, 1800)));
      hold(cluster, candidate, Duration.ZERO);
      cluster.connectAll();
      torture.checkLeadersFor(Duration.ofMillis(torture.between(10, 500)));
    }
    torture.endInAgreement();
  }

  private static void awaitTerm(RaftCluster cluster, TortureSteps torture, int server, int term)
      throws InterruptedException {
    for (int poll = 0; poll < 2000; poll++) {
      if (cluster.state(server).filter(state -> state.term() >= term).isPresent()) {
        return;
      }
      torture.checkLeaders();
      Thread.sleep(2);
    }
  }

  private static void hold(RaftCluster cluster, int from, Duration howLong) {
    cluster.allServers().forEach(to -> cluster.holdReplies(from, to, howLong));
  }

  // If a leader stalls while sending, do its messages still carry its own term (Figure 2)? Code
  // that reads the term just as the message is sent would use the next leader's term.
  @Test
  void TestTortureHalfSent3C() throws InterruptedException {
    RaftCluster cluster = new RaftCluster(3, RELIABLE, raft());
    cluster.begin("Torture test: a leader stalls while sending");
    TortureSteps torture = new TortureSteps(cluster, TORTURE);
    for (int round = 0; round < 10 && torture.isTimeLeft(); round++) {
      int old = torture.awaitLeader();
      cluster.disconnect(old);
      torture.startSome(old, torture.between(1, 2)); // which it keeps resending
      Watch watch = cluster.watchFor(List.of(old), Moment.SENT, 1);
      cluster.connect(old);
      if (watch.await(HEARTBEAT, _ -> replacePausedLeader(cluster, torture, old))) {
        agreeWithOne(torture, torture.awaitLeader());
      }
      cluster.connectAll();
    }
    torture.endInAgreement();
  }

  /**
   * When the old leader resumes, it finds a vote request waiting. It knows nothing about what the
   * others have committed, and can reach only one of them.
   */
  private static void replacePausedLeader(RaftCluster cluster, TortureSteps torture, int old)
      throws InterruptedException {
    cluster.pause(old);
    int next = torture.awaitLeaderAmong(torture.allBut(old));
    cluster.disconnect(old);
    agreeWithOne(torture, next);
    cluster.disconnect(torture.onceIn(2) ? next : torture.allBut(old, next).getFirst());
    cluster.connect(old);
    cluster.resume(old);
  }

  private static void agreeWithOne(TortureSteps torture, int leader) throws InterruptedException {
    torture.startAndAwait(leader, torture.between(1, 2), 2, LONGEST_AGREEMENT);
  }

  // Does a follower of a newer leader reject entries from an older one (§5.1)?
  @Test
  void TestTortureOldLeaders3C() throws InterruptedException {
    RaftCluster cluster = new RaftCluster(5, RELIABLE, raft());
    cluster.begin("Torture test: a stale leader reaches a follower");
    TortureSteps torture = new TortureSteps(cluster, TORTURE);
    for (int round = 0; round < 8 && torture.isTimeLeft(); round++) {
      exposeFollowerToBothLeaders(cluster, torture, torture.awaitLeader());
      cluster.connectAll();
      torture.pauseUpTo(100);
    }
    torture.endInAgreement();
  }

  /**
   * Three servers continue without the old leader and one follower. After their election, the
   * follower joins them and completes the majority for the next entries. It then meets the old
   * leader, and finally forms a majority with two servers that lack those entries.
   */
  private static void exposeFollowerToBothLeaders(
      RaftCluster cluster, TortureSteps torture, int old) throws InterruptedException {
    List<Integer> others = torture.allBut(old);
    int follower = others.getFirst();
    List<Integer> three = others.subList(1, 4);
    cluster.partition(List.of(old, follower), three);
    if (torture.onceIn(2)) {
      torture.startSome(old, torture.between(1, 4));
    }
    int next = torture.awaitLeaderAmong(three);
    int away = three.stream().filter(server -> server != next).findFirst().orElseThrow();
    List<Integer> majority = torture.allBut(old, away);
    cluster.partition(List.of(old), torture.allBut(old));
    cluster.partition(majority, List.of(away));
    torture.startSome(old, torture.between(1, 3)); // which the follower does not have
    torture.startAndAwait(next, torture.between(1, 2), 2, LONGEST_AGREEMENT);
    cluster.partition(List.of(old, follower), torture.allBut(old, follower));
    torture.pauseUpTo(250);
    List<Integer> rest = List.of(old, follower, away);
    cluster.partition(rest, torture.allBut(rest.toArray(Integer[]::new)));
    torture.startSome(torture.awaitLeaderAmong(rest), 1);
    torture.pauseUpTo(100);
  }

  // Does a leader count only acknowledgments from its current term (§5.3)?
  @Test
  void TestTortureOldReplies3C() throws InterruptedException {
    RaftCluster cluster = new RaftCluster(5, RELIABLE, raft());
    cluster.begin("Torture test: acknowledgments arrive in a later term");
    TortureSteps torture = new TortureSteps(cluster, TORTURE);
    int leader = cluster.random().nextInt(5);
    for (int round = 0; round < 6 && torture.isTimeLeft(); round++) {
      List<Integer> others = torture.allBut(leader);
      if (torture.makeLeader(leader, others.subList(0, 2))) {
        deposeAndReelect(cluster, torture, leader, others);
      }
      cluster.connectAll();
      leader = torture.oneOf(others);
    }
    torture.endInAgreement();
  }

  /**
   * A leader replicates entries to one follower, whose reply is delayed. Meanwhile the other three
   * elect a new leader, which overwrites those entries. The old leader is then reelected and puts
   * new entries at the same indexes. When the old reply finally arrives, the follower has none of
   * them.
   */
  private static void deposeAndReelect(
      RaftCluster cluster, TortureSteps torture, int leader, List<Integer> others)
      throws InterruptedException {
    int follower = others.get(0);
    List<Integer> three = others.subList(1, 4);
    int rival = three.getFirst();
    cluster.partition(List.of(leader, follower), three);
    long heldMs = torture.between(2500, 4500);
    cluster.holdReplies(leader, follower, Duration.ofMillis(heldMs));
    torture.startSome(leader, torture.between(2, 4));
    Thread.sleep(torture.between(120, 180)); // all are sent by the next heartbeat
    long arrival = System.nanoTime() + Duration.ofMillis(heldMs).toNanos();
    boolean leads = torture.makeLeader(rival, three.subList(1, 3));
    cluster.holdReplies(leader, follower, Duration.ZERO); // affects only later requests
    if (!leads) {
      return;
    }
    Optional<Started> replacing = torture.startSome(rival, 1);
    cluster.connectAll();
    if (replacing.isPresent()) {
      torture.isApplied(replacing.get().index(), 5, LONGEST_AGREEMENT);
    }
    int helper = three.getLast();
    if (torture.makeLeader(leader, List.of(follower, helper))) {
      cluster.partition(List.of(leader, helper), torture.allBut(leader, helper));
      torture.startSome(leader, torture.between(2, 4));
      Thread.sleep(Duration.ofNanos(Math.max(0, arrival - System.nanoTime())).plusMillis(20));
      // The three servers on the other side continue.
      if (torture.makeLeader(follower, List.of(three.get(0), three.get(1)))) {
        torture.startSome(follower, 1);
        Thread.sleep(50);
      }
    }
  }
}
