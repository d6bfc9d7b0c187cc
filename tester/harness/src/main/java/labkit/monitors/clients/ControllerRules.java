package labkit.monitors.clients;

import java.util.List;
import labkit.events.Event;
import labkit.events.Request;
import labkit.events.ViolationKind;
import labkit.messages.ShardStep;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Monitor;
import org.jspecify.annotations.Nullable;

/**
 * Invariants on what a Lab 5 controller must store before it moves shards. A move has three steps
 * (freeze, install, delete), each tagged with the number of the new configuration.
 */
final class ControllerRules {

  private ControllerRules() {}

  /**
   * A new controller can finish a configuration change only if the old one stored the configuration
   * first. Lab 5A does not require this, so an omission is reported only once a controller attempts
   * a recovery.
   */
  static final class StoredBeforeMoves extends Monitor {

    private final StoredConfigs configs;
    private final CustomShardRequests customRequests;
    private int newestConfigNum;

    /** The newest configuration's first move, if that configuration was not stored. */
    private @Nullable Move unstoredMove;

    private record Move(int configNum, int server, long nanos) {}

    StoredBeforeMoves(StoredConfigs configs, CustomShardRequests customRequests) {
      this.configs = configs;
      this.customRequests = customRequests;
    }

    @Override
    public void onEvent(Event event) {
      if (unstoredMove != null
          && event instanceof Event.Called called
          && called.request() == Request.Simple.INIT_CONTROLLER) {
        onRecovery(unstoredMove);
      }
    }

    @Override
    public void onClientReplySent(ClientExchange request) {
      ShardStep step = request.confirmedStep();
      if (step != null
          && step.kind() != ShardStep.Kind.DELETE
          && step.configNum() > newestConfigNum) {
        newestConfigNum = step.configNum();
        unstoredMove =
            configs.wasNeverPut(newestConfigNum)
                ? new Move(newestConfigNum, request.server, facts.nowNanos())
                : null;
      }
    }

    private void onRecovery(Move move) {
      // The change is lost unless this or a later configuration has been stored since, or the
      // solution has custom RPCs with which a new controller might ask the groups about it.
      if (!configs.hasAnyKeyReached(move.configNum) && !customRequests.hasAny()) {
        unstoredMove = null;
        reportSuspicion(ViolationKind.MOVED_BEFORE_STORING_CONFIG, move.configNum)
            .because("without the stored configuration, a new controller cannot finish the change")
            .involving(move.server)
            .since(move.nanos)
            .lastsWhile(() -> !configs.hasAnyKeyReached(move.configNum));
      }
    }
  }

  /** When controllers compete, only the one whose configuration was stored may move shards. */
  static final class MovesAsStored extends Monitor {

    private final StoredConfigs configs;

    MovesAsStored(StoredConfigs configs) {
      this.configs = configs;
    }

    @Override
    public void onClientReplySent(ClientExchange request) {
      ShardStep step = request.confirmedStep();
      if (step == null || step.kind() != ShardStep.Kind.INSTALL) {
        return;
      }
      List<Integer> assignedGroups =
          configs.storedWithNum(step.configNum()).stream()
              .map(config -> config.groupOf(step.shard()))
              .filter(group -> group != StoredConfigs.Config.UNKNOWN)
              .toList();
      if (!assignedGroups.isEmpty() && !assignedGroups.contains(step.group())) {
        reportViolation(ViolationKind.MOVED_FOR_UNSTORED_CONFIG, step.configNum())
            .because(
                "it asks group %d to install shard %d, but the stored configuration assigns"
                    + " that shard to group %d",
                step.group(), step.shard(), assignedGroups.getFirst())
            .involving(request.server);
      }
    }
  }
}
