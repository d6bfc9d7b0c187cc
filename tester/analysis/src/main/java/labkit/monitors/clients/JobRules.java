package labkit.monitors.clients;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.OperationText;
import labkit.events.ViolationKind;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.ServerFacts;

/**
 * The coordinator of Lab 1 gives away reduce tasks when all maps are reported, and no map that was
 * reported.
 *
 * <p>Solutions have messages of their own. So this does not know a report. It knows the first
 * request that a worker sends after a map has returned: before it arrives, the coordinator cannot
 * know of that map.
 */
public final class JobRules extends Monitor {

  private static final long NEVER = Long.MAX_VALUE;

  /** A worker has 10 s for a task. What it reports this early counts, however slow messages are. */
  private static final long IN_TIME_NANOS = 9_500_000_000L;

  /** A task may have been given away shortly before its report came. */
  private static final long ON_THE_WAY_NANOS = 500_000_000;

  /** A call of the application's map, and the first request of its worker after it. */
  private static final class MapCall {
    private final String file;
    private final int worker;
    private final int operation;
    private final long calledNanos;
    private boolean hasReturned;
    private boolean isOfCrashed;
    private long request = -1;
    private String method = "";

    /** The event in which the request arrived, and when it was answered. */
    private long arrived = NEVER;

    private long answeredNanos = NEVER;

    private MapCall(String file, int worker, int operation, long calledNanos) {
      this.file = file;
      this.worker = worker;
      this.operation = operation;
      this.calledNanos = calledNanos;
    }
  }

  private final List<MapCall> maps = new ArrayList<>();

  /** By request: the event in which the coordinator has answered it. */
  private final Map<Long, Long> answers = new HashMap<>();

  /** By worker: the event in which the coordinator has made the last reply that it has got. */
  private final Map<Integer, Long> replies = new HashMap<>();

  @Override
  public void event(Event event) {
    if (event instanceof Event.Called called) {
      OperationText.asMap(called.what())
          .ifPresent(file -> maps(called.client(), called.operation(), file));
    }
    if (maps.isEmpty()) {
      return; // as in all other labs
    }
    switch (event) {
      case Event.Called called when OperationText.isReduce(called.what()) ->
          reduces(facts.peer(called.client()), called.what());
      case Event.Returned(int operation, Event.Answer answer, String _) ->
          maps.stream()
              .filter(map -> map.operation == operation && answer == Event.Answer.DONE)
              .forEach(map -> map.hasReturned = true);
      case Event.Sent sent when sent.from().kind() == Caller.Kind.SERVER ->
          maps.stream()
              .filter(map -> map.worker == sent.from().number())
              .filter(map -> map.hasReturned && map.request < 0)
              .forEach(map -> {
                map.request = sent.rpc();
                map.method = sent.method();
              });
      case Event.Delivered(long rpc, int _) ->
          maps.stream()
              .filter(map -> map.request == rpc)
              .forEach(map -> map.arrived = facts.event());
      case Event.Answered answered -> {
        answers.put(answered.rpc(), facts.event());
        maps.stream()
            .filter(map -> map.request == answered.rpc())
            .forEach(map -> map.answeredNanos = facts.nanos());
      }
      case Event.Arrived(long rpc, Caller worker) -> {
        Long answer = answers.remove(rpc);
        if (answer != null) {
          replies.put(worker.number(), answer);
        }
      }
      case Event.Crashed(int server) -> isDown(server);
      case Event.Ended(int server) -> isDown(server);
      default -> {}
    }
  }

  private void isDown(int worker) {
    maps.stream().filter(map -> map.worker == worker).forEach(map -> map.isOfCrashed = true);
  }

  private void maps(int worker, int operation, String file) {
    maps.stream()
        .filter(map -> map.file.equals(file) && !map.isOfCrashed)
        .filter(map -> map.answeredNanos < map.calledNanos + IN_TIME_NANOS)
        .filter(map -> map.answeredNanos < facts.nanos() - ON_THE_WAY_NANOS)
        .findFirst()
        .ifPresent(map ->
            wrong(
                    facts.peer(worker),
                    ViolationKind.COMPLETED_MAP_REASSIGNED,
                    file,
                    map.worker == worker ? "it" : "S" + map.worker,
                    map.method)
                .because(
                    "the coordinator replied to that call at %.1f s", map.answeredNanos / 1e9));
    maps.add(new MapCall(file, worker, operation, facts.nanos()));
  }

  /**
   * Whether the coordinator can have known of a map at this event. Once the task has timed out,
   * another worker may find the finished files and report them without calling map.
   */
  private boolean mayBeReported(MapCall map, long event) {
    return map.arrived < event
        || (map.hasReturned && facts.nanos() >= map.calledNanos + IN_TIME_NANOS);
  }

  private void reduces(ServerFacts worker, String what) {
    long given = replies.getOrDefault(worker.id, 0L);
    maps.stream()
        .filter(map ->
            maps.stream()
                .noneMatch(other -> other.file.equals(map.file) && mayBeReported(other, given)))
        .findFirst()
        .ifPresent(map ->
            wrong(worker, ViolationKind.REDUCE_BEFORE_MAPS_DONE, map.file)
                .because(
                    "S%d had sent no RPC since that map when S%d received the task that runs %s",
                    map.worker, worker.id, what));
  }
}
