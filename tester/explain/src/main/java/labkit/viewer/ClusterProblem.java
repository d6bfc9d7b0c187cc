package labkit.viewer;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import labkit.events.Event;
import labkit.events.Harm;
import labkit.events.OneLine;
import labkit.events.ThreadSentence;
import labkit.events.Violation;
import labkit.events.ViolationKind;
import labkit.report.Cause;
import labkit.report.ResultText;
import labkit.timeline.Timeline;
import labkit.viewer.ClusterData.Problem;

/** The servers and log entries that the cluster view highlights for a failure's cause. */
record ClusterProblem(
    String headline, List<String> evidence, List<Integer> servers, List<Integer> indexes) {

  /** The violations in which a server treats an uncommitted entry as committed. */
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

  /** {@code atMicros} is when the cause occurred; negative if that is unknown. */
  static Optional<Problem> of(Timeline timeline, Cause cause, long atMicros) {
    ClusterProblem problem =
        switch (cause) {
          case Cause.Violated it -> fromViolation(it.violation());
          case Cause.Deadlock it -> fromDeadlock(it.warning());
          case Cause.Thrown it ->
              new ClusterProblem(it.label(), List.of(), List.of(it.event().server()), List.of());
          case Cause.NotLinearizable it -> fromNonLinearizable(it.verdict(), it.wrongReply());
          case Cause.Conflict it -> fromConflict(it.conflict().event());
          case Cause.Unknown _ -> null;
        };
    return Optional.ofNullable(atMicros < 0 ? null : problem)
        .map(it -> it.toData(timeline, cause, atMicros));
  }

  private Problem toData(Timeline timeline, Cause cause, long atMicros) {
    Violation violation = cause instanceof Cause.Violated it ? it.violation() : null;
    // Show the logs just before a Log Matching violation. Once the follower has accepted the
    // request, its log is inferred to match the leader's, which hides the bug.
    long nanos =
        violation == null
            ? atMicros * 1000 + 999 // the end of that microsecond
            : violation.sinceNanos() - (violation.kind() == ViolationKind.LOG_MATCHING ? 1 : 0);
    return new Problem(
        timeline.indexAt(nanos),
        atMicros,
        switch (cause) {
          case Cause.Deadlock _ -> "Deadlock";
          case Cause.Thrown _ -> "Exception";
          default -> violation == null ? "First violation" : labelOf(violation);
        },
        OneLine.of(headline, MAX_TEXT_LENGTH),
        evidence.stream()
            .limit(MAX_EVIDENCE_LINES)
            .map(it -> OneLine.of(it, MAX_TEXT_LENGTH))
            .toList(),
        servers,
        indexes,
        violation == null ? Violation.NO_SHARD : violation.shard(),
        violation != null && EARLY_COMMITS.contains(violation.kind()),
        /* isFailure= */ violation == null && !(cause instanceof Cause.Conflict));
  }

  /**
   * A label also stands alone in the list of steps, and is followed by the time at which it began.
   */
  private static String labelOf(Violation violation) {
    if (violation.certainty() != Violation.Certainty.OBSERVED) {
      return violation.certainty().heading;
    }
    return violation.harm() == Harm.TIME ? "Start of the slowness" : "Start of the hang";
  }

  private static ClusterProblem fromViolation(Violation it) {
    List<Integer> servers =
        Stream.concat(it.servers().stream(), it.subjects().servers().stream()).distinct().toList();
    return new ClusterProblem(
        it.headline(), it.evidence().lines().toList(), servers, indexesOf(it));
  }

  private static List<Integer> indexesOf(Violation violation) {
    return violation.subjects().indexes().stream()
        .filter(index -> index > 0)
        .distinct()
        .limit(MAX_INDEXES)
        .toList();
  }

  private static ClusterProblem fromDeadlock(Event.Warned warned) {
    List<String> waits =
        ProblemMarks.detailsOrSummary(warned).stream().map(ThreadSentence::text).toList();
    return new ClusterProblem(
        "threads wait for each other in a cycle", waits, warned.servers(), List.of());
  }

  private static ClusterProblem fromNonLinearizable(
      Event.NotLinearizable verdict, Optional<Violation> wrongReply) {
    String headline = ResultText.describeNotLinearizable(verdict);
    return wrongReply
        .map(it -> new ClusterProblem(headline, List.of(it.text()), it.servers(), indexesOf(it)))
        .orElse(new ClusterProblem(headline, verdict.explanation(), List.of(), List.of()));
  }

  private static ClusterProblem fromConflict(Event.Conflict it) {
    String headline =
        "S%d applies a different command at index %d than %s"
            .formatted(
                it.second(), it.index(), it.first() == it.second() ? "before" : "S" + it.first());
    return new ClusterProblem(
        headline, List.of(), List.of(it.first(), it.second()), List.of(it.index()));
  }
}
