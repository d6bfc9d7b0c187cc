package labkit.verdict;

import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import labkit.events.Notice;
import labkit.events.Plurals;
import labkit.events.Violation;
import labkit.execution.Failure;

/** Groups the notes and warnings of an exploration's runs by kind. */
public final class ExplorationNotices {

  private static final int MAX_NOTICES_SHOWN = 3;

  /** The first run that had a kind of notice, and how many runs had it. */
  record Noticed(Notice first, int runs) {

    Noticed plus(Noticed later) {
      return new Noticed(first, runs + later.runs);
    }

    String line() {
      return "note in %s: %s".formatted(Plurals.of(runs, "run", "runs"), first.text());
    }
  }

  private final Map<String, Noticed> undecidedByKind = new LinkedHashMap<>();
  private final Map<String, Noticed> noticesByKind = new LinkedHashMap<>();
  private final Map<String, Noticed> obstaclesByKind = new LinkedHashMap<>();
  private final Map<String, Noticed> violationsByKind = new LinkedHashMap<>();

  void collect(String script, ExploredRun run) {
    String obstacle = run.result().skipReason();
    if (obstacle != null) {
      Notice gap = Notice.warning("skipped: " + obstacle).about(Notice.Subject.COVERAGE);
      count(obstaclesByKind, gap, script);
    }
    Optional<String> violation = Optional.ofNullable(run.violation());
    if (violation.isPresent()) {
      String outcome = run.wasAttacked() ? TargetedFaults.NO_DAMAGE : TargetedFaults.NOT_ATTACKED;
      Notice warning = Notice.warning(violation.get() + ", but " + outcome);
      count(violationsByKind, warning.about(Notice.Subject.VIOLATION), script);
    }
    Set<String> kinds = new HashSet<>();
    for (Notice notice : run.result().warnings()) {
      boolean repeatsViolation =
          violation.isPresent() && notice.subject() == Notice.Subject.VIOLATION;
      if (!repeatsViolation && kinds.add(Failure.groupingKey(notice.line()))) {
        count(notice.isUndecided() ? undecidedByKind : noticesByKind, notice, script);
      }
    }
  }

  /** The violation that a passing run's note is about. */
  public static Optional<Violation> notable(List<Violation> violations, boolean mustPersist) {
    return violations.stream()
        .filter(it -> it.isSure() && (mustPersist || !it.isAboutPersistence()))
        .findFirst();
  }

  private static void count(Map<String, Noticed> byKind, Notice notice, String script) {
    byKind.merge(
        Failure.groupingKey(notice.line()), new Noticed(notice.in(script), 1), Noticed::plus);
  }

  /** Warnings come first, so that no number of notes can hide one. */
  private static Stream<Noticed> mostFrequent(Map<String, Noticed> byKind) {
    return byKind.values().stream()
        .sorted(
            Comparator.comparing((Noticed it) -> it.first.level())
                .thenComparing(Noticed::runs, Comparator.reverseOrder()))
        .limit(MAX_NOTICES_SHOWN);
  }

  /** The most frequent ones of each group. Obstacles matter only if they left gaps. */
  List<Noticed> toShow(boolean hasGaps) {
    return Stream.of(
            undecidedByKind,
            violationsByKind,
            hasGaps ? obstaclesByKind : Map.<String, Noticed>of(),
            noticesByKind)
        .flatMap(ExplorationNotices::mostFrequent)
        .toList();
  }
}
