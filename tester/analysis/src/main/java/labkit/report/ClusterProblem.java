package labkit.report;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import labkit.events.Event;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.events.ThreadSentence;
import labkit.events.Violation;
import labkit.events.ViolationKind;
import labkit.report.ClusterData.Problem;
import labkit.timeline.CommandConflict;
import labkit.timeline.Timeline;

/** Finds the first thing that went wrong in a run, with the servers and entries to highlight. */
final class ClusterProblem {

  /** The server treats an entry as committed, although it is not. */
  private static final Set<ViolationKind> EARLY_COMMITS =
      Set.of(
          ViolationKind.APPLIED_UNCOMMITTED,
          ViolationKind.COMMITTED_TOO_EARLY,
          ViolationKind.COMMITTED_OLD_TERM_ENTRY,
          ViolationKind.COMMITTED_WITH_STALE_REPLY,
          ViolationKind.COMMITTED_BEFORE_SENDING);

  private static final int MAX_INDEXES = 3;
  private static final int MAX_EVIDENCE_LINES = 4;
  private static final int MAX_TEXT_LENGTH = 600;

  private final Timeline timeline;

  /** The moment that the timeline opens at; negative if nothing is known to be wrong. */
  private final long atMicros;

  private ClusterProblem(Timeline timeline, long atMicros) {
    this.timeline = timeline;
    this.atMicros = atMicros;
  }

  /** Ranks the explanations as {@link PageFocus} does, so that both views show the same one. */
  static Optional<Problem> of(Timeline timeline, PageData.Focus focus) {
    return focus.wrongMicros() < 0
        ? Optional.empty()
        : new ClusterProblem(timeline, focus.wrongMicros()).find(focus.operations().isEmpty());
  }

  private Optional<Problem> find(boolean isLinearizable) {
    Optional<CommandConflict> conflict = CommandConflict.of(timeline);
    return timeline.explanations().stream()
        .findFirst()
        .filter(violation -> violation.isSure() || (isLinearizable && conflict.isEmpty()))
        .map(this::violation)
        .or(this::deadlock)
        .or(() ->
            FirstViolation.thrown(timeline)
                .map(thrown ->
                    problem("Exception", thrown.label(), "", thrown.servers(), List.of())))
        .or(() -> timeline.linearizabilityViolation().map(this::history))
        .or(() -> conflict.map(it -> conflict(it.event())));
  }

  private Problem violation(Violation violation) {
    List<Integer> servers =
        Stream.concat(violation.servers().stream(), violation.subjects().servers().stream())
            .distinct()
            .toList();
    // The kit assumes that a follower's log matches whatever it accepts, which would hide this bug.
    int event =
        violation.kind() == ViolationKind.LOG_MATCHING
            ? lastEventBy(violation.sinceNanos() - 1)
            : lastEventBy(violation.sinceNanos());
    return new Problem(
        event,
        atMicros,
        violation.isSure() ? "First violation" : "Suspicious",
        OneLine.of(violation.headline(), MAX_TEXT_LENGTH),
        OneLine.of(violation.evidence(), MAX_TEXT_LENGTH),
        servers,
        indexes(violation),
        violation.shard(),
        EARLY_COMMITS.contains(violation.kind()),
        false);
  }

  private static List<Integer> indexes(Violation violation) {
    return violation.subjects().indexes().stream()
        .filter(index -> index > 0)
        .distinct()
        .limit(MAX_INDEXES)
        .toList();
  }

  private Optional<Problem> deadlock() {
    return timeline.warnings().stream()
        .filter(warned -> warned.kind() == Event.Warning.DEADLOCK)
        .findFirst()
        .map(warned ->
            problem(
                "Deadlock",
                "threads wait for each other in a cycle",
                lines(
                    (warned.details().isEmpty() ? List.of(warned.summary()) : warned.details())
                        .stream().map(ThreadSentence::text)),
                warned.servers(),
                List.of()));
  }

  private Problem history(Event.NotLinearizable illegal) {
    // The monitors may have seen which server gave the impossible answer.
    Optional<Violation> answer =
        timeline.explanations().stream().findFirst().filter(Violation::explainsWrongAnswer);
    return problem(
        "First violation",
        ResultText.of(illegal),
        answer.map(it -> lines(Stream.of(it.text()))).orElse(lines(illegal.explanation().stream())),
        answer.map(Violation::servers).orElse(List.of()),
        answer.map(ClusterProblem::indexes).orElse(List.of()));
  }

  private Problem conflict(Event.Conflict conflict) {
    String other = conflict.first() == conflict.second() ? "before" : "S" + conflict.first();
    return new Problem(
        lastEvent(),
        atMicros,
        "First violation",
        "S%d applies a different command at index %d than %s"
            .formatted(conflict.second(), conflict.index(), other),
        "",
        List.of(conflict.first(), conflict.second()),
        List.of(conflict.index()),
        Violation.NO_SHARD,
        false,
        false);
  }

  private Problem problem(
      String label,
      String headline,
      String evidence,
      List<Integer> servers,
      List<Integer> indexes) {
    String line = OneLine.of(headline, MAX_TEXT_LENGTH);
    return new Problem(
        lastEvent(),
        atMicros,
        label,
        line,
        evidence,
        servers,
        indexes,
        Violation.NO_SHARD,
        false,
        true);
  }

  private static String lines(Stream<String> lines) {
    return String.join(
        "\n", lines.limit(MAX_EVIDENCE_LINES).map(it -> OneLine.of(it, MAX_TEXT_LENGTH)).toList());
  }

  private int lastEvent() {
    return lastEventBy(atMicros * 1000 + 999);
  }

  private int lastEventBy(long nanos) {
    return (int)
            timeline.entries().stream()
                .mapToLong(RecordedEvent::nanos)
                .takeWhile(at -> at <= nanos)
                .count()
        - 1;
  }
}
