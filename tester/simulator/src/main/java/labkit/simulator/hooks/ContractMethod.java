package labkit.simulator.hooks;

/** The methods through which a solution's layers call each other, and which a run can observe. */
public enum ContractMethod {
  START("raft/RaftPeer", "start", "(Ljava/lang/Object;)Lraft/StartResult;"),
  RAFT_SNAPSHOT("raft/RaftPeer", "snapshot", "(I[B)V"),
  SUBMIT("rsm/RsmPeer", "submit", "(Ljava/lang/Object;)Lrsm/SubmitResult;"),
  DO_OP("rsm/StateMachine", "doOp", "(Ljava/lang/Object;)Ljava/lang/Object;"),
  SERVICE_SNAPSHOT("rsm/StateMachine", "snapshot", "()[B"),
  RESTORE("rsm/StateMachine", "restore", "([B)V");

  public final String contract; // the interface's internal name
  public final String method;
  public final String descriptor;

  ContractMethod(String contract, String method, String descriptor) {
    this.contract = contract;
    this.method = method;
    this.descriptor = descriptor;
  }
}
