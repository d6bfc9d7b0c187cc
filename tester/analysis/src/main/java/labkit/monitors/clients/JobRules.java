package labkit.monitors.clients;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.OperationText;
import labkit.events.ViolationKind;
import labkit.monitors.facts.Listener;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.ServerFacts;

/**
 * Lab 1's coordinator assigns reduce tasks only after every map is reported, and never reassigns a
 * reported map.
 *
 * <p>Solutions define their own RPCs, so a worker's first request after a map is treated as its
 * report. The coordinator cannot know about the map any earlier.
 */
public final class JobRules extends Monitor implements Listener.AnyEvent {

  private static final long NEVER = Long.MAX_VALUE;

  /** A worker has 10 s per task, so a report within this time is never late. */
  private static final long IN_TIME_NANOS = 9_500_000_000L;

  /** A task may have been reassigned just before its report arrived. */
  private static final long IN_FLIGHT_NANOS = 500_000_000;

  /** A call to the application's map function, and the worker's first request after it. */
  private static final class MapCall {
    private final String file;
    private final int worker;
    private final int operation;
    private final long calledNanos;
    private boolean hasReturned;
    private boolean hasWorkerStopped;
    private long request = -1;
    private String method = "";
    private long arrivalEvent = NEVER;
    private long answeredNanos = NEVER;

    private MapCall(String file, int worker, int operation, long calledNanos) {
      this.file = file;
      this.worker = worker;
      this.operation = operation;
      this.calledNanos = calledNanos;
    }
  }

  private final List<MapCall> maps = new ArrayList<>();
  private final Map<Long, Long> replyEventByRpc = new HashMap<>();

  /** The event in which the coordinator sent the last reply that each worker received. */
  private final Map<Integer, Long> lastReplyEventByWorker = new HashMap<>();

  @Override
  public void onEvent(Event event) {
    if (event instanceof Event.Called called) {
      OperationText.asMap(called.text())
          .ifPresent(file -> onMapCalled(called.client(), called.operation(), file));
    }
    if (maps.isEmpty()) {
      return; // not Lab 1
    }
    switch (event) {
      case Event.Called called when OperationText.isReduce(called.text()) ->
          onReduceCalled(facts.server(called.client()), called.text());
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
              .forEach(map -> map.arrivalEvent = facts.eventNumber());
      case Event.Answered answered -> {
        replyEventByRpc.put(answered.rpc(), facts.eventNumber());
        maps.stream()
            .filter(map -> map.request == answered.rpc())
            .forEach(map -> map.answeredNanos = facts.nanos());
      }
      case Event.Arrived(long rpc, Caller worker) -> {
        Long answer = replyEventByRpc.remove(rpc);
        if (answer != null) {
          lastReplyEventByWorker.put(worker.number(), answer);
        }
      }
      case Event.Crashed(int server) -> onWorkerStopped(server);
      case Event.Exited(int server) -> onWorkerStopped(server);
      default -> {}
    }
  }

  private void onWorkerStopped(int worker) {
    maps.stream().filter(map -> map.worker == worker).forEach(map -> map.hasWorkerStopped = true);
  }

  private void onMapCalled(int worker, int operation, String file) {
    maps.stream()
        .filter(map -> map.file.equals(file) && !map.hasWorkerStopped)
        .filter(map -> map.answeredNanos < map.calledNanos + IN_TIME_NANOS)
        .filter(map -> map.answeredNanos < facts.nanos() - IN_FLIGHT_NANOS)
        .findFirst()
        .ifPresent(map ->
            reportViolation(
                    facts.server(worker),
                    ViolationKind.COMPLETED_MAP_REASSIGNED,
                    file,
                    map.worker == worker ? "it" : "S" + map.worker,
                    map.method)
                .because(
                    "the coordinator replied to that call at %.1f s", map.answeredNanos / 1e9));
    maps.add(new MapCall(file, worker, operation, facts.nanos()));
  }

  /**
   * Whether the coordinator could have known about this map by this event. After a timeout, another
   * worker may find the finished files and report them without calling map.
   */
  private boolean mayBeReported(MapCall map, long event) {
    return map.arrivalEvent < event
        || (map.hasReturned && facts.nanos() >= map.calledNanos + IN_TIME_NANOS);
  }

  private void onReduceCalled(ServerFacts worker, String what) {
    long assignedEvent = lastReplyEventByWorker.getOrDefault(worker.id, 0L);
    maps.stream()
        .filter(map ->
            maps.stream()
                .noneMatch(
                    other -> other.file.equals(map.file) && mayBeReported(other, assignedEvent)))
        .findFirst()
        .ifPresent(map ->
            reportViolation(worker, ViolationKind.REDUCE_BEFORE_MAPS_DONE, map.file)
                .because(
                    "S%d had not reported that map task as done when S%d started its own task (%s)",
                    map.worker, worker.id, what));
  }
}
