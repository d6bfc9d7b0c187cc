package labkit.grader.student;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.verdict.Search;
import org.jspecify.annotations.Nullable;

/**
 * What {@code make grade} has found out about earlier versions of the code. It decides only what
 * runs first and when to stop, never a verdict.
 *
 * @param version identifies the code that was graded last, regardless of its comments
 * @param failures the runs that failed when they were last tried, each part's reported one first
 * @param passedParts those that have passed, and not failed since
 * @param unstartedParts those whose first test failed while an earlier part was failing too
 */
record GradingHistory(
    String version, List<Failed> failures, Set<String> passedParts, Set<String> unstartedParts) {

  static final GradingHistory EMPTY = new GradingHistory("", List.of(), Set.of(), Set.of());

  /**
   * A failed run.
   *
   * @param version identifies the sources that it failed with
   * @param scenario where it failed, if the test is an exploration
   */
  record Failed(RunKey key, String version, Search.@Nullable Run scenario) {}

  static GradingHistory read(Path file) {
    return CachedRecord.read(file, GradingHistory.class).orElse(EMPTY);
  }

  void write(Path file) {
    CachedRecord.write(file, this);
  }

  boolean hasPassed(PartProgress part) {
    return passedParts.contains(part.part().name());
  }

  /** Those in these parts, in the same order. */
  List<Failed> failuresIn(List<LabPart> parts) {
    return parts.stream()
        .flatMap(part -> failures.stream().filter(run -> isIn(part, run.key)))
        .toList();
  }

  /** The plan may have changed since. */
  private static boolean isIn(LabPart part, RunKey key) {
    return part.tests().stream()
        .anyMatch(test -> test.name().equals(key.test()) && key.seedNumber() <= test.seeds());
  }

  /**
   * Adds what a command has found.
   *
   * @param found its failures, except for those in the parts after the one to fix next
   * @param retried the tests whose earlier failures it has confirmed or cleared
   */
  GradingHistory updated(
      String newVersion, List<PartProgress> parts, List<Failed> found, Set<String> retried) {
    List<Failed> allFailures = new ArrayList<>(found);
    failures.stream().filter(it -> !retried.contains(it.key.test())).forEach(allFailures::add);
    Set<String> passed = new TreeSet<>(passedParts);
    Set<String> unstarted = new TreeSet<>(unstartedParts);
    for (PartProgress part : parts) {
      String name = part.part().name();
      boolean isReported = found.stream().anyMatch(it -> isIn(part.part(), it.key));
      if (isReported) {
        passed.remove(name);
      } else if (part.isFinished() && part.failures().isEmpty()) {
        passed.add(name);
      }
      if (part.failsFromTheStart() && !isReported && !passed.contains(name)) {
        unstarted.add(name);
      } else if (!part.tests().getFirst().runs().isEmpty()) {
        unstarted.remove(name);
      }
    }
    return new GradingHistory(newVersion, allFailures, passed, unstarted);
  }
}
