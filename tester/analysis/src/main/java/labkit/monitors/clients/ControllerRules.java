package labkit.monitors.clients;

import java.util.List;
import labkit.events.Event;
import labkit.events.OperationText;
import labkit.events.ViolationKind;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.Monitor;
import labkit.timeline.ShardStep;
import org.jspecify.annotations.Nullable;

/** What a controller of Lab 5 must have stored before it moves shards. */
final class ControllerRules {

  private ControllerRules() {}

  /**
   * If a controller stops, another one can complete only a change that was stored before. Lab 5A
   * does not need it, so this explains only that a controller which was to complete a change has
   * not done so.
   */
  static final class StoredBeforeMoves extends Monitor {

    private final StoredConfigs configs;
    private final UnreadRequests unread;
    private int newest;

    /** The first move for a configuration that was not stored; null if there is none. */
    private @Nullable Move early;

    private record Move(int num, int server, long nanos) {}

    StoredBeforeMoves(StoredConfigs configs, UnreadRequests unread) {
      this.configs = configs;
      this.unread = unread;
    }

    @Override
    public void event(Event event) {
      switch (event) {
        case Event.Sent sent ->
            facts
                .request()
                .flatMap(request -> request.step)
                .ifPresent(step -> asks(sent.to(), step));
        case Event.Called called
            when early != null && called.what().equals(OperationText.RECOVERY) ->
            recovers(early);
        default -> {}
      }
    }

    private void asks(int server, ShardStep step) {
      if (step.kind() != ShardStep.Kind.DELETE && step.num() > newest) {
        newest = step.num();
        early = configs.isMissing(newest) ? new Move(newest, server, facts.nanos()) : null;
      }
    }

    private void recovers(Move move) {
      if (!configs.hasReached(move.num) && !unread.areThere()) { // the groups may know the change
        early = null;
        suspicious(Evidence.of(ViolationKind.MOVED_BEFORE_STORING_CONFIG, move.num))
            .because("that controller has stopped, so no other controller can complete the change")
            .at(move.server)
            .since(move.nanos)
            .lastsWhile(() -> !configs.hasReached(move.num));
      }
    }
  }

  /** Of several controllers only those move shards whose configuration is the stored one. */
  static final class MovesAsStored extends Monitor {

    private final StoredConfigs configs;

    MovesAsStored(StoredConfigs configs) {
      this.configs = configs;
    }

    @Override
    public void event(Event event) {
      if (event instanceof Event.Sent sent) {
        facts.request().flatMap(request -> request.step).ifPresent(step -> asks(sent.to(), step));
      }
    }

    private void asks(int server, ShardStep step) {
      List<Integer> groups =
          configs.withNum(step.num()).stream()
              .map(config -> config.groupOf(step.shard()))
              .filter(group -> group != StoredConfigs.Config.UNKNOWN)
              .toList();
      if (step.kind() == ShardStep.Kind.INSTALL
          && !groups.isEmpty()
          && !groups.contains(step.group())) {
        wrong(Evidence.of(ViolationKind.MOVED_FOR_UNSTORED_CONFIG, step.num()))
            .because(
                "it asks group %d to install shard %d, but the stored configuration assigns"
                    + " that shard to group %d",
                step.group(), step.shard(), groups.getFirst())
            .at(server);
      }
    }
  }
}
