package labkit.viewer;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import labkit.events.Event;
import labkit.events.OneLine;
import labkit.events.ThreadSentence;
import labkit.events.Violation;
import labkit.events.ViolationKind;
import labkit.report.Cause;
import labkit.report.ResultText;
import labkit.timeline.Timeline;
import labkit.viewer.ClusterData.Problem;
import org.jspecify.annotations.Nullable;

/** The servers and log entries that the cluster view highlights for a failure's cause. */
final class ClusterProblem {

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

  private final Timeline timeline;

  private final long atMicros; // when something first went wrong

  private ClusterProblem(Timeline timeline, long atMicros) {
    this.timeline = timeline;
    this.atMicros = atMicros;
  }

  static Optional<Problem> of(Timeline timeline, Cause cause, PageData.Focus focus) {
    return focus.wrongMicros() < 0
        ? Optional.empty()
        : Optional.ofNullable(new ClusterProblem(timeline, focus.wrongMicros()).from(cause));
  }

  private @Nullable Problem from(Cause cause) {
    return switch (cause) {
      case Cause.Violated it -> fromViolation(it.violation());
      case Cause.Deadlock it -> fromDeadlock(it.warning());
      case Cause.Thrown it ->
          testFailure("Exception", it.label(), "", List.of(it.event().server()), List.of());
      case Cause.NotLinearizable it -> fromNonLinearizable(it.verdict());
      case Cause.Conflict it -> fromConflict(it.conflict().event());
      case Cause.Unknown _ -> null;
    };
  }

  private Problem fromViolation(Violation violation) {
    List<Integer> servers =
        Stream.concat(violation.servers().stream(), violation.subjects().servers().stream())
            .distinct()
            .toList();
    // Show the logs just before a Log Matching violation. Once the follower has accepted the
    // request, its log is inferred to match the leader's, which hides the bug.
    long nanos = violation.sinceNanos() - (violation.kind() == ViolationKind.LOG_MATCHING ? 1 : 0);
    return new Problem(
        lastEventIndexAt(nanos),
        atMicros,
        violation.isSure() ? "First violation" : "Suspicious",
        OneLine.of(violation.headline(), MAX_TEXT_LENGTH),
        OneLine.of(violation.evidence(), MAX_TEXT_LENGTH),
        servers,
        indexes(violation),
        violation.shard(),
        EARLY_COMMITS.contains(violation.kind()),
        false); // a cause of the test's failure, not the failure itself
  }

  private static List<Integer> indexes(Violation violation) {
    return violation.subjects().indexes().stream()
        .filter(index -> index > 0)
        .distinct()
        .limit(MAX_INDEXES)
        .toList();
  }

  private Problem fromDeadlock(Event.Warned warned) {
    String evidence =
        joinLines(ProblemMarks.detailsOrSummary(warned).stream().map(ThreadSentence::text));
    return testFailure(
        "Deadlock",
        "threads wait for each other in a cycle",
        evidence,
        warned.servers(),
        List.of());
  }

  private Problem fromNonLinearizable(Event.NotLinearizable result) {
    // The monitors may have seen which server gave the impossible answer.
    Optional<Violation> cause = timeline.topViolation().filter(Violation::explainsWrongAnswer);
    return testFailure(
        "First violation",
        ResultText.describeNotLinearizable(result),
        joinLines(cause.map(it -> List.of(it.text())).orElse(result.explanation()).stream()),
        cause.map(Violation::servers).orElse(List.of()),
        cause.map(ClusterProblem::indexes).orElse(List.of()));
  }

  private Problem fromConflict(Event.Conflict conflict) {
    String other = conflict.first() == conflict.second() ? "before" : "S" + conflict.first();
    return new Problem(
        problemEventIndex(),
        atMicros,
        "First violation",
        "S%d applies a different command at index %d than %s"
            .formatted(conflict.second(), conflict.index(), other),
        "",
        List.of(conflict.first(), conflict.second()),
        List.of(conflict.index()),
        Violation.NO_SHARD,
        false, // not an early commit
        false); // a cause of the test's failure, not the failure itself
  }

  private Problem testFailure(
      String label,
      String headline,
      String evidence,
      List<Integer> servers,
      List<Integer> indexes) {
    return new Problem(
        problemEventIndex(),
        atMicros,
        label,
        OneLine.of(headline, MAX_TEXT_LENGTH),
        evidence,
        servers,
        indexes,
        Violation.NO_SHARD,
        false, // not an early commit
        true); // the test's failure itself
  }

  private static String joinLines(Stream<String> lines) {
    return String.join(
        "\n", lines.limit(MAX_EVIDENCE_LINES).map(it -> OneLine.of(it, MAX_TEXT_LENGTH)).toList());
  }

  private int problemEventIndex() {
    return lastEventIndexAt(atMicros * 1000 + 999); // the end of that microsecond
  }

  private int lastEventIndexAt(long nanos) {
    return (int) timeline.entries().stream().takeWhile(it -> it.nanos() <= nanos).count() - 1;
  }
}
