package labkit.report;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.events.Violation;
import labkit.events.ViolationKind;
import labkit.timeline.ClientRequests;
import labkit.timeline.CommandConflict;
import labkit.timeline.Timeline;
import labkit.timeline.Timeline.ClientCall;
import labkit.timeline.service.Finding;

/**
 * Chooses the operation whose story a failed run's page opens with. There is none if something else
 * went wrong first, such as an election, because the cluster diagram explains that better.
 */
public final class GuiltyOperation {

  private static final Pattern MENTIONS_OPERATION = Pattern.compile("\\b(Get|Put|submit)\\b");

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
  public static Optional<Integer> of(
      Timeline timeline, ClientRequests requests, List<Finding> findings) {
    return timeline.operations().isEmpty()
        ? Optional.empty()
        : new GuiltyOperation(timeline, requests, findings).find();
  }

  private Optional<Integer> find() {
    Optional<Violation> violation = timeline.topViolation();
    Optional<Integer> named = violation.flatMap(this::namedBy);
    if (violation.filter(Violation::isSure).isPresent()) {
      return named;
    }
    if (timeline.deadlock().isPresent()
        || FirstProblem.fromException(timeline).isPresent()
        || CommandConflict.of(timeline).isPresent()) {
      return Optional.empty();
    }
    List<ClientCall> proof = timeline.nonLinearizableCalls();
    if (!proof.isEmpty()) {
      return Optional.of(calls.indexOf(proof.getLast()));
    }
    return timeline
        .failure()
        .flatMap(failure ->
            named
                .or(this::firstWrong)
                .or(() -> violation.isPresent() ? Optional.empty() : longestWaiting(failure)));
  }

  /** The operation that got a reply or returned at the moment of a violation that is about one. */
  private Optional<Integer> namedBy(Violation violation) {
    if (violation.kind() == ViolationKind.IMPOSSIBLE_RESULT) {
      return timeline.nonLinearizableCalls().reversed().stream().findFirst().map(calls::indexOf);
    }
    if (!MENTIONS_OPERATION.matcher(violation.text()).find()) {
      return Optional.empty();
    }
    Set<Integer> candidates = new HashSet<>();
    for (RecordedEvent entry : timeline.entries()) {
      if (entry.nanos() == violation.nanos() || entry.nanos() == violation.sinceNanos()) {
        operationEndedBy(entry.event()).ifPresent(candidates::add);
      }
    }
    return candidates.stream()
        .max(
            Comparator.<Integer, Boolean>comparing(wrong::contains)
                .thenComparing(it -> violation.evidence().contains(calls.get(it).called().text()))
                .thenComparing(Comparator.reverseOrder()));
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
        .filter(call -> MENTIONS_OPERATION.matcher(call.called().text()).lookingAt())
        .findFirst()
        .map(calls::indexOf);
  }
}
