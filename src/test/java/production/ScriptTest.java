package production;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import labkit.cluster.Expect;
import labkit.cluster.LabTest;
import labkit.cluster.RaftGroup;
import labkit.cluster.ServerGroup;
import labkit.cluster.raft.ExplorationActions;
import labkit.cluster.raft.NetworkActions;
import labkit.cluster.raft.RunsScripts;
import labkit.cluster.raft.ScriptPlay;
import labkit.cluster.raft.ServerActions;
import labkit.events.Assumption;
import labkit.labs.production.DirectCalls;
import labkit.labs.production.Operator;
import labkit.script.Action;
import labkit.script.Action.AddLearner;
import labkit.script.Action.ExpectChangesCommitted;
import labkit.script.Action.ExpectProgress;
import labkit.script.Action.ExpectRecovery;
import labkit.script.Action.ExpectReturned;
import labkit.script.Action.MaxRaftState;
import labkit.script.Action.OfExploration;
import labkit.script.Action.OfProduction;
import labkit.script.Action.OfServers;
import labkit.script.Action.Promote;
import labkit.script.Action.Read;
import labkit.script.Action.Remove;
import labkit.script.Action.SlowDown;
import labkit.script.Action.Submit;
import labkit.script.Action.Transfer;
import labkit.script.Action.Voters;
import labkit.script.Script;
import org.junit.jupiter.api.Test;
import raft.RaftState;

/**
 * Runs scripts against the Node under test: the scenarios of {@code make explore production}, or
 * your own with {@code make SCRIPT=FILE production}. See docs/students/scripts.md.
 */
@LabTest(assumes = Assumption.RAFT)
@RunsScripts({
  OfServers.class,
  OfProduction.class,
  OfExploration.class,
  MaxRaftState.class,
  Submit.class,
  ExpectReturned.class
})
class ScriptTest {

  /** Runs the script that the user named, or else the current scenario. */
  void TestScript() throws InterruptedException {
    ScriptPlay play = ScriptPlay.current();
    Script script = play.script();
    int voters = script.setting(Voters.class).map(Voters::count).orElse(script.servers());
    Expect.expect(voters <= script.servers(), "%s has more voters than servers", script.name());
    DirectCalls calls =
        new DirectCalls(script.name(), script.servers(), voters, play.maxRaftState());
    NetworkActions network = new NetworkActions(calls.cluster);
    ServerActions servers = new ServerActions(new Group(calls), network);
    play.run(
        network,
        new ExplorationActions(
            script,
            network,
            servers,
            Set.of("raft", "rsm", "production"),
            action ->
                switch (action) {
                  case OfServers ofServers -> servers.perform(ofServers);
                  case ExpectReturned(int server) -> calls.describePendingCall(server);
                  case ExpectChangesCommitted() -> calls.describeUncommittedChange();
                  case ExpectRecovery() -> calls.awaitAll();
                  default -> perform(calls, action);
                }));
    calls.end();
  }

  // make explore runs these, with the scenarios in choices.txt; see docs/students/simulation.md.

  @Test
  void TestExploreReads6A() throws InterruptedException {
    TestScript();
  }

  @Test
  void TestExploreTerms6A() throws InterruptedException {
    TestScript();
  }

  @Test
  void TestExploreReads6B() throws InterruptedException {
    TestScript();
  }

  @Test
  void TestExploreVotes6B() throws InterruptedException {
    TestScript();
  }

  @Test
  void TestExploreTransfers6B() throws InterruptedException {
    TestScript();
  }

  @Test
  void TestExploreLoad6B() throws InterruptedException {
    TestScript();
  }

  @Test
  void TestExploreReads6C() throws InterruptedException {
    TestScript();
  }

  @Test
  void TestExploreTransfers6C() throws InterruptedException {
    TestScript();
  }

  @Test
  void TestExploreMajorities6C() throws InterruptedException {
    TestScript();
  }

  @Test
  void TestExploreNewcomers6C() throws InterruptedException {
    TestScript();
  }

  @Test
  void TestExploreChanges6C() throws InterruptedException {
    TestScript();
  }

  private static Optional<String> perform(DirectCalls calls, Action call)
      throws InterruptedException {
    switch (call) {
      case Submit(int server, String key) -> calls.write(server, key);
      case ExpectProgress() -> calls.checkProgress();
      case SlowDown(int server) -> calls.slowDown(server);
      case Read(int server, String key) -> calls.read(server, key);
      case Transfer(int server, int target) -> calls.transfer(server, target);
      case AddLearner(int target, int server) ->
          calls.change(server, Operator.Action.ADD_LEARNER, target);
      case Promote(int target, int server) -> calls.change(server, Operator.Action.PROMOTE, target);
      case Remove(int target, int server) -> calls.change(server, Operator.Action.REMOVE, target);
      default -> throw new IllegalArgumentException(call.toString());
    }
    return Optional.empty();
  }

  private record Group(DirectCalls calls) implements RaftGroup {

    @Override
    public ServerGroup servers() {
      return calls.cluster.servers();
    }

    @Override
    public Optional<RaftState> state(int server) {
      return servers().raftState(server);
    }

    @Override
    public void agree() throws InterruptedException {
      calls.checkAgreement();
    }

    @Override
    public void agreeAmong(List<Integer> majority) throws InterruptedException {
      calls.checkReadsAndWrites(majority);
    }
  }
}
