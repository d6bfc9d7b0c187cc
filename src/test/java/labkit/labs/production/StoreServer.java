package labkit.labs.production;

import codec.Codec;
import java.util.List;
import kvraft.rpc.Err;
import kvraft.rpc.GetArgs;
import kvraft.rpc.GetReply;
import kvraft.rpc.PutArgs;
import kvraft.rpc.PutReply;
import labkit.cluster.ServerFactory.Replica;
import labrpc.ClientEnd;
import labrpc.Service;
import production.Node;
import production.rpc.ProductionRsm;
import production.rpc.ProductionRsm.Membership;
import production.rpc.ProductionRsm.Outcome;
import raft.Persister;
import raft.RaftPeer;
import rsm.SubmitResult.Done;

/** Exposes a solution's {@link Node} by RPC, so that it can also run in a process of its own. */
public final class StoreServer {

  /** The argument or result of an RPC that needs none. */
  record Nothing() {}

  record Target(int server) {}

  record Result(Outcome outcome) {}

  private final Store store = new Store();
  private final ProductionRsm node;

  StoreServer(
      List<ClientEnd> peers, int me, Persister disk, int maxRaftState, List<Integer> voters) {
    Codec.register(GetArgs.class, PutArgs.class);
    node = new Node(peers, me, disk, maxRaftState, store, voters);
  }

  Replica asReplica() {
    RaftPeer raft = node.raft();
    return new Replica(
        List.of(Service.of("Store", this), Service.of("Raft", raft)), raft, node::kill);
  }

  // ---- For clients

  public GetReply get(GetArgs args) {
    return node.read(args) instanceof Done(Object reply)
        ? (GetReply) reply
        : new GetReply("", 0, Err.ErrWrongLeader);
  }

  public PutReply put(PutArgs args) {
    return node.submit(args) instanceof Done(Object reply)
        ? (PutReply) reply
        : new PutReply(Err.ErrWrongLeader);
  }

  // ---- For the operator

  public Result transferLeadership(Target target) {
    return new Result(node.transferLeadership(target.server) ? Outcome.OK : Outcome.REFUSED);
  }

  public Result addLearner(Target target) {
    return new Result(node.addLearner(target.server));
  }

  public Result promote(Target target) {
    return new Result(node.promote(target.server));
  }

  public Result remove(Target target) {
    return new Result(node.remove(target.server));
  }

  public Membership membership(Nothing nothing) {
    return node.membership();
  }

  public Nothing slowDown(Nothing nothing) {
    store.slowDown();
    return nothing;
  }

  public Nothing kill(Nothing nothing) {
    node.kill();
    return nothing;
  }
}
