package labkit.labs.rsm;

import java.util.Optional;
import labkit.cluster.Cluster;
import labkit.cluster.environment.OperationRecorder;
import labkit.labs.rsm.Ledger.Added;
import rsm.SubmitResult;
import rsm.SubmitResult.Done;

/** Records a submit() call, so that the timeline can show it with its log entry. */
record RecordedSubmit(OperationRecorder.Running running) {

  static RecordedSubmit call(Cluster cluster, int server, Object request) {
    return new RecordedSubmit(cluster.operations().callSubmit(server, request));
  }

  /** Records the result, which is empty if the server crashed, and passes it on. */
  Optional<SubmitResult> returned(Optional<SubmitResult> result) {
    if (result.orElse(null) instanceof Done(Object value)) {
      running.doneWith(value instanceof Added ? value : CounterCluster.printable(value));
    } else if (result.isPresent()) {
      running.refusedAsWrongLeader();
    } else {
      running.refused("server crashed");
    }
    return result;
  }
}
