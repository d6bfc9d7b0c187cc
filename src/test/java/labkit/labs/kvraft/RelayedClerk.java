package labkit.labs.kvraft;

import static labkit.cluster.Expect.expect;

import kvraft.KvClerk;
import kvraft.rpc.Err;
import kvraft.rpc.GetReply;
import labkit.cluster.ClientConnections;
import labkit.cluster.clients.ClerkTrials;
import labkit.cluster.clients.PlannedLosses;
import labkit.cluster.clients.RecordedStore;
import raft.RaftState;

/** A clerk whose requests the test can count, and whose messages it can drop. */
public record RelayedClerk(
    KvCluster kv, KvClerk clerk, RecordedStore recorded, PlannedLosses losses) {

  public static RelayedClerk make(KvCluster kv) {
    ClientConnections connections = kv.makeConnections();
    PlannedLosses losses = new PlannedLosses(connections);
    KvClerk clerk = kv.makeClerk(losses.over(connections));
    return new RelayedClerk(kv, clerk, kv.recorded(connections.client(), clerk), losses);
  }

  private ClerkTrials trials() {
    return new ClerkTrials(recorded, losses, kv.makeClerk(), kv::term);
  }

  /** Checks that leader() returns either the server that replied last or the actual leader. */
  public void checkLeader() {
    int leader = clerk.leader();
    boolean isRight =
        kv.servers().all().contains(leader)
            && (kv.servers().serverName(leader).equals(losses.lastAnswered())
                || kv.state(leader).filter(RaftState::isLeader).isPresent());
    expect(
        isRight,
        "%s sent the most recent reply, but the clerk's leader() returned %d",
        losses.lastAnswered(),
        leader);
  }

  /** Checks the result of a Put for each way of losing its messages, and leader() after each. */
  public void checkPutsWithLostMessages() {
    trials().checkPuts(this::checkLeader);
  }

  /** Checks the result of a Get for each way of losing its messages. */
  public void checkGetsWithLostMessages() {
    trials().checkGets();
  }

  public GetReply get(String key) {
    return recorded.get(key);
  }

  public Err put(String key, String value, long version) {
    return recorded.put(key, value, version);
  }

  /** The server that the clerk believes to be the leader. */
  public int leader() {
    return clerk.leader();
  }

  public int requestsSent() {
    return losses.requests();
  }
}
