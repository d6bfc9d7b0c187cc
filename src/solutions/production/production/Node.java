package production;

import java.util.List;
import labrpc.ClientEnd;
import production.rpc.ProductionRsm;
import raft.Change;
import raft.Configuration;
import raft.Decision;
import raft.Persister;
import raft.RaftPeer;
import rsm.Rsm;
import rsm.StateMachine;
import rsm.SubmitResult;

/** Presents {@link Rsm} and its Raft peer in the terms of Lab 6's contract. */
public final class Node implements ProductionRsm {

  private final Rsm rsm;

  public Node(
      List<ClientEnd> peers,
      int me,
      Persister persister,
      int maxRaftState,
      StateMachine stateMachine,
      List<Integer> firstVoters) {
    Configuration initial = new Configuration(firstVoters, List.of());
    rsm = new Rsm(peers, me, persister, maxRaftState, stateMachine, initial);
  }

  @Override
  public SubmitResult submit(Object req) {
    return rsm.submit(req);
  }

  @Override
  public SubmitResult read(Object query) {
    return rsm.read(query);
  }

  @Override
  public boolean transferLeadership(int target) {
    return rsm.raft().transferLeadership(target);
  }

  @Override
  public Outcome addLearner(int server) {
    return change(Change.ADD_LEARNER, server);
  }

  @Override
  public Outcome promote(int server) {
    return change(Change.PROMOTE, server);
  }

  @Override
  public Outcome remove(int server) {
    return change(Change.REMOVE, server);
  }

  private Outcome change(Change change, int server) {
    return switch (rsm.raft().change(change, server)) {
      case Decision.Committed _ -> Outcome.OK;
      case Decision.Refused _ -> Outcome.REFUSED;
      case Decision.NotLeader _ -> Outcome.WRONG_LEADER;
    };
  }

  @Override
  public Membership membership() {
    Configuration latest = rsm.raft().configuration();
    return new Membership(latest.voters(), latest.learners());
  }

  @Override
  public RaftPeer raft() {
    return rsm.raft();
  }

  @Override
  public void kill() {
    rsm.kill();
  }
}
