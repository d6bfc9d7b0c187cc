package labkit.grader.student;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import labkit.TestName;
import labkit.events.Plurals;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.PartProgress.TestProgress;
import labkit.grader.grades.RunNote;
import labkit.grader.grades.StoredRun;
import labkit.grader.student.GradingHistory.Failed;
import org.jspecify.annotations.Nullable;

/**
 * What {@code make grade} prints above its table, as soon as it is known: compile errors, whether
 * the last failure is fixed, and the failure to fix next. Only a failure in an earlier part can
 * follow that one. Thread-safe.
 */
final class LiveReport {

  /** Few runs of a correct solution take this long. */
  private static final Duration COSTLY_RUN = Duration.ofSeconds(3);

  private final LikeliestFirst order;
  private final FailureLines failureLines;

  /** A test also fails if its lab does not compile, but the compiler's message says why. */
  private final Predicate<StoredRun> isCompiled;

  private final StatusLine status;
  private final Consumer<String> out; // for results
  private final Consumer<String> err; // for remarks that depend on what was cached

  // Guarded by this.
  private final List<String> compileErrors = new ArrayList<>();
  private final Map<String, StoredRun> shownByPart = new HashMap<>();
  private @Nullable StoredRun unexplained;
  private boolean hasReportedSuspect;
  private boolean hasReportedCostlyRun;
  private boolean hasReportedIgnoredFiles;

  /** The test whose last failure this report has called fixed; empty if there is none. */
  private String clearedTest = "";

  LiveReport(
      LikeliestFirst order,
      FailureLines failureLines,
      Predicate<StoredRun> isCompiled,
      StatusLine status,
      Consumer<String> out,
      Consumer<String> err) {
    this.order = order;
    this.failureLines = failureLines;
    this.isCompiled = isCompiled;
    this.status = status;
    this.out = out;
    this.err = err;
  }

  /** The later errors come from attempts to compile only some of the labs. */
  synchronized void reportFirstCompileError(String error) {
    if (compileErrors.isEmpty()) {
      reportCompileErrors(List.of(error));
    }
  }

  /** The other parts are still graded, which can take minutes. */
  synchronized void reportCompileErrors(List<String> errors) {
    List<String> lines = new ArrayList<>();
    if (compileErrors.isEmpty()) {
      lines.add("Some of your code is missing or does not compile.");
    }
    List<String> news = errors.stream().filter(error -> !hasShown(error)).toList();
    news.forEach(error -> lines.addAll(FailureLines.detail(error)));
    lines.add("");
    if (!news.isEmpty()) {
      compileErrors.addAll(news);
      status.print(out, lines);
    }
  }

  /** An edit that grading ignores can explain an error in code that looks right. */
  synchronized void reportIgnoredFiles(List<String> notes) {
    if (!hasReportedIgnoredFiles && !notes.isEmpty()) {
      notes.forEach(note -> status.print(out, FailureLines.detail("note: " + note)));
      status.print(out, List.of(""));
    }
    hasReportedIgnoredFiles = true;
  }

  /** Whether a message is about a compile error that has been printed. */
  synchronized boolean hasShown(String message) {
    return compileErrors.stream().anyMatch(message::contains);
  }

  /** Says so once what failed last time has passed. */
  synchronized void update(List<PartProgress> parts) {
    if (!hasReportedSuspect) {
      order.suspectTests(parts).stream()
          .findFirst()
          .filter(order::isRetried)
          .ifPresent(this::reportIfCleared);
    }
  }

  /** Notes otherwise wait for the end, but this one may say why the end is so far off. */
  synchronized void reportIfCostly(StoredRun run) {
    List<RunNote> notes =
        run.allNotes().stream().filter(it -> it.severity() != RunNote.Severity.GAP).toList();
    boolean isCostly =
        run.cpuMs() >= COSTLY_RUN.toMillis() && !TestName.of(run.key().test()).isExploration();
    if (isCostly && !notes.isEmpty() && !hasReportedCostlyRun) {
      hasReportedCostlyRun = true;
      notes.forEach(it -> remark("note in %s: %s".formatted(run.key().test(), it.text())));
    }
  }

  private void reportIfCleared(TestProgress test) {
    if (test.failure().isPresent()
        || (!test.isFinished() && test.runs().stream().anyMatch(StoredRun::hasFailed))) {
      return; // it fails, at least on one of two Rafts
    }
    hasReportedSuspect = true;
    clearedTest = test.name();
    Failed suspect = order.suspectFor(test.name()).orElseThrow();
    boolean hasPassed = test.runs().stream().anyMatch(StoredRun::hasPassed);
    if (test.isFinished() && hasPassed) {
      remark(test.name() + " now passes.");
    } else if (hasPassed) {
      remark(
          "%s now passes with seed %d, which failed last time."
              .formatted(test.name(), suspect.key().seedNumber()));
    } else if (test.runs().isEmpty() && suspect.scenario() != null && order.stopsEarly()) {
      remark(test.name() + " now passes the scenario that failed last time.");
    }
  }

  /**
   * Prints the message of the failure that is due, if any, and returns it. No other is due until
   * the caller has called {@link #explain}.
   */
  synchronized Optional<StoredRun> announce(List<PartProgress> parts) {
    return due(parts).map(this::announce);
  }

  private Optional<PartProgress> due(List<PartProgress> parts) {
    return order.partsToShow(parts).reversed().stream()
        .takeWhile(part -> !shownByPart.containsKey(part.part().name()))
        .filter(part -> unexplained == null && needsReport(part))
        .reduce((_, earlier) -> earlier);
  }

  private boolean needsReport(PartProgress part) {
    return !shownByPart.containsKey(part.part().name())
        && isCompiled.test(order.failuresOf(part).getFirst());
  }

  private StoredRun announce(PartProgress part) {
    StoredRun failure = order.failuresOf(part).getFirst();
    shownByPart.put(part.part().name(), failure);
    unexplained = failure;
    boolean failsAgain =
        order.isSuspect(failure) && order.stopsEarly() && !failure.key().test().equals(clearedTest);
    status.print(out, List.of(failure.key().test() + (failsAgain ? " still fails." : " fails.")));
    status.print(out, failureLines.message(failure));
    return failure;
  }

  /** Prints the rest of the announced failure's report, and why grading goes on if it does. */
  synchronized void explain(List<PartProgress> parts) {
    printExplanation();
    List<PartProgress> unfinished = order.unfinished(parts);
    List<String> earlier =
        unfinished.stream()
            .takeWhile(part -> part.failures().isEmpty())
            .map(part -> part.part().name())
            .toList();
    if (!unfinished.isEmpty() && due(parts).isEmpty()) {
      remark(
          earlier.isEmpty()
              ? "Still grading, to count the points. Press Ctrl-C to stop."
              : "Still grading %s, where a failure would come first. Press Ctrl-C to stop."
                  .formatted(Plurals.list(earlier)));
    }
  }

  private void printExplanation() {
    if (unexplained != null) {
      status.print(out, failureLines.explanation(unexplained));
      status.print(out, List.of(""));
      unexplained = null;
    }
  }

  /** Whether there is nothing left to run or to print. */
  synchronized boolean isSettled(List<PartProgress> parts) {
    return unexplained == null
        && due(parts).isEmpty()
        && order.unfinished(parts).isEmpty()
        && !order.awaitsEarlierRuns(parts);
  }

  /** Prints what is known of the failure to fix next, unless it has all been printed. */
  synchronized void finish(List<PartProgress> parts) {
    printExplanation();
    order.selection().firstFailing(parts).filter(this::needsReport).ifPresent(this::announce);
    printExplanation();
  }

  /** One for each failing test, starting with the one that has been printed. */
  synchronized List<StoredRun> failuresOf(PartProgress part) {
    List<StoredRun> all = order.failuresOf(part);
    StoredRun shown = shownByPart.get(part.part().name());
    return shown == null
        ? all
        : Stream.concat(
                Stream.of(shown),
                all.stream().filter(it -> !it.key().test().equals(shown.key().test())))
            .toList();
  }

  private void remark(String line) {
    status.print(err, FailureLines.wrap(line));
  }
}
