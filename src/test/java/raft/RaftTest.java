package raft;

import static labkit.cluster.Cluster.Net.RELIABLE;
import static labkit.cluster.Cluster.Net.UNRELIABLE;
import static labkit.cluster.Expect.expect;
import static labkit.cluster.raft.RaftCluster.ELECTION_TIMEOUT;
import static labkit.cluster.raft.RaftCluster.SNAPSHOT_INTERVAL;
import static labkit.labs.raft.OneWayReplies.isWithinBudget;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import labkit.Requirement;
import labkit.cluster.Cluster.Net;
import labkit.cluster.LabTest;
import labkit.cluster.raft.RaftCluster;
import labkit.cluster.raft.RaftCluster.Leading;
import labkit.cluster.raft.RaftCluster.Started;
import labkit.events.Harm;
import labkit.labs.raft.ChurnClients;
import labkit.labs.raft.SnapshotRounds;
import org.junit.jupiter.api.Test;

/**
 * The tests for Lab 3: elections (3A), log replication (3B), persistence (3C) and snapshots (3D).
 * Your Raft must still pass them in Lab 4. The names, titles and limits are the course's.
 *
 * <p>Each test starts a cluster, injects some faults, and uses {@link RaftCluster} to check that
 * Raft's guarantees held. {@code one(command, n)} gives a command to a leader, and waits until n
 * servers have applied it. {@code oneWithRetry} does the same, but lets a leader lose the command.
 * {@code after(leader, 1)} is simply the next server, and so a follower.
 */
@LabTest(with = {ScriptTest.class, ContractRaftTest.class, ContractSnapshotsTest.class})
class RaftTest {

  /** The Raft under test. The kit's own tests substitute broken implementations here. */
  RaftPeer.Factory raft() {
    return Raft::new;
  }

  private RaftCluster open(int servers, Net net, String title) {
    RaftCluster cluster = new RaftCluster(servers, net, raft());
    cluster.begin(title);
    return cluster;
  }

  private RaftCluster openWithSnapshots(int servers, Net net, String title) {
    RaftCluster cluster = RaftCluster.withSnapshots(servers, net, raft());
    cluster.begin(title);
    return cluster;
  }

  private static void sleepTwoElectionTimeouts() throws InterruptedException {
    Thread.sleep(ELECTION_TIMEOUT.multipliedBy(2));
  }

  // ---- 3A: leader election

  @Test
  void TestInitialElection3A() throws InterruptedException {
    RaftCluster cluster = open(3, RELIABLE, "Test (3A): initial election");

    // Is a leader elected?
    cluster.checkOneLeader();

    // Do the followers agree on the term, once they have had time to hear about the election?
    Thread.sleep(50);
    int term = cluster.checkTerms();
    expect(term >= 1, "term is %d, but should be at least 1", term);

    // Do the leader and the term stay the same as long as nothing fails?
    sleepTwoElectionTimeouts();
    if (cluster.checkTerms() != term) {
      System.out.println("warning: term changed even though there were no failures");
    }
    cluster.checkOneLeader();

    cluster.end();
  }

  @Test
  void TestReElection3A() throws InterruptedException {
    RaftCluster cluster = open(3, RELIABLE, "Test (3A): election after network failure");
    int leader1 = cluster.checkOneLeader();

    // Is a new leader elected when the old one is disconnected?
    cluster.disconnect(leader1);
    cluster.checkOneLeader();

    // Does the old leader step down when it hears from the new one?
    cluster.connect(leader1);
    int leader2 = cluster.checkOneLeader();

    // Without a majority, no leader may be elected.
    int another = cluster.after(leader2, 1);
    cluster.disconnect(leader2, another);
    sleepTwoElectionTimeouts();
    cluster.checkNoLeader();

    // Is a leader elected as soon as there is a majority again?
    cluster.connect(another);
    cluster.checkOneLeader();

    // Is there still exactly one leader after the last server reconnects?
    cluster.connect(leader2);
    cluster.checkOneLeader();

    cluster.end();
  }

  @Test
  void TestManyElections3A() throws InterruptedException {
    RaftCluster cluster = open(7, RELIABLE, "Test (3A): multiple elections");
    cluster.checkOneLeader();

    // Disconnect up to three of the seven at random. Does the leader stay, or is a new one elected?
    for (int round = 1; round < 10; round++) {
      int[] three = cluster.random().ints(3, 0, cluster.size()).toArray();
      cluster.disconnect(three);
      cluster.checkOneLeader();
      cluster.connect(three);
    }
    cluster.checkOneLeader();

    cluster.end();
  }

  // ---- 3B: log

  @Test
  void TestBasicAgree3B() throws InterruptedException {
    RaftCluster cluster = open(3, RELIABLE, "Test (3B): basic agreement");

    // Do commands get indexes 1, 2 and 3, with nothing committed before it was started?
    for (int index = 1; index <= 3; index++) {
      expect(cluster.nCommitted(index) == 0, "some have committed before Start()");
      int got = cluster.one(index * 100, cluster.size());
      expect(got == index, "got index %d but expected %d", got, index);
    }

    cluster.end();
  }

  @Test
  void TestRPCBytes3B() throws InterruptedException {
    RaftCluster cluster = open(3, RELIABLE, "Test (3B): RPC byte count");
    cluster.one(99, cluster.size());
    long bytesBefore = cluster.totalBytes();

    // Is each command sent to each server only once?
    long sent = 0;
    for (int index = 2; index < 12; index++) {
      String command = randomText(cluster.random(), 5000);
      int got = cluster.one(command, cluster.size());
      expect(got == index, "got index %d but expected %d", got, index);
      sent += command.length();
    }
    long got = cluster.totalBytes() - bytesBefore;
    long expected = cluster.size() * sent;
    expect(
        Harm.MESSAGES,
        got <= Requirement.REPLICATION_BYTES.amount(), // 200000
        "too many RPC bytes; got %d, expected %d",
        got,
        expected);

    cluster.end();
  }

  private static String randomText(Random random, int length) {
    return random
        .ints(length, 'a', 'z' + 1)
        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
        .toString();
  }

  @Test
  void TestFollowerFailure3B() throws InterruptedException {
    RaftCluster cluster = open(3, RELIABLE, "Test (3B): test progressive failure of followers");
    cluster.one(101, 3);

    // Can two servers still reach agreement without the third?
    int leader1 = cluster.checkOneLeader();
    cluster.disconnect(cluster.after(leader1, 1));
    cluster.one(102, 2);
    Thread.sleep(ELECTION_TIMEOUT);
    cluster.one(103, 2);

    // A leader with no followers must not commit anything.
    int leader2 = cluster.checkOneLeader();
    cluster.disconnect(cluster.after(leader2, 1), cluster.after(leader2, 2));
    int index = startOnLeader(cluster, leader2, 104);
    expect(index == 4, "expected index 4, got %d", index);
    sleepTwoElectionTimeouts();
    int committed = cluster.nCommitted(4);
    expect(committed == 0, "%d committed but no majority", committed);

    cluster.end();
  }

  /** Returns the index that the leader gave the command. */
  private static int startOnLeader(RaftCluster cluster, int leader, int command) {
    Optional<Started> started = cluster.start(leader, command);
    expect(started.isPresent(), "leader rejected Start()");
    return started.get().index();
  }

  @Test
  void TestLeaderFailure3B() throws InterruptedException {
    RaftCluster cluster = open(3, RELIABLE, "Test (3B): test failure of leaders");
    cluster.one(101, 3);

    // Can the followers still reach agreement without their leader?
    cluster.disconnect(cluster.checkOneLeader());
    cluster.one(102, 2);
    Thread.sleep(ELECTION_TIMEOUT);
    cluster.one(103, 2);

    // Nothing may be committed when only one server is left.
    cluster.disconnect(cluster.checkOneLeader());
    cluster.startOnAll(104);
    sleepTwoElectionTimeouts();
    int committed = cluster.nCommitted(4);
    expect(committed == 0, "%d committed but no majority", committed);

    cluster.end();
  }

  @Test
  void TestFailAgree3B() throws InterruptedException {
    RaftCluster cluster = open(3, RELIABLE, "Test (3B): agreement after follower reconnects");
    cluster.one(101, 3);

    // Can two servers agree while the third is disconnected, both immediately and after a while?
    int follower = cluster.after(cluster.checkOneLeader(), 1);
    cluster.disconnect(follower);
    cluster.one(102, 2);
    cluster.one(103, 2);
    Thread.sleep(ELECTION_TIMEOUT);
    cluster.one(104, 2);
    cluster.one(105, 2);

    // After it reconnects, does the third server catch up and then keep pace?
    cluster.connect(follower);
    cluster.oneWithRetry(106, 3);
    Thread.sleep(ELECTION_TIMEOUT);
    cluster.oneWithRetry(107, 3);

    cluster.end();
  }

  @Test
  void TestFailNoAgree3B() throws InterruptedException {
    RaftCluster cluster =
        open(5, RELIABLE, "Test (3B): no agreement if too many followers disconnect");
    cluster.one(10, 5);

    // Nothing may be committed while three of the five are disconnected.
    int leader = cluster.checkOneLeader();
    int[] three = {cluster.after(leader, 1), cluster.after(leader, 2), cluster.after(leader, 3)};
    cluster.disconnect(three);
    int index = startOnLeader(cluster, leader, 20);
    expect(index == 2, "expected index 2, got %d", index);
    sleepTwoElectionTimeouts();
    int committed = cluster.nCommitted(index);
    expect(committed == 0, "%d committed but no majority", committed);

    // The three may have elected a leader that lacks the command, so the next index is 2 or 3.
    cluster.connect(three);
    int leader2 = cluster.checkOneLeader();
    Optional<Started> started = cluster.start(leader2, 30);
    expect(started.isPresent(), "leader2 rejected Start()");
    int index2 = started.get().index();
    expect(index2 == 2 || index2 == 3, "unexpected index %d; expected 2 or 3", index2);
    cluster.oneWithRetry(1000, 5);

    cluster.end();
  }

  @Test
  void TestConcurrentStarts3B() throws Exception {
    RaftCluster cluster = open(3, RELIABLE, "Test (3B): concurrent Start()s");

    // Are five concurrent commands all committed? The attempt counts only if the term stays the
    // same.
    boolean success = startFiveAtOnce(cluster);
    for (int attempt = 1; attempt < 5 && !success; attempt++) {
      Thread.sleep(3000); // let the elections settle
      success = startFiveAtOnce(cluster);
    }
    expect(success, "term changed too often");

    cluster.end();
  }

  /** Returns false if the leader's term ends partway, the only valid reason to reject a command. */
  private static boolean startFiveAtOnce(RaftCluster cluster) throws Exception {
    Leading leading = cluster.awaitOneLeader();
    int term = leading.term();
    if (startInTerm(cluster, leading, 1).isEmpty()) {
      return false;
    }

    List<Integer> commands = List.of(100, 101, 102, 103, 104);
    List<Future<Optional<Started>>> starts = new ArrayList<>();
    for (int command : commands) {
      starts.add(
          cluster.inBackground("start " + command, () -> startInTerm(cluster, leading, command)));
    }

    List<Object> committed = new ArrayList<>();
    for (Future<Optional<Started>> start : starts) {
      Optional<Started> started = start.get();
      if (started.isEmpty()) {
        return false;
      }
      Optional<Object> command =
          cluster.awaitCommitInTerm(started.get().index(), cluster.size(), term);
      if (command.isEmpty()) {
        return false;
      }
      committed.add(command.get());
    }
    for (int command : commands) {
      expect(committed.contains(command), "cmd %d missing in %s", command, committed);
    }
    return true;
  }

  /**
   * Starts a command on a leader. Returns empty if its term has ended, as it must have if it
   * rejects the command.
   */
  private static Optional<Started> startInTerm(
      RaftCluster cluster, Leading leading, Object command) {
    Optional<Started> started = cluster.start(leading.server(), command);
    if (started.isEmpty()) {
      cluster.checkRefusal(leading);
    }
    return started.filter(at -> at.term() == leading.term());
  }

  @Test
  void TestRejoin3B() throws InterruptedException {
    RaftCluster cluster = open(3, RELIABLE, "Test (3B): rejoin of partitioned leader");
    cluster.oneWithRetry(101, 3);

    // A disconnected leader accepts commands that it cannot commit ...
    int leader1 = cluster.checkOneLeader();
    cluster.disconnect(leader1);
    cluster.start(leader1, 102);
    cluster.start(leader1, 103);
    cluster.start(leader1, 104);

    // ... while a new leader commits a different command at the same index.
    cluster.oneWithRetry(103, 2);

    // Does the old leader discard its entries when it rejoins and the new leader is disconnected?
    int leader2 = cluster.checkOneLeader();
    cluster.disconnect(leader2);
    cluster.connect(leader1);
    cluster.oneWithRetry(104, 2);

    // Do all servers agree in the end?
    cluster.connect(leader2);
    cluster.oneWithRetry(105, 3);

    cluster.end();
  }

  @Test
  void TestBackup3B() throws InterruptedException {
    RaftCluster cluster =
        open(5, RELIABLE, "Test (3B): leader backs up quickly over incorrect follower logs");
    cluster.oneWithRetry(cluster.randomCommand(), 5);

    // A leader with one follower gets 50 entries that cannot be committed.
    int leader1 = cluster.checkOneLeader();
    int follower = cluster.after(leader1, 1);
    int[] three = {cluster.after(leader1, 2), cluster.after(leader1, 3), cluster.after(leader1, 4)};
    cluster.disconnect(three);
    startMany(cluster, leader1, 50);
    Thread.sleep(ELECTION_TIMEOUT.dividedBy(2));

    // The other three commit 50 different entries on their own.
    cluster.disconnect(leader1, follower);
    cluster.connect(three);
    oneMany(cluster, 50, 3);

    // One of the three is disconnected, and their leader gets 50 entries that cannot be committed.
    int leader2 = cluster.checkOneLeader();
    int other = leader2 == three[0] ? three[1] : three[0];
    cluster.disconnect(other);
    startMany(cluster, leader2, 50);
    Thread.sleep(ELECTION_TIMEOUT.dividedBy(2));

    // Can the server that was disconnected bring the first two up to date quickly?
    cluster.disconnectAll();
    cluster.connect(leader1, follower, other);
    oneMany(cluster, 50, 3);

    // Do all five agree in the end?
    cluster.connectAll();
    cluster.oneWithRetry(cluster.randomCommand(), 5);

    cluster.end();
  }

  private static void startMany(RaftCluster cluster, int server, int commands) {
    for (int i = 0; i < commands; i++) {
      cluster.start(server, cluster.randomCommand());
    }
  }

  private static void oneMany(RaftCluster cluster, int commands, int expectedServers)
      throws InterruptedException {
    for (int i = 0; i < commands; i++) {
      cluster.oneWithRetry(cluster.randomCommand(), expectedServers);
    }
  }

  @Test
  void TestCount3B() throws InterruptedException {
    RaftCluster cluster = open(3, RELIABLE, "Test (3B): RPC counts aren't too high");

    // Does an election take only a few RPCs?
    cluster.checkOneLeader();
    int forElection = cluster.totalRpcs();
    expect(
        Harm.MESSAGES,
        1 <= forElection
            && isWithinBudget(cluster, forElection, Requirement.ELECTION_RPCS.amount()), // 30
        "too many or few RPCs (%d) to elect initial leader",
        forElection);

    // Does agreement take only a few RPCs? The attempt counts only if the term stays the same.
    boolean success = agreeOnTenWithFewRpcs(cluster);
    for (int attempt = 1; attempt < 5 && !success; attempt++) {
      Thread.sleep(3000); // let the elections settle
      success = agreeOnTenWithFewRpcs(cluster);
    }
    expect(success, "term changed too often");

    // Does an idle cluster send only a few RPCs?
    int before = cluster.totalRpcs();
    Thread.sleep(ELECTION_TIMEOUT);
    int idle = cluster.totalRpcs() - before;
    expect(
        Harm.MESSAGES,
        isWithinBudget(cluster, idle, Requirement.IDLE_RPCS.amount()), // 60
        "too many RPCs (%d) for 1 second of idleness",
        idle);

    cluster.end();
  }

  /** Returns false if the term changes partway. */
  private static boolean agreeOnTenWithFewRpcs(RaftCluster cluster) throws InterruptedException {
    Leading leading = cluster.awaitOneLeader();
    int term = leading.term();
    int before = cluster.totalRpcs();
    Optional<Started> first = startInTerm(cluster, leading, 1);
    if (first.isEmpty()) {
      return false;
    }
    int firstIndex = first.get().index();

    List<Object> commands = new ArrayList<>();
    for (int i = 1; i <= 11; i++) { // the test does not wait for the last one
      Object command = cluster.randomCommand();
      commands.add(command);
      Optional<Started> started = startInTerm(cluster, leading, command);
      if (started.isEmpty()) {
        return false;
      }
      int index = started.get().index();
      expect(
          index == firstIndex + i,
          "Start() failed: expected index %d, got %d",
          firstIndex + i,
          index);
    }
    for (int i = 1; i <= 10; i++) {
      int index = firstIndex + i;
      Optional<Object> committed = cluster.awaitCommitInTerm(index, cluster.size(), term);
      if (committed.isEmpty()) {
        return false;
      }
      expect(
          committed.get().equals(commands.get(i - 1)),
          "wrong value %s committed for index %d; expected %s",
          committed.get(),
          index,
          commands.get(i - 1));
    }
    int rpcs = cluster.totalRpcs() - before;
    if (hasTermChanged(cluster, term)) {
      return false;
    }
    expect(
        Harm.MESSAGES,
        isWithinBudget(cluster, rpcs, Requirement.REPLICATION_RPCS.amount()), // 42
        "too many RPCs (%d) for %d entries",
        rpcs,
        10);
    return true;
  }

  private static boolean hasTermChanged(RaftCluster cluster, int term) {
    return cluster.allServers().stream().anyMatch(server -> cluster.term(server) != term);
  }

  // ---- 3C: persistence

  @Test
  void TestPersist13C() throws InterruptedException {
    RaftCluster cluster = open(3, RELIABLE, "Test (3C): basic persistence");
    cluster.oneWithRetry(11, 3);

    // Does the log survive a crash of all servers?
    cluster.restartAll();
    cluster.oneWithRetry(12, 3);

    // Does the leader's log survive a crash followed by an immediate restart?
    int leader1 = cluster.checkOneLeader();
    cluster.crash(leader1);
    cluster.restart(leader1);
    cluster.oneWithRetry(13, 3);

    // Does a restarted leader catch up on what was committed while it was down?
    int leader2 = cluster.checkOneLeader();
    cluster.crash(leader2);
    cluster.oneWithRetry(14, 2);
    cluster.restart(leader2);
    cluster.awaitCommit(4, 3);

    // Does a restarted follower catch up too?
    int follower = cluster.after(cluster.checkOneLeader(), 1);
    cluster.crash(follower);
    cluster.oneWithRetry(15, 2);
    cluster.restart(follower);
    cluster.oneWithRetry(16, 3);

    cluster.end();
  }

  @Test
  void TestPersist23C() throws InterruptedException {
    RaftCluster cluster = open(5, RELIABLE, "Test (3C): more persistence");

    // Can three of five servers keep agreeing when each majority shares only one server with the
    // previous one?
    int command = 11;
    for (int round = 0; round < 5; round++) {
      cluster.oneWithRetry(command++, 5);
      int leader = cluster.checkOneLeader();
      int[] next = IntStream.range(0, 5).map(i -> cluster.after(leader, i)).toArray();

      cluster.crash(next[1], next[2]);
      cluster.oneWithRetry(command++, 3);

      cluster.crash(leader, next[3], next[4]);
      cluster.restart(next[1], next[2]);
      Thread.sleep(ELECTION_TIMEOUT);
      cluster.restart(next[3]);
      cluster.oneWithRetry(command++, 3);

      cluster.restart(next[4], leader);
    }
    cluster.oneWithRetry(1000, 5);

    cluster.end();
  }

  @Test
  void TestPersist33C() throws InterruptedException {
    RaftCluster cluster =
        open(3, RELIABLE, "Test (3C): partitioned leader and one follower crash, leader restarts");
    cluster.oneWithRetry(101, 3);

    // One follower misses a command, and then the two servers that have it crash.
    int leader = cluster.checkOneLeader();
    int follower = cluster.after(leader, 1);
    int behind = cluster.after(leader, 2);
    cluster.disconnect(behind);
    cluster.oneWithRetry(102, 2);
    cluster.crash(leader, follower);

    // Does the restarted leader still have the command?
    cluster.connect(behind);
    cluster.restart(leader);
    cluster.oneWithRetry(103, 2);

    cluster.restart(follower);
    cluster.oneWithRetry(104, 3);

    cluster.end();
  }

  @Test
  void TestFigure83C() throws InterruptedException {
    RaftCluster cluster = open(5, RELIABLE, "Test (3C): Figure 8");
    Random random = cluster.random();
    cluster.oneWithRetry(cluster.randomCommand(), 1);

    // A randomized version of the paper's Figure 8. Each leader gets an entry and soon crashes,
    // usually after replicating it to some servers but before committing it. No committed entry may
    // be lost.
    for (int round = 0; round < 1000; round++) {
      List<Started> started = cluster.startOnAll(cluster::randomCommand);
      pauseAsInFigure8(random);
      if (!started.isEmpty()) {
        cluster.crash(started.getLast().server());
      }
      int lucky = random.nextInt(cluster.size());
      if (cluster.connectedServers().size() < 3 && !cluster.isRunning(lucky)) {
        cluster.restart(lucky);
      }
    }
    restartCrashed(cluster);
    cluster.oneWithRetry(cluster.randomCommand(), 5);

    cluster.end();
  }

  /** Usually just long enough for an RPC, and sometimes for part of an election. */
  private static void pauseAsInFigure8(Random random) throws InterruptedException {
    boolean shortPause = random.nextInt(10) > 0;
    Thread.sleep(shortPause ? random.nextInt(13) : random.nextInt(500));
  }

  private static void restartCrashed(RaftCluster cluster) {
    for (int server : cluster.allServers()) {
      if (!cluster.isRunning(server)) {
        cluster.restart(server);
      }
    }
  }

  @Test
  void TestUnreliableAgree3C() throws Exception {
    RaftCluster cluster = open(5, UNRELIABLE, "Test (3C): unreliable agreement");

    // Are commands committed when they arrive five at a time and messages are being lost?
    List<Future<Integer>> inBackground = new ArrayList<>();
    for (int round = 1; round < 50; round++) {
      for (int i = 0; i < 4; i++) {
        int command = 100 * round + i;
        inBackground.add(
            cluster.inBackground("one " + command, () -> cluster.oneWithRetry(command, 1)));
      }
      cluster.oneWithRetry(round, 1);
    }
    cluster.makeNetworkReliable();
    for (Future<Integer> one : inBackground) {
      one.get();
    }
    cluster.oneWithRetry(100, 5);

    cluster.end();
  }

  @Test
  void TestFigure8Unreliable3C() throws InterruptedException {
    RaftCluster cluster = open(5, UNRELIABLE, "Test (3C): Figure 8 (unreliable)");
    Random random = cluster.random();
    cluster.oneWithRetry(cluster.randomCommand(), 1);

    // Like the Figure 8 test, but leaders are disconnected rather than crashed, and messages are
    // lost, delayed and reordered.
    for (int round = 0; round < 1000; round++) {
      if (round == 200) {
        cluster.reorderReplies();
      }
      List<Integer> leaders =
          cluster.startOnAll(cluster::randomCommand).stream()
              .map(Started::server)
              .filter(cluster::isConnected)
              .toList();
      pauseAsInFigure8(random);
      if (!leaders.isEmpty() && random.nextBoolean()) {
        cluster.disconnect(leaders.getLast());
      }
      int lucky = random.nextInt(cluster.size());
      if (cluster.connectedServers().size() < 3 && !cluster.isConnected(lucky)) {
        cluster.connect(lucky);
      }
    }
    cluster.connectAll();
    cluster.oneWithRetry(cluster.randomCommand(), 5);

    cluster.end();
  }

  @Test
  void TestReliableChurn3C() throws Exception {
    churn(open(5, RELIABLE, "Test (3C): churn"));
  }

  @Test
  void TestUnreliableChurn3C() throws Exception {
    churn(open(5, UNRELIABLE, "Test (3C): unreliable churn"));
  }

  /**
   * Despite random failures, is every command that a client saw committed still in the log at the
   * end? The cluster compares everything that is applied. If a committed command were lost, a
   * different one would be applied at its index by the time all five servers apply the final
   * command.
   */
  private static void churn(RaftCluster cluster) throws Exception {
    ChurnClients clients = ChurnClients.start(3, cluster);
    for (int step = 0; step < 20; step++) {
      failAndHealSomething(cluster);
      // Too short for the cluster to settle, but long enough for it to make some progress.
      Thread.sleep(ELECTION_TIMEOUT.multipliedBy(7).dividedBy(10));
    }
    Thread.sleep(ELECTION_TIMEOUT);
    cluster.makeNetworkReliable();
    restartCrashed(cluster);
    cluster.connectAll();
    clients.stop();
    Thread.sleep(ELECTION_TIMEOUT);
    cluster.oneWithRetry(cluster.randomCommand(), 5);

    cluster.end();
  }

  private static void failAndHealSomething(RaftCluster cluster) {
    Random random = cluster.random();
    if (random.nextInt(100) < 20) {
      cluster.disconnect(random.nextInt(cluster.size()));
    }
    if (random.nextInt(100) < 50) {
      int server = random.nextInt(cluster.size());
      if (cluster.isRunning(server)) {
        cluster.connect(server);
      } else {
        cluster.restart(server);
      }
    }
    if (random.nextInt(100) < 20) {
      cluster.crash(random.nextInt(cluster.size()));
    }
  }

  // ---- 3D: snapshots

  @Test
  void TestSnapshotBasic3D() throws InterruptedException {
    new SnapshotRounds(openWithSnapshots(3, RELIABLE, "Test (3D): snapshots basic"))
        .run(SnapshotRounds.Victim.STAYS);
  }

  @Test
  void TestSnapshotInstall3D() throws InterruptedException {
    new SnapshotRounds(openWithSnapshots(3, RELIABLE, "Test (3D): install snapshots (disconnect)"))
        .run(SnapshotRounds.Victim.IS_CUT_OFF);
  }

  @Test
  void TestSnapshotInstallUnreliable3D() throws InterruptedException {
    new SnapshotRounds(
            openWithSnapshots(3, UNRELIABLE, "Test (3D): install snapshots (disconnect)"))
        .run(SnapshotRounds.Victim.IS_CUT_OFF);
  }

  @Test
  void TestSnapshotInstallCrash3D() throws InterruptedException {
    new SnapshotRounds(openWithSnapshots(3, RELIABLE, "Test (3D): install snapshots (crash)"))
        .run(SnapshotRounds.Victim.CRASHES);
  }

  @Test
  void TestSnapshotInstallUnCrash3D() throws InterruptedException {
    new SnapshotRounds(openWithSnapshots(3, UNRELIABLE, "Test (3D): install snapshots (crash)"))
        .run(SnapshotRounds.Victim.CRASHES);
  }

  @Test
  void TestSnapshotAllCrash3D() throws InterruptedException {
    RaftCluster cluster =
        openWithSnapshots(3, UNRELIABLE, "Test (3D): crash and restart all servers");
    cluster.oneWithRetry(cluster.randomCommand(), 3);

    // Does the log continue where it left off, no matter how long after a snapshot the crash comes?
    // If it started over, new commands would reuse old indexes, which the cluster detects.
    for (int round = 0; round < 5; round++) {
      int commands = SNAPSHOT_INTERVAL / 2 + cluster.random().nextInt(SNAPSHOT_INTERVAL);
      oneMany(cluster, commands, 3);
      cluster.oneWithRetry(cluster.randomCommand(), 3);
      cluster.restartAll();
      cluster.oneWithRetry(cluster.randomCommand(), 3);
    }

    cluster.end();
  }

  @Test
  void TestSnapshotInit3D() throws InterruptedException {
    RaftCluster cluster =
        openWithSnapshots(3, UNRELIABLE, "Test (3D): snapshot initialization after crash");
    cluster.oneWithRetry(cluster.randomCommand(), 3);
    oneMany(cluster, SNAPSHOT_INTERVAL + 1, 3); // the service takes a snapshot along the way

    // Does a server that restarted from a snapshot persist that snapshot along with later entries
    // ...
    cluster.restartAll();
    cluster.oneWithRetry(cluster.randomCommand(), 3);

    // ... so that it can restart again?
    cluster.restartAll();
    cluster.oneWithRetry(cluster.randomCommand(), 3);

    cluster.end();
  }
}
