package labkit.script;

import java.time.Duration;
import java.util.List;

/**
 * What a line of a script asks for. Each lab carries out some of the groups below. A server is
 * known by the number of its {@link labkit.events.ServerId}, and a client by its own.
 */
public sealed interface Action {

  /** How a cluster is made; these lines come first. */
  sealed interface Setting extends Action {}

  /** How many servers there are. */
  record Servers(int count) implements Setting, OfServers {}

  // ---- all labs

  /**
   * An action that cannot be carried out makes the run inapplicable instead of failing it, provided
   * that the solution still makes progress. Graded scripts use this: a correct solution need not
   * get into the situation that a script is about.
   */
  record SkipIfUnreachable() implements Setting, OfNetwork {}

  /** Time, and the network. */
  sealed interface OfNetwork extends Action {}

  record Wait(Duration time) implements OfNetwork {}

  /** How long messages take from now on. */
  record Latency(Duration time) implements OfNetwork {}

  /** Whether the network loses and delays messages at random. */
  record SetNetwork(boolean isReliable) implements OfNetwork {}

  /**
   * Something happens to the next RPC of this method between the two.
   *
   * @param method the name in the paper or in the solution, without its service
   */
  record Disturb(String method, Party from, int to, Disturbance how) implements OfNetwork {}

  /** Every {@link HoldReply} and {@link HoldCopy} has caught its message. */
  record ExpectHeld() implements OfNetwork {}

  /** The held messages arrive. */
  record DeliverHeld() implements OfNetwork {}

  /** A request between the two was sent since the last line that is not a condition. */
  record ExpectCalled(Party from, int to) implements OfNetwork {}

  /** A sender of requests. */
  record Party(boolean isClient, int number) {}

  /** What happens to an RPC. */
  sealed interface Disturbance {}

  record LoseRequest() implements Disturbance {}

  record LoseReply() implements Disturbance {}

  /** The sender hears nothing, and the request arrives later. */
  record DelayRequest(Duration time) implements Disturbance {}

  record DelayReply(Duration time) implements Disturbance {}

  /** The request arrives, and later once more. */
  record Repeat(Duration after) implements Disturbance {}

  /** The request is handled, and its reply waits for {@link DeliverHeld}. */
  record HoldReply() implements Disturbance {}

  /** The request arrives, and a duplicate waits for {@link DeliverHeld}. */
  record HoldCopy() implements Disturbance {}

  // ---- replicated servers

  /** Crashes, partitions and elections. */
  sealed interface OfServers extends Action {}

  /** Divides the servers into sides. It replaces an earlier partition. */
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

  /** Starts servers again with what they have saved; running ones crash before. */
  record Restart(List<Integer> servers) implements OfServers, OfGroups {
    public Restart {
      servers = List.copyOf(servers);
    }
  }

  /** All threads of a server stand still; what others send to it waits. */
  record Pause(int server) implements OfServers, OfGroups {}

  /** A paused server goes on. */
  record Resume(int server) implements OfServers, OfGroups {}

  /** A server is the next that asks for votes. */
  record Campaign(int server) implements OfServers, OfGroups {}

  /** A server becomes the leader. */
  record Elect(int server) implements OfServers, OfGroups {}

  record ExpectLeader(int server, boolean isOne) implements OfServers, OfGroups {}

  /** The server's persisted Raft state contains the command. */
  record ExpectPersisted(int server, String command) implements OfServers {}

  /** All servers run and reach each other again, and agree on something new. */
  record ExpectAgreement() implements OfServers, OfGroups {}

  // ---- Raft

  /** Commands for the servers of Lab 3, and what these apply. */
  sealed interface OfRaft extends Action {}

  record Submit(int server, String command) implements OfRaft, OfRsm {}

  /** The service of a server takes a snapshot of all that it has applied. */
  record TakeSnapshot(int server) implements OfRaft {}

  record ExpectApplied(int server, String command, int index) implements OfRaft, OfRsm {}

  /** At no index. */
  record ExpectNotApplied(int server, String command) implements OfRaft, OfRsm {}

  // ---- replicated state machines

  /** Operations that are submitted to the servers of Lab 4A, and their answers. */
  sealed interface OfRsm extends Action {}

  /** What the submit of an operation to a server has returned. */
  record ExpectSubmit(int server, String command, Submitted what) implements OfRsm {}

  /** What has become of a submit. */
  enum Submitted {
    ANSWERED,
    /** The server does not lead, or has lost its office. */
    REFUSED,
    WAITS
  }

  // ---- clients of a store

  /** What clients ask a key/value store. Each client does one thing after another. */
  sealed interface OfClients extends Action {}

  record Put(int client, String key, String value, long version) implements OfClients {}

  record Get(int client, String key) implements OfClients {}

  /** The last thing that a client has asked is answered, by a value or the name of an error. */
  record ExpectAnswer(int client, String answer) implements OfClients {}

  /** Like {@link ExpectAnswer}, for an operation with two legal outcomes. */
  record ExpectEitherAnswer(int client, String answer, String other) implements OfClients {}

  record ExpectWaiting(int client) implements OfClients {}

  /** A store with several servers. */
  sealed interface OfReplicatedStore extends Action {}

  /** The limit that Lab 4C gives to the size of Raft's state, in bytes. */
  record MaxRaftState(int bytes) implements Setting, OfReplicatedStore, OfRsm {}

  /** From now on a client reaches only these servers. */
  record Connect(int client, List<Integer> servers) implements OfReplicatedStore {
    public Connect {
      servers = List.copyOf(servers);
    }
  }

  /** The locks of Lab 2. */
  sealed interface OfLocks extends Action {}

  record Acquire(int client, String lock) implements OfLocks {}

  record Release(int client, String lock) implements OfLocks {}

  // ---- the sharded store

  /** Groups of servers, and clients that are controllers. */
  sealed interface OfGroups extends Action {}

  /** How many groups there are; the first one has all shards. */
  record Groups(int count) implements Setting, OfGroups {}

  record Join(int client, int group) implements OfGroups {}

  record Leave(int client, int group) implements OfGroups {}

  /** A client completes what another controller has begun. */
  record Recover(int client) implements OfGroups {}

  /** From now on a client reaches no server. */
  record Disconnect(int client) implements OfGroups {}
}
