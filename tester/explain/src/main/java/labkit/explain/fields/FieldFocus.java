package labkit.explain.fields;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.events.Caller;
import labkit.events.FieldChange;
import labkit.events.RecordedEvent;
import labkit.events.Violation;
import labkit.execution.RunEvidence;
import labkit.report.Cause;
import labkit.timeline.RunSummary;
import labkit.timeline.Timeline;

/**
 * The moment and the servers that a failure report blames, which is where {@code FIELD=} looks.
 *
 * @param nanos {@link #END} if the report blames no particular moment
 * @param event the number of the blamed event, or {@link #END} if only its time is known
 * @param servers the likeliest culprit first
 */
record FieldFocus(long nanos, long event, List<Integer> servers) {

  private static final long END = Long.MAX_VALUE;

  /** A change this soon after the blamed event probably belongs to the same step. */
  private static final long SAME_STEP_NANOS = Duration.ofMillis(1).toNanos();

  static final FieldFocus NONE = new FieldFocus(END, END, List.of());

  static FieldFocus of(RunEvidence run, RunSummary summary) {
    return run.recording()
        .filter(_ -> summary.result() == RunSummary.Result.FAILED)
        .map(recording -> of(Timeline.of(recording)))
        .orElse(NONE);
  }

  static FieldFocus of(Timeline timeline) {
    return switch (Cause.of(timeline)) {
      case Cause.Violated it -> of(it.violation(), timeline);
      case Cause.NotLinearizable it when it.wrongReply().isPresent() ->
          of(it.wrongReply().get(), timeline);
      case Cause.NotLinearizable _ when !timeline.nonLinearizableCalls().isEmpty() ->
          new FieldFocus(timeline.nonLinearizableCalls().getLast().endNanos(), END, List.of());
      case Cause.Deadlock it -> new FieldFocus(END, END, it.warning().servers());
      default -> new FieldFocus(END, END, timeline.diagnosis().subjects().subject().servers());
    };
  }

  private static FieldFocus of(Violation violation, Timeline timeline) {
    Optional<RecordedEvent> blamed = timeline.entry(violation.eventNumber());
    Stream<Integer> culprit = blamed.flatMap(it -> it.event().laneServer()).stream();
    return new FieldFocus(
        violation.sinceNanos(),
        blamed.map(RecordedEvent::number).orElse(END),
        Stream.concat(culprit, violation.servers().stream()).toList());
  }

  boolean hasMoment() {
    return nanos != END;
  }

  boolean isAfter(FieldChange change) {
    return change.nanos() < nanos || (change.nanos() == nanos && change.afterEvent() < event);
  }

  /** The changes on the first of the servers that has any, or else all of them. */
  List<FieldChange> narrow(List<FieldChange> changes) {
    return servers.stream()
        .map(Caller::server)
        .map(server -> changes.stream().filter(it -> it.owner().equals(server)).toList())
        .filter(own -> !own.isEmpty())
        .findFirst()
        .orElse(changes);
  }

  /** The last change before the moment, unless the next is closer and part of the same step. */
  FieldChange closest(List<FieldChange> changes) {
    List<FieldChange> own = narrow(changes);
    int earlier = (int) own.stream().filter(this::isAfter).count();
    FieldChange before = own.get(Math.max(0, earlier - 1));
    FieldChange after = own.get(Math.min(earlier, own.size() - 1));
    return after.nanos() - nanos < Math.min(SAME_STEP_NANOS, nanos - before.nanos())
        ? after
        : before;
  }
}
