package labkit.monitors.clients;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.Request;
import labkit.events.ViolationKind;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.ServerFacts;

/**
 * Lab 1's MapReduce coordinator assigns reduce tasks only after every map task has been reported as
 * done, and never reassigns a map task that was reported in time.
 *
 * <p>Solutions define their own RPCs, so a worker's first request after a map task is treated as
 * its report. The coordinator cannot know that the task is done any earlier.
 */
public final class JobRules extends Monitor {

  private static final long NEVER = Long.MAX_VALUE;

  /** A worker has 10 s per task, so a report within this time is never late. */
  private static final long REPORT_DEADLINE_NANOS = 9_500_000_000L;

  /** A task may have been reassigned just before its report arrived. */
  private static final long REASSIGNMENT_GRACE_NANOS = 500_000_000;

  /** A call to the application's map function, and the worker's first request after it. */
  private final class MapCall {
    private final String file;
    private final int worker;
    private final int operation; // links the Called event to its Returned event
    private final long calledNanos = facts.nowNanos();
    private boolean hasReturned;
    private boolean hasWorkerStopped;
    private long reportRpc = -1;
    private String reportMethod = "";
    private long reportEventNumber = NEVER; // when the report reached the coordinator
    private long reportAnsweredNanos = NEVER;

    private MapCall(String file, int worker, int operation) {
      this.file = file;
      this.worker = worker;
      this.operation = operation;
    }

    private void update(Event event) {
      switch (event) {
        case Event.Returned returned when returned.operation() == operation ->
            hasReturned |= returned.answer() == Event.Answer.DONE;
        case Event.Sent sent
            when hasReturned && reportRpc < 0 && sent.from().equals(Caller.server(worker)) -> {
          reportRpc = sent.rpc();
          reportMethod = sent.method();
        }
        case Event.Delivered it when it.rpc() == reportRpc ->
            reportEventNumber = facts.eventNumber();
        case Event.Answered it when it.rpc() == reportRpc -> reportAnsweredNanos = facts.nowNanos();
        case Event.Crashed(int server) -> hasWorkerStopped |= server == worker;
        case Event.Exited(int server) -> hasWorkerStopped |= server == worker;
        default -> {}
      }
    }
  }

  private final List<MapCall> mapCalls = new ArrayList<>();
  private final Map<Long, Long> replyEventNumberByRpc = new HashMap<>();

  /** By worker, the number of the event that sent the last reply that the worker received. */
  private final Map<Integer, Long> lastReplyEventByWorker = new HashMap<>();

  @Override
  public void onEvent(Event event) {
    if (event instanceof Event.Called called
        && called.request() instanceof Request.MapTask(String file)) {
      onMapCalled(facts.server(called.client()), called.operation(), file);
    }
    if (mapCalls.isEmpty()) {
      return; // not Lab 1
    }
    mapCalls.forEach(map -> map.update(event));
    switch (event) {
      case Event.Called called when called.request() == Request.Simple.REDUCE_TASK ->
          onReduceCalled(facts.server(called.client()), called.text());
      case Event.Answered it -> replyEventNumberByRpc.put(it.rpc(), facts.eventNumber());
      case Event.Arrived(long rpc, Caller worker) -> {
        Long replyEventNumber = replyEventNumberByRpc.remove(rpc);
        if (replyEventNumber != null) {
          lastReplyEventByWorker.put(worker.number(), replyEventNumber);
        }
      }
      default -> {}
    }
  }

  private void onMapCalled(ServerFacts worker, int operation, String file) {
    for (MapCall map : mapCalls) {
      long reportNanos = map.reportAnsweredNanos;
      if (map.file.equals(file)
          && !map.hasWorkerStopped
          && reportNanos < map.calledNanos + REPORT_DEADLINE_NANOS
          && reportNanos < facts.nowNanos() - REASSIGNMENT_GRACE_NANOS) {
        String reporter = map.worker == worker.id ? "it" : "S" + map.worker;
        reportViolation(
                worker, ViolationKind.COMPLETED_MAP_REASSIGNED, file, reporter, map.reportMethod)
            .because(
                "the coordinator answered that call, the first after the task, at %.1f s",
                reportNanos / 1e9);
        break;
      }
    }
    mapCalls.add(new MapCall(file, worker.id, operation));
  }

  /**
   * Whether the coordinator could have known by this event that the map task was done. After a
   * timeout, another worker may find the finished files and report them without calling map.
   */
  private boolean mayBeReported(MapCall map, long eventNumber) {
    return map.reportEventNumber < eventNumber
        || (map.hasReturned && facts.nowNanos() >= map.calledNanos + REPORT_DEADLINE_NANOS);
  }

  private void onReduceCalled(ServerFacts worker, String callText) {
    long assignedEventNumber = lastReplyEventByWorker.getOrDefault(worker.id, 0L);
    mapCalls.stream()
        .filter(map ->
            mapCalls.stream()
                .noneMatch(other ->
                    other.file.equals(map.file) && mayBeReported(other, assignedEventNumber)))
        .findFirst()
        .ifPresent(map ->
            reportViolation(worker, ViolationKind.REDUCE_BEFORE_MAPS_DONE, map.file)
                .because(
                    "S%d had not reported that map task as done when S%d started its own task (%s)",
                    map.worker, worker.id, callText));
  }
}
