package labkit.report;

import java.util.Optional;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.events.Violation;
import labkit.timeline.CommandConflict;
import labkit.timeline.Timeline;

/** Why a run failed, as far as its events show. Every report blames this one cause. */
public sealed interface Cause {

  /** {@code event} is the one that the violation blames, unless there is none or it was evicted. */
  record Violated(Violation violation, Optional<RecordedEvent> event) implements Cause {}

  record Deadlock(Event.Warned warning) implements Cause {}

  record Thrown(RecordedEvent entry, Event.Threw event) implements Cause {
    public long nanos() {
      return entry.nanos();
    }

    public String label() {
      return "S%d threw %s".formatted(event.server(), event.exception());
    }
  }

  /** The monitors may suspect which server gave the impossible answer. */
  record NotLinearizable(Event.NotLinearizable verdict, Optional<Violation> wrongReply)
      implements Cause {}

  record Conflict(CommandConflict conflict) implements Cause {}

  record Unknown() implements Cause {}

  /** A mere suspicion ranks below a non-linearizable history and conflicting applied commands. */
  static Cause of(Timeline timeline) {
    Optional<Violation> wrongReply = timeline.topViolation().filter(Violation::explainsWrongAnswer);
    Optional<Cause> damage =
        timeline
            .linearizabilityViolation()
            .<Cause>map(it -> new NotLinearizable(it, wrongReply))
            .or(() -> CommandConflict.of(timeline).map(Conflict::new));
    Violation top = timeline.topViolation().orElse(null);
    if (top != null && (top.isSure() || damage.isEmpty())) {
      return new Violated(top, timeline.entry(top.eventNumber()));
    }
    if (timeline.deadlock().isPresent()) {
      return new Deadlock(timeline.deadlock().get());
    }
    for (RecordedEvent entry : timeline.untilFailure()) {
      if (entry.event() instanceof Event.Threw threw) {
        return new Thrown(entry, threw);
      }
    }
    return damage.orElse(new Unknown());
  }
}
