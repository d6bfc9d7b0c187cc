package labkit.grader.grades;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import labkit.events.Notice;
import labkit.execution.Failure;
import labkit.script.Scenario;
import org.jspecify.annotations.Nullable;

/**
 * What the kit noticed about a run that did not fail. It costs no points.
 *
 * @param scenario for an exploration, the script of the first scenario that had the note
 * @param topic see {@link Notice}
 */
public record RunNote(
    Severity severity, String text, @Nullable String scenario, @Nullable String topic) {

  /** For each run and for each test, because a solution can cause any number of them. */
  public static final int MAX_KEPT = 3;

  private static final int MAX_TEXT_LENGTH = 400;

  /** Worst first. */
  public enum Severity {
    /** A check gave up or crashed, so the run's points are only provisional. */
    UNDECIDED,
    /** An invariant violation or a data race that no client happened to see. */
    VIOLATION,
    WARNING,
    NOTE,
    /** A large part of the test could not be set up, which need not be the solution's fault. */
    GAP
  }

  /** The worst few, each of a different kind. */
  public static List<RunNote> of(List<Notice> notices) {
    return of(notices, UnaryOperator.identity());
  }

  /** The same, with secrets removed before any text is shortened. */
  public static List<RunNote> of(List<Notice> notices, UnaryOperator<String> redact) {
    Set<String> seen = new HashSet<>();
    return notices.stream()
        .map(it -> of(it, redact))
        .sorted(Comparator.comparing(RunNote::severity))
        .filter(note -> seen.add(note.kind()))
        .limit(MAX_KEPT)
        .toList();
  }

  private static RunNote of(Notice notice, UnaryOperator<String> redact) {
    String topic = notice.topic();
    String scenario = notice.scenario();
    return new RunNote(
        severityOf(notice),
        PlainText.sanitizeLine(redact.apply(notice.text()), MAX_TEXT_LENGTH),
        // It becomes part of a command, and comes from a process that runs the submission.
        scenario != null && Scenario.seedOf(scenario).isPresent() ? scenario : null,
        topic != null && topic.matches("[A-Za-z_]{1,40}") ? topic : null);
  }

  private static Severity severityOf(Notice notice) {
    return switch (notice.subject()) {
      case UNDECIDED -> Severity.UNDECIDED;
      case VIOLATION -> Severity.VIOLATION;
      case SHARED_STATE, BEHAVIOR ->
          notice.level() == Notice.Level.WARNING ? Severity.WARNING : Severity.NOTE;
      case COVERAGE -> Severity.GAP;
    };
  }

  public boolean isUndecided() {
    return severity == Severity.UNDECIDED;
  }

  /** Notes with the same key count as one. The key omits numbers, which vary by seed. */
  public String groupingKey() {
    return ShortHash.of(Failure.groupingKey(text));
  }

  /** Coarser than the key, because one bug often shows in many places. */
  String kind() {
    return topic == null ? Failure.groupingKey(text) : topic;
  }
}
