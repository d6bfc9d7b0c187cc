package labkit.grader.reports;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import labkit.grader.marks.PlainText;
import labkit.grader.marks.SubmissionResult;
import labkit.grader.marks.TestResult;
import labkit.grader.marks.TestResult.FailureGroup;
import labkit.runner.execution.Failure;

/** Failures that have the same cause, of one submission or of a whole class. */
public record FailureCause(List<Occurrence> occurrences) {

  /**
   * One kind of failure of one test of one submission.
   *
   * @param replay the command that its student may know; empty if no public seed shows it
   */
  public record Occurrence(
      SubmissionResult result, TestResult test, FailureGroup failure, String replay) {}

  /**
   * Groups failures by what was wrong first, or by their reason if that is unknown. Numbers are
   * ignored. What fails because its code is not written is no mistake, and is left out.
   */
  static Stream<FailureCause> mistakes(Stream<Occurrence> failures, ClassCode code) {
    return grouped(
        failures.filter(each -> !code.isUnwritten(each.result, each.test)),
        failure ->
            failure.firstWrong().isBlank()
                ? "ended: " + failure.kind() + " " + Failure.likeness(failure.reason())
                : "first: " + Failure.likeness(failure.firstWrong()));
  }

  static Stream<FailureCause> grouped(
      Stream<Occurrence> failures, Function<FailureGroup, String> cause) {
    Map<String, List<Occurrence>> groups = new LinkedHashMap<>();
    failures.forEach(each ->
        groups.computeIfAbsent(cause.apply(each.failure), _ -> new ArrayList<>()).add(each));
    return groups.values().stream().map(FailureCause::new);
  }

  public List<SubmissionResult> submissions() {
    return occurrences.stream().map(Occurrence::result).distinct().toList();
  }

  public List<String> tests() {
    return occurrences.stream()
        .map(each -> PlainText.line(each.test.name(), 80))
        .distinct()
        .toList();
  }

  public int runs() {
    return occurrences.stream().mapToInt(each -> each.failure.count()).sum();
  }

  /** Preferably one that the student can repeat. */
  public Occurrence exampleForStudent() {
    return occurrences.stream()
        .filter(each -> !each.replay.isEmpty())
        .findFirst()
        .orElse(occurrences.getFirst());
  }

  /** Preferably of a submission whose id is easy to type, and that fails often. */
  public Occurrence exampleForTeacher() {
    return Collections.max(
        occurrences,
        Comparator.comparing((Occurrence each) -> each.result.id().matches("[A-Za-z0-9._-]+"))
            .thenComparingInt(each -> each.failure.count()));
  }
}
