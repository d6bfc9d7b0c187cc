package labkit.script;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.time.Duration;
import java.util.List;
import org.apiguardian.api.API;

/**
 * What one script line does. The {@code Of...} interfaces group the actions, and each lab supports
 * some of these groups. An {@code Expect...} action checks the condition that its comment states.
 * Servers are identified by their {@link labkit.events.ServerId}.
 */
@API(status = MAINTAINED)
public sealed interface Action {

  /** Configures the cluster. Settings must come before all other lines. */
  sealed interface Setting extends Action {}

  record Servers(int count) implements Setting, OfServers {}

  // ---- All labs

  /**
   * Makes the run count as skipped rather than failed if an action cannot be performed, provided
   * that the solution still makes progress. Graded scripts use this, because a correct solution may
   * never get into the script's scenario.
   */
  record SkipIfScenarioNotReached() implements Setting, OfNetwork {}

  /** Actions on time and the network. */
  sealed interface OfNetwork extends Action {}

  record Wait(Duration time) implements OfNetwork {}

  /** Sets the latency of all later messages. */
  record Latency(Duration time) implements OfNetwork {}

  /** An unreliable network drops and delays messages at random. */
  record SetNetwork(boolean isReliable) implements OfNetwork {}

  /**
   * Injects a fault into the next matching RPC. The method has its name from the paper or from the
   * solution, such as {@code AppendEntries}.
   */
  record InjectRpcFault(String method, Party from, int to, Disturbance how) implements OfNetwork {}

  /** Every {@link HoldReply} and {@link HoldCopy} has intercepted its message. */
  record ExpectHeld() implements OfNetwork {}

  /** Releases the messages that {@link HoldReply} and {@link HoldCopy} have held. */
  record DeliverHeld() implements OfNetwork {}

  /** {@code from} has sent server {@code to} a request since the script's last action. */
  record ExpectCalled(Party from, int to) implements OfNetwork {}

  record Party(boolean isClient, int number) {}

  /** A fault that affects one RPC. */
  sealed interface Disturbance {}

  record LoseRequest() implements Disturbance {}

  record LoseReply() implements Disturbance {}

  /** The call fails for the sender, but the request still arrives later. */
  record DelayRequest(Duration time) implements Disturbance {}

  record DelayReply(Duration time) implements Disturbance {}

  /** The request arrives normally, and a duplicate arrives later. */
  record Repeat(Duration after) implements Disturbance {}

  /** The request is handled, and its reply waits for {@link DeliverHeld}. */
  record HoldReply() implements Disturbance {}

  /** The request arrives, and a duplicate waits for {@link DeliverHeld}. */
  record HoldCopy() implements Disturbance {}

  // ---- Replicated servers

  /** Crashes, partitions and elections. */
  sealed interface OfServers extends Action {}

  /** Splits the servers into sides, replacing any earlier partition. */
  record Partition(List<List<Integer>> sides) implements OfServers, OfGroups {
    public Partition {
      sides = sides.stream().map(List::copyOf).toList();
    }
  }

  record Heal() implements OfServers, OfGroups {}

  record Crash(List<Integer> servers) implements OfServers, OfGroups {
    public Crash {
      servers = List.copyOf(servers);
    }
  }

  /** Restarts servers from their persisted state, first crashing any that are running. */
  record Restart(List<Integer> servers) implements OfServers, OfGroups {
    public Restart {
      servers = List.copyOf(servers);
    }
  }

  /** Suspends all of a server's threads. Messages to it wait until it resumes. */
  record Pause(int server) implements OfServers, OfGroups {}

  record Resume(int server) implements OfServers, OfGroups {}

  /** Arranges for this server to be the next to start an election. */
  record Campaign(int server) implements OfServers, OfGroups {}

  /** Makes this server the leader, by having it campaign until it wins. */
  record Elect(int server) implements OfServers, OfGroups {}

  record ExpectLeader(int server, boolean shouldLead) implements OfServers, OfGroups {}

  /** The server's persisted Raft state contains the command. */
  record ExpectPersisted(int server, String command) implements OfServers {}

  /** Heals all faults, and expects the servers to agree on a new command. */
  record ExpectAgreement() implements OfServers, OfGroups {}

  // ---- Raft

  /** Actions that submit commands to Lab 3's servers and check what they apply. */
  sealed interface OfRaft extends Action {}

  record Submit(int server, String command) implements OfRaft, OfRsm {}

  /** Makes a server's service take a snapshot of everything that it has applied. */
  record TakeSnapshot(int server) implements OfRaft {}

  record ExpectApplied(int server, String command, int index) implements OfRaft, OfRsm {}

  /** The server has not applied the command at any index. */
  record ExpectNotApplied(int server, String command) implements OfRaft, OfRsm {}

  // ---- Replicated state machines

  /** Actions that submit operations to Lab 4A's servers and check their results. */
  sealed interface OfRsm extends Action {}

  /** The submit() call for a command has reached this state. */
  record ExpectSubmit(int server, String command, Submitted what) implements OfRsm {}

  enum Submitted {
    ANSWERED,
    /** The server was not the leader, or lost its leadership. */
    REFUSED,
    WAITS
  }

  // ---- Key/value clients

  /** Actions of key/value clients. Each client runs its operations in order. */
  sealed interface OfClients extends Action {}

  record Put(int client, String key, String value, long version) implements OfClients {}

  record Get(int client, String key) implements OfClients {}

  /** The client's last operation returned this value or error name. */
  record ExpectAnswer(int client, String answer) implements OfClients {}

  /** Like {@link ExpectAnswer}, for an operation with two legal outcomes. */
  record ExpectEitherAnswer(int client, String answer, String other) implements OfClients {}

  /** The client's last operation has not returned yet. */
  record ExpectWaiting(int client) implements OfClients {}

  /** Actions that need a replicated store. */
  sealed interface OfReplicatedStore extends Action {}

  /** Lab 4C's limit on the size of Raft's state. */
  record MaxRaftState(int bytes) implements Setting, OfReplicatedStore, OfRsm {}

  /** From now on, a client can reach only these servers. */
  record Connect(int client, List<Integer> servers) implements OfReplicatedStore {
    public Connect {
      servers = List.copyOf(servers);
    }
  }

  /** Actions on Lab 2's locks. */
  sealed interface OfLocks extends Action {}

  record Acquire(int client, String lock) implements OfLocks {}

  record Release(int client, String lock) implements OfLocks {}

  // ---- The sharded store

  /** Actions on Lab 5's groups. Here, a script's clients act as shard controllers. */
  sealed interface OfGroups extends Action {}

  /** Sets the number of replica groups. The first group starts with all the shards. */
  record Groups(int count) implements Setting, OfGroups {}

  record Join(int client, int group) implements OfGroups {}

  record Leave(int client, int group) implements OfGroups {}

  /** A controller finishes a configuration change that another controller started. */
  record Recover(int client) implements OfGroups {}

  /** Cuts a client off from all servers. */
  record Disconnect(int client) implements OfGroups {}

  // ---- Generated scenarios

  /** Actions that {@code make explore} needs in every lab, and that work with any design. */
  sealed interface OfExploration extends Action {}

  /** Selects one of the points that {@link AllowStall} finds, counting from 1. */
  record StallPoint(int number) implements Setting, OfExploration {}

  /** From now on, the places that this server's threads reach are candidates for a stall. */
  record AllowStall(int server) implements OfExploration {}

  record EndStall() implements OfExploration {}

  /** Holds every request and reply that travels in this direction, until {@link DeliverHeld}. */
  record HoldAll(int from, int to) implements OfExploration {}

  /** Like {@link HoldAll}, for one kind of request. The sender keeps waiting for its reply. */
  record HoldRequests(String method, int from, int to) implements OfExploration {}

  /** Lets later messages pass. The ones that are already held stay held. */
  record StopHolding() implements OfExploration {}

  /** Makes a server's clock almost stand still, or run normally again. */
  record SetClock(int server, boolean isSlow) implements OfExploration {}

  /** No term has had two leaders, either now or at earlier lines of this kind. */
  record ExpectOneLeaderPerTerm() implements OfExploration {}

  /** Ends all faults. Every call must then return a truthful result, and the servers must agree. */
  record ExpectRecovery() implements OfExploration {}

  /**
   * Ends all faults except those of these servers, which must be a minority. The others must then
   * have a leader, and complete the clients' calls.
   */
  record ExpectRecoveryWithout(List<Integer> servers) implements OfExploration {
    public ExpectRecoveryWithout {
      servers = List.copyOf(servers);
    }
  }

  /** Waits, for a few seconds at most, until the server has applied another entry. */
  record WaitForApply(int server) implements OfExploration {}

  /** The server has applied as much as any other in its group. */
  record ExpectCaughtUp(int server) implements OfExploration {}

  /** All of the client's operations have returned. */
  record ExpectFinished(int client) implements Action {}

  /** The server has applied the command at some index. */
  record ExpectAppliedAnywhere(int server, String command) implements Action {}

  /** Like {@link Submit} in Lab 3, but in the background, and the server may reject the command. */
  record Offer(int server, String command) implements Action {}

  /** Disconnects a server and calls its kill(), without interrupting any thread. */
  record Kill(int server) implements Action {}

  /** Kills every running server in Lab 3, and checks that they stop. */
  record ShutDown() implements Action {}

  /** Servers that start from now on get this {@code maxRaftState}, which is -1 for none. */
  record ChangeMaxRaftState(int bytes) implements Action {}

  /** Every call that the script has made directly on this server has returned. */
  record ExpectReturned(int server) implements Action {}

  /** Calls that go on in the background: to start() in Lab 3, and to submit() in Lab 4A. */
  sealed interface OfBackgroundCalls extends Action {}

  /** The server gets a call every few milliseconds. */
  record KeepCalling(int server) implements OfBackgroundCalls {}

  /** The server is called whenever one of its threads stalls, and right after some messages. */
  record CallAtAnyPoint(int server) implements OfBackgroundCalls {}

  record StopCalling() implements OfBackgroundCalls {}

  /** Like {@link CallAtAnyPoint}, for {@link TakeSnapshot}. */
  record SnapshotAtAnyPoint(int server) implements Action {}

  // ---- Raft in production

  /** Actions on Lab 6's servers. Each call is made once, in the background. */
  sealed interface OfProduction extends Action {}

  /** How many servers, counting from S0, are voters at first. */
  record Voters(int count) implements Setting, OfProduction {}

  record Read(int server, String key) implements OfProduction {}

  /** Makes the server's state machine take a while for each Put. */
  record SlowDown(int server) implements OfProduction {}

  record Transfer(int server, int target) implements OfProduction {}

  record AddLearner(int target, int server) implements OfProduction {}

  record Promote(int target, int server) implements OfProduction {}

  record Remove(int target, int server) implements OfProduction {}

  /** Every membership change so far has returned OK. */
  record ExpectChangesCommitted() implements OfProduction {}

  /** The cluster completes a Put, even though the faults have not ended. */
  record ExpectProgress() implements OfProduction {}
}
