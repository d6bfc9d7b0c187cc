package labkit.cluster;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import labkit.cluster.environment.LivelockDetector;
import labkit.cluster.environment.OperationRecorder;
import labkit.cluster.requirements.RequirementMonitor;
import labkit.events.OperationText;
import labkit.events.Request;
import org.apiguardian.api.API;
import shardkv.ShardConfig;
import shardkv.ShardController;

/** Records the calls of shard controllers, so reports can show which is blocked. Thread-safe. */
@API(status = MAINTAINED)
public final class RecordedControllers {

  /** Avoids the IDs of the clerks' operations, which start at 0. */
  private static final int FIRST_OPERATION_ID = 2_000_000;

  private final OperationRecorder operations;
  private final LivelockDetector livelocks;
  private final Optional<RequirementMonitor> requirements;

  public RecordedControllers(TestRun run) {
    operations = new OperationRecorder(run.events(), FIRST_OPERATION_ID);
    livelocks = run.parts().livelocks();
    requirements = run.requirements();
  }

  /** Wraps a controller to record its calls under the client that owns the connections. */
  public ShardController record(ClientConnections connections, ShardController controller) {
    int client = connections.client();
    return new ShardController() {
      @Override
      public void initConfig(ShardConfig first) {
        call(
            OperationText.initConfig(first.num(), first.groups().keySet()),
            new Request.Configure(/* isInitial= */ true, groupsOf(first)),
            () -> controller.initConfig(first));
      }

      @Override
      public void initController() {
        call(
            OperationText.INIT_CONTROLLER,
            Request.Simple.INIT_CONTROLLER,
            controller::initController);
      }

      @Override
      public ShardConfig query() {
        OperationRecorder.Running running =
            operations.call(client, "query()", Request.Simple.OTHER);
        Optional<IntConsumer> check = requirements.map(it -> it.onQuery(client));
        // answered() fails the test if the result is null.
        ShardConfig found = CheckFailedError.answered(controller.query(), "a controller's query()");
        running.doneWith("configuration " + found.num());
        check.ifPresent(it -> it.accept(found.num()));
        return found;
      }

      @Override
      public void changeConfigTo(ShardConfig next) {
        call(
            OperationText.changeConfigTo(next.num(), next.groups().keySet()),
            new Request.Configure(/* isInitial= */ false, groupsOf(next)),
            () -> controller.changeConfigTo(next));
      }

      private void call(String what, Request request, Runnable call) {
        OperationRecorder.Running running = operations.call(client, what, request);
        livelocks.onControllerCalled(client, what);
        call.run();
        livelocks.onReturned(client);
        running.doneWith("done");
      }
    };
  }

  private static List<Integer> groupsOf(ShardConfig config) {
    return config.groups().keySet().stream().sorted().toList();
  }
}
