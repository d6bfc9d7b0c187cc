package labkit.grader.student;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import labkit.grader.grades.CompletedRun;
import labkit.grader.grades.CompletedRun.RunKey;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.PartProgress.TestProgress;
import labkit.grader.grades.Plan.LabPart;
import labkit.runner.workers.Search;
import org.jspecify.annotations.Nullable;

/**
 * The runs that failed when {@code make grade} last tried their tests, each part's most useful one
 * first. They decide only what runs first and when to stop, never a verdict.
 */
record LastFailures(List<Failed> runs) {

  /**
   * A failed run.
   *
   * @param version identifies the sources that it failed with
   * @param scenario where it failed, if the test is an exploration
   */
  record Failed(RunKey key, String version, Search.@Nullable Run scenario) {}

  static LastFailures read(Path file) {
    return CachedRecord.read(file, LastFailures.class).orElse(new LastFailures(List.of()));
  }

  void write(Path file) {
    CachedRecord.write(file, this);
  }

  /** Those in these parts, in the same order. */
  List<Failed> in(List<LabPart> parts) {
    return parts.stream()
        .flatMap(part -> runs.stream().filter(run -> isIn(part, run.key)))
        .toList();
  }

  /** The plan may have changed since. */
  private static boolean isIn(LabPart part, RunKey key) {
    return part.tests().stream()
        .anyMatch(test -> test.name().equals(key.test()) && key.seedNumber() <= test.seeds());
  }

  /** This version's failures, followed by the earlier ones whose tests are still undecided. */
  LastFailures updated(
      List<PartProgress> parts, String version, Function<CompletedRun, FailureReport> reportOn) {
    List<Failed> updated = new ArrayList<>();
    parts.stream()
        .flatMap(part -> part.failures().stream())
        .map(reportOn)
        .sorted(FailureReport.MOST_USEFUL_FIRST)
        .forEach(report ->
            updated.add(new Failed(report.key(), version, report.failedScenario().orElse(null))));
    List<String> undecided =
        parts.stream()
            .flatMap(part -> part.tests().stream())
            .filter(test -> !test.isFinished() && test.failure().isEmpty())
            .map(TestProgress::name)
            .toList();
    runs.stream().filter(run -> undecided.contains(run.key.test())).forEach(updated::add);
    return new LastFailures(updated);
  }
}
