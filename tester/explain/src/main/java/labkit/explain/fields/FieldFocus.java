package labkit.explain.fields;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import labkit.events.Caller;
import labkit.events.FieldChange;
import labkit.events.RecordedEvent;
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
    if (summary.result() != RunSummary.Result.FAILED) {
      return NONE;
    }
    Timeline timeline = Timeline.of(run.recording().orElseThrow());
    return Cause.of(timeline)
        .map(it -> it.violation().map(violation -> Cause.of(timeline, violation)).orElse(it))
        .map(it ->
            new FieldFocus(
                it.nanos(),
                it.event().map(RecordedEvent::number).orElse(END),
                Stream.concat(it.culprits().stream(), it.servers().stream()).toList()))
        .orElse(new FieldFocus(END, END, timeline.diagnosis().subjects().subject().servers()));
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
