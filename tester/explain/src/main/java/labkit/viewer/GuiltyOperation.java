package labkit.viewer;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import labkit.events.RecordedEvent;
import labkit.events.ViolationKind;
import labkit.index.Call;
import labkit.report.Cause;
import labkit.timeline.Timeline;
import labkit.timeline.service.ServiceData.WrongResult;

/**
 * Chooses the operation whose story a failed run's page opens with. There is none if something else
 * went wrong first, such as an election, because the cluster diagram explains that better.
 */
record GuiltyOperation(Timeline timeline, List<WrongResult> wrongResults) {

  /** Any test can fail while some call is under way, so only a long wait points to that call. */
  private static final long MIN_WAIT_NANOS = 900_000_000;

  /** Only Gets, Puts and submits have a story to tell, unlike a lock's or a controller's calls. */
  private static boolean hasStory(Call call) {
    return call.called.request().isReplicated();
  }

  Optional<Call> find(Cause cause) {
    return switch (cause) {
      case Cause.NotLinearizable _ -> lastOfProof();
      case Cause.Violated it when it.violation().kind() == ViolationKind.IMPOSSIBLE_RESULT ->
          lastOfProof();
      case Cause.Violated it when it.violation().isSure() -> blamedBy(it);
      case Cause.Violated it ->
          timeline
              .failure()
              .flatMap(failure -> blamedBy(it).or(this::firstWrong).or(() -> namedBy(failure)));
      case Cause.Unknown _ ->
          timeline
              .failure()
              .flatMap(it -> firstWrong().or(() -> namedBy(it)).or(() -> longestWaiting(it)));
      case Cause.Deadlock _, Cause.Thrown _, Cause.Conflict _ -> Optional.empty();
    };
  }

  private Optional<Call> lastOfProof() {
    return timeline.nonLinearizableCalls().reversed().stream().findFirst();
  }

  private Optional<Call> blamedBy(Cause.Violated cause) {
    return cause.event().flatMap(timeline::callAnsweredBy).filter(GuiltyOperation::hasStory);
  }

  /** The first operation whose result the monitors blame. */
  private Optional<Call> firstWrong() {
    return wrongResults.stream()
        .map(it -> timeline.calls().get(it.operation()))
        .min(Comparator.comparingLong(Call::endNanos));
  }

  /** The call that the test gave up waiting for. */
  private Optional<Call> namedBy(RecordedEvent failure) {
    return timeline.diagnosis().subjects().subject().call().stream()
        .flatMap(named ->
            timeline.calls().stream().filter(it -> it.called.operation() == named.operation()))
        .filter(call -> call.isPendingAt(failure.nanos()) && hasStory(call))
        .findFirst();
  }

  private Optional<Call> longestWaiting(RecordedEvent failure) {
    return timeline.calls().stream()
        .filter(call -> call.isPendingAt(failure.nanos()))
        .filter(call -> failure.nanos() - call.start.nanos() >= MIN_WAIT_NANOS)
        .filter(GuiltyOperation::hasStory)
        .findFirst();
  }
}
