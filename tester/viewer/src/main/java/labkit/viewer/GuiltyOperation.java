package labkit.viewer;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.events.ViolationKind;
import labkit.report.Cause;
import labkit.timeline.ClientRequests;
import labkit.timeline.Timeline;
import labkit.timeline.Timeline.ClientCall;
import labkit.timeline.service.Finding;

/**
 * Chooses the operation whose story a failed run's page opens with. There is none if something else
 * went wrong first, such as an election, because the cluster diagram explains that better.
 */
final class GuiltyOperation {

  /** Any test can fail while some call is under way, so only a long wait points to that call. */
  private static final long MIN_WAIT_NANOS = 900_000_000;

  private final Timeline timeline;
  private final ClientRequests requests;
  private final List<ClientCall> calls;

  /** The operations whose results disagree with the log. */
  private final List<Integer> wrong;

  private GuiltyOperation(Timeline timeline, ClientRequests requests, List<Finding> findings) {
    this.timeline = timeline;
    this.requests = requests;
    calls = List.copyOf(timeline.operations().values());
    wrong = findings.stream().map(Finding::operation).toList();
  }

  /** Returns its position in call order. */
  static Optional<Integer> of(
      Timeline timeline, Cause cause, ClientRequests requests, List<Finding> findings) {
    return timeline.operations().isEmpty()
        ? Optional.empty()
        : new GuiltyOperation(timeline, requests, findings).find(cause);
  }

  private Optional<Integer> find(Cause cause) {
    return switch (cause) {
      case Cause.NotLinearizable _ -> lastOfProof();
      case Cause.Violated it when it.violation().kind() == ViolationKind.IMPOSSIBLE_RESULT ->
          lastOfProof();
      case Cause.Violated it when it.violation().isSure() -> blamedBy(it);
      case Cause.Violated it -> timeline.failure().flatMap(_ -> blamedBy(it).or(this::firstWrong));
      case Cause.Unknown _ ->
          timeline.failure().flatMap(it -> firstWrong().or(() -> longestWaiting(it)));
      case Cause.Deadlock _, Cause.Thrown _, Cause.Conflict _ -> Optional.empty();
    };
  }

  private Optional<Integer> lastOfProof() {
    return timeline.nonLinearizableCalls().reversed().stream().findFirst().map(calls::indexOf);
  }

  private Optional<Integer> blamedBy(Cause.Violated cause) {
    return cause
        .event()
        .flatMap(it -> operationEndedBy(it.event()))
        .filter(it -> calls.get(it).called().request().isReplicated());
  }

  private Optional<Integer> operationEndedBy(Event event) {
    return switch (event) {
      case Event.Returned returned -> timeline.operation(returned.operation()).map(calls::indexOf);
      case Event.Answered answered ->
          timeline.rpcs().get(answered.rpc()).map(requests::operationIndexOf).filter(it -> it >= 0);
      default -> Optional.empty();
    };
  }

  private Optional<Integer> firstWrong() {
    return wrong.stream()
        .min(
            Comparator.comparingLong(it ->
                calls.get(it).returned().map(end -> end.entry().nanos()).orElse(Long.MAX_VALUE)));
  }

  /** Only Gets, Puts and submits have a story to tell, unlike a lock's or a controller's calls. */
  private Optional<Integer> longestWaiting(RecordedEvent failure) {
    return calls.stream()
        .filter(call -> call.isPendingAt(failure.nanos()))
        .filter(call -> failure.nanos() - call.entry().nanos() >= MIN_WAIT_NANOS)
        .filter(call -> call.called().request().isReplicated())
        .findFirst()
        .map(calls::indexOf);
  }
}
