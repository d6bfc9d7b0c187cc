package labkit.cluster.requirements;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import labkit.Requirement;
import labkit.events.Act;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.MessageJson;
import labkit.events.RecordedEvent;
import labkit.events.Request;
import labkit.events.Subject;
import org.junit.jupiter.api.Test;
import raft.RaftState;

class RequirementMonitorTest {

  private static final List<Integer> SERVERS = List.of(0, 1, 2);
  private static final int POLL_MS = 50;
  private static final RaftState FOLLOWER = new RaftState(1, false);
  private static final RaftState LEADER = new RaftState(1, true);

  /** Three servers whose states, links and messages the test dictates. */
  private static final class Run implements Testbed, Findings {
    final RequirementMonitor monitor;
    final RaftState[] states = {LEADER, FOLLOWER, FOLLOWER};
    final List<String> findings = new ArrayList<>();
    final Set<String> cells = new HashSet<>();
    int isolated = -1;
    long disturbedNanos;
    long stallNanos;
    private long nanos;
    private long rpcs;

    Run(String testClass) {
      monitor =
          RequirementMonitor.of(testClass, () -> nanos, false, new Backtracking(""), this)
              .orElseThrow();
      monitor.onGroupAdded(0, SERVERS.size(), this);
      SERVERS.forEach(server -> add(new Event.Started(server)));
      monitor.onLinksChanged(0);
    }

    void add(Event event) {
      monitor.onEvent(new RecordedEvent(0, nanos, event, null));
    }

    void pass(int millis, Runnable eachPoll) {
      for (int i = 0; i < millis / POLL_MS; i++) {
        nanos += Duration.ofMillis(POLL_MS).toNanos();
        eachPoll.run();
        SERVERS.forEach(server -> monitor.onState(server, states[server]));
      }
    }

    void pass(int millis) {
      pass(millis, () -> {});
    }

    /** Returns the number of an RPC that is now in the network. */
    long send(int from, int to) {
      add(new Event.Sent(++rpcs, Caller.server(from), to, "Raft.any", MessageJson.NONE));
      return rpcs;
    }

    void heartbeat(int to) {
      long rpc = send(0, to);
      add(new Event.Delivered(rpc, to));
      add(new Event.Answered(rpc, to, MessageJson.NONE));
      add(new Event.Arrived(rpc, Caller.server(0)));
    }

    @Override
    public boolean isLinked(int from, int to) {
      return from != isolated && to != isolated;
    }

    @Override
    public long longestStallNanos() {
      return stallNanos;
    }

    @Override
    public long lastDisturbedNanos(int server) {
      return disturbedNanos;
    }

    @Override
    public void fail(Requirement requirement, Subject subject, Act act, String message) {
      findings.add(requirement + " fails: " + message);
    }

    @Override
    public void note(Requirement requirement, String message) {
      findings.add(requirement + " gets a note: " + message);
    }

    @Override
    public void onCrash(RuntimeException thrown) {
      findings.add("crashed with " + thrown.getClass().getSimpleName());
    }

    @Override
    public boolean wantsCells() {
      return true;
    }

    @Override
    public void onReached(Cell cell) {
      cells.add(cell.toString());
    }
  }

  @Test
  @SuppressWarnings("NullAway") // the malformed event stands in for a bug in the checks
  void aCrashIsReportedOnceAndEndsTheChecks() {
    Run run = new Run("raft.ContractTest");

    run.add(new Event.Redelivered(null));
    run.pass(20_000); // without heartbeats

    assertThat(run.findings).containsExactly("crashed with NullPointerException");
  }

  private static Run leaderless() {
    Run run = new Run("raft.ScriptTest");
    run.states[0] = FOLLOWER;
    return run;
  }

  @Test
  void watchesOnlyTheKitsOwnLabs() {
    assertThat(
            RequirementMonitor.of(
                "paxos.PaxosTest", () -> 0, false, new Backtracking(""), leaderless()))
        .isEmpty();
  }

  @Test
  void failsAMajorityThatElectsNobodyOnceTheDeadlineHasPassed() {
    Run run = leaderless();
    run.isolated = 2;
    run.monitor.onLinksChanged(0);

    run.pass(5_000);
    assertThat(run.findings).isEmpty();
    run.pass(300);
    assertThat(run.findings)
        .containsExactly(
            "ELECTION fails: at 5.300 s, there is still no leader, although S0 and S1 have been"
                + " connected, without faults, since 0.100 s; the deadline is 5 s");
  }

  @Test
  void anyFaultRestartsTheClock() {
    Run run = leaderless();
    run.pass(4_000);
    run.add(new Event.Lost(run.send(0, 1), Caller.server(0), Event.Loss.REQUEST_LOST));
    run.pass(4_000);
    run.disturbedNanos = Duration.ofSeconds(8).toNanos();
    run.pass(4_000);
    long _ = run.send(1, 2); // held for good
    run.pass(20_000);

    assertThat(run.findings).isEmpty();
  }

  @Test
  void aLossOnTheWayToAnUnreachableServerIsNoExcuse() {
    Run run = leaderless();
    run.isolated = 2;
    run.monitor.onLinksChanged(0);

    run.pass(
        5_300,
        () -> run.add(new Event.Lost(run.send(0, 2), Caller.server(0), Event.Loss.UNREACHABLE)));

    assertThat(run.findings).singleElement().asString().startsWith("ELECTION fails");
  }

  @Test
  void anElectionFailsAfterALongSilenceAndOtherwiseGetsANote() {
    assertThat(electionAfterSilence(500)).startsWith("STABLE_LEADER gets a note");
    assertThat(electionAfterSilence(2_500))
        .startsWith("STABLE_LEADER fails")
        .endsWith("it had sent S2 nothing for 2.550 s");
  }

  private static String electionAfterSilence(int millis) {
    Run run = new Run("raft.ScriptTest");
    run.pass(500, () -> List.of(1, 2).forEach(run::heartbeat));
    for (int i = 0; i < millis / 100; i++) {
      run.pass(100);
      run.heartbeat(1);
    }
    run.states[2] = new RaftState(2, false);
    run.pass(POLL_MS);
    return String.join("\n", run.findings);
  }

  @Test
  void aFloodOfHeartbeatsFailsOnlyIfTheFollowerIsConnected() {
    assertThat(floodWhileIsolating(-1)).contains("IDLE_RPCS fails: S0, the leader of term 1");
    assertThat(floodWhileIsolating(2)).startsWith("IDLE_RPCS gets a note").doesNotContain("fails");
  }

  private static String floodWhileIsolating(int server) {
    Run run = new Run("raft.ScriptTest");
    run.isolated = server;
    run.monitor.onLinksChanged(0);
    run.pass(1_500, () -> List.of(1, 2).forEach(run::heartbeat));
    assertThat(run.findings).isEmpty();
    run.pass(2_000, () -> List.of(1, 2, 2).forEach(run::heartbeat));
    return String.join("\n", run.findings);
  }

  @Test
  void notesHeartbeatsThatAreFrequentButWithinTheBudget() {
    assertThat(sendHeartbeatsEvery(100)).isEmpty();
    assertThat(sendHeartbeatsEvery(50))
        .isNotEmpty()
        .allMatch(it -> it.startsWith("IDLE_RPCS gets a note"));
  }

  private static List<String> sendHeartbeatsEvery(int millis) {
    Run run = new Run("raft.ScriptTest");
    for (int i = 0; i < 60; i++) {
      run.pass(millis);
      List.of(1, 2).forEach(run::heartbeat);
    }
    return run.findings;
  }

  @Test
  void notesALeaderThatKeepsOneFollowerWaitingUnlessStallsCouldExplainIt() {
    int limit = Requirement.PROMPT_SEND.amount();
    assertThat(holdCommands(limit, 0)).isEmpty();
    assertThat(holdCommands(2 * limit, 0))
        .singleElement()
        .asString()
        .startsWith("PROMPT_SEND gets a note");
    assertThat(holdCommands(2 * limit, limit)).isEmpty();
  }

  @Test
  void aLeaderMayHoldCommandsForAFollowerThatHasNotReplied() {
    Run run = new Run("raft.ScriptTest");
    run.pass(2 * POLL_MS);
    run.add(new Event.Delivered(run.send(0, 2), 2));

    assertThat(holdCommands(run, 20, 0)).isEmpty();
  }

  private static List<String> holdCommands(int delayMs, int stallMs) {
    return holdCommands(new Run("raft.ScriptTest"), delayMs, stallMs);
  }

  private static List<String> holdCommands(Run run, int delayMs, int stallMs) {
    run.stallNanos = Duration.ofMillis(stallMs).toNanos();
    for (int index = 1; index <= 12; index++) {
      run.pass(2 * POLL_MS);
      run.monitor.onStartCalled(0).run();
      run.add(new Event.Accepted(0, index, 1));
      run.heartbeat(1);
      run.nanos += Duration.ofMillis(delayMs).toNanos();
      run.heartbeat(2);
      for (int server : SERVERS) {
        run.add(new Event.Applied(server, index, "command"));
      }
    }
    return run.findings;
  }

  @Test
  void startsThatReturnOutOfOrderDoNotLookLikeASlowLeader() {
    Run run = new Run("raft.ScriptTest");
    for (int index = 2; index < 40; index += 2) {
      int last = index;
      run.pass(200);
      run.add(new Event.Accepted(0, last, 1));
      run.add(new Event.Accepted(0, last - 1, 1));
      List.of(1, 2).forEach(run::heartbeat);
      SERVERS.forEach(server -> run.add(new Event.Applied(server, last, "command")));
    }

    assertThat(run.findings).isEmpty();
  }

  @Test
  void aSubmitMayWaitOnlyAsLongAsItsServerLeads() {
    Run run = new Run("rsm.ScriptTest");
    run.isolated = 0;
    run.monitor.onLinksChanged(0);
    run.pass(POLL_MS);
    run.add(new Event.Called(0, 1, "", "submit(x) to S0", Request.Simple.OTHER, Optional.of(0)));

    run.pass(30_000);
    assertThat(run.findings).isEmpty();
    run.states[0] = new RaftState(3, true);
    run.pass(1_250);
    assertThat(run.findings)
        .singleElement()
        .asString()
        .startsWith("DEPOSED_SUBMIT fails")
        .contains("S0 has known of a newer term");
  }

  @Test
  void aStepDownUnderLoadIsAnotherCellThanOneWithout() {
    assertThat(cellsOfStepDown(1))
        .contains("DEPOSED_SUBMIT NO_LOAD REQUEST", "DEPOSED_SUBMIT REQUEST LONG_OUTAGE")
        .noneMatch(cell -> cell.contains("STREAM"));
    assertThat(cellsOfStepDown(40))
        .contains("DEPOSED_SUBMIT STREAM REQUEST", "DEPOSED_SUBMIT STREAM THEN_QUIET")
        .doesNotContain("DEPOSED_SUBMIT NO_LOAD REQUEST", "DEPOSED_SUBMIT STREAM THEN_FAULT");
    assertThat(cellsOfStepDown(0)).noneMatch(cell -> cell.startsWith("DEPOSED_SUBMIT"));
  }

  /** S0 is cut off for long, gets a submit every 5 ms, and then hears from a new leader. */
  private static Set<String> cellsOfStepDown(int submits) {
    Run run = new Run("rsm.ScriptTest");
    run.isolated = 0;
    run.monitor.onLinksChanged(0);
    run.pass(11_000);
    for (int i = 0; i < submits; i++) {
      run.nanos += Duration.ofMillis(5).toNanos();
      run.add(new Event.Called(0, i, "", "submit(x) to S0", Request.Simple.OTHER, Optional.of(0)));
    }
    run.isolated = -1;
    run.monitor.onLinksChanged(0);
    byte[] request = "{\"term\":2}".getBytes(StandardCharsets.UTF_8);
    run.add(
        new Event.Sent(
            1, Caller.server(1), 0, "Raft.any", new MessageJson(request, request.length)));
    run.add(new Event.Delivered(1, 0));
    run.pass(2_000);
    return run.cells;
  }

  @Test
  void aFollowerThatRestartsAfterLongPutsItsLeaderAtStake() {
    Run run = new Run("raft.ContractTest");
    run.pass(500, () -> List.of(1, 2).forEach(run::heartbeat));
    run.add(new Event.Crashed(2));
    run.pass(11_000, () -> run.heartbeat(1));
    assertThat(run.cells)
        .contains("STABLE_LEADER NO_LOAD THEN_FAULT")
        .noneMatch(it -> it.contains("RESTART "));

    run.add(new Event.Started(2));
    run.monitor.onLinksChanged(0);
    run.pass(500, () -> List.of(1, 2).forEach(run::heartbeat));
    assertThat(run.cells).contains("STABLE_LEADER RESTART LONG_OUTAGE");
  }

  @Test
  void onlyAQueryThatBeganLaterMustSeeTheNewerConfiguration() {
    Run run = new Run("shardkv.ScriptTest");
    IntConsumer overlapping = run.monitor.onQuery(1);
    run.monitor.onQuery(2).accept(3);

    overlapping.accept(2);
    assertThat(run.findings).isEmpty();
    run.monitor.onQuery(1).accept(2);
    assertThat(run.findings).singleElement().asString().startsWith("CONFIG_ADVANCES fails");
  }
}
