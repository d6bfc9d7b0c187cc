package labkit.course.reports;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.events.ViolationKind;
import labkit.execution.Failure;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.TestResult.FailureGroup;
import org.apache.commons.lang3.EnumUtils;

/** Failures that share a cause, in one submission or across a class. */
public record FailureCause(List<Occurrence> occurrences) {

  private static final Pattern EASY_TO_TYPE = Pattern.compile("[A-Za-z0-9._-]+");

  /**
   * Groups failures by their first invariant violation ({@link FailureGroup#firstWrong}), or by
   * their message if no violation was detected. Numbers in the text are ignored. Failures due to
   * unimplemented code are not bugs, so they are left out.
   */
  static Stream<FailureCause> groupIntoBugs(
      Stream<Occurrence> failures, MissingParts missingParts) {
    return groupBy(
        failures.filter(each -> !missingParts.needsMissingPart(each.result(), each.test())),
        failure ->
            failure.firstWrong().isBlank()
                ? "ended: " + failure.kind() + " " + Failure.groupingKey(failure.reason())
                : "first: " + Failure.groupingKey(failure.firstWrong()));
  }

  /** Preserves the order of the failures, both within and between groups. */
  static Stream<FailureCause> groupBy(
      Stream<Occurrence> failures, Function<FailureGroup, String> key) {
    return failures
        .collect(groupingBy(each -> key.apply(each.failure()), LinkedHashMap::new, toList()))
        .values()
        .stream()
        .map(FailureCause::new);
  }

  List<SubmissionResult> submissions() {
    return occurrences.stream().map(Occurrence::result).distinct().toList();
  }

  public List<String> tests() {
    return occurrences.stream().map(each -> each.test().name()).distinct().toList();
  }

  /** The earliest part in which it shows, because failures are in plan order. */
  public String part() {
    return occurrences.getFirst().test().part();
  }

  /** Whether the headline points to the faulty code, rather than to the damage that it did. */
  boolean namesCause() {
    FailureGroup failure = occurrences.getFirst().failure();
    if (failure.firstWrong().isBlank()) {
      return failure.kind().equals(Failure.Kind.RACE.name())
          || failure.kind().equals(Failure.Kind.PANIC.name());
    }
    ViolationKind kind = EnumUtils.getEnum(ViolationKind.class, failure.violationKind());
    return kind == null || !kind.isSymptom();
  }

  public int runs() {
    return occurrences.stream().mapToInt(each -> each.failure().count()).sum();
  }

  /** Prefers a failure that the student can replay. */
  public Occurrence exampleForStudent() {
    return occurrences.stream()
        .filter(each -> each.replay().isPresent())
        .findFirst()
        .orElse(occurrences.getFirst());
  }

  /** Prefers a submission whose id is easy to type, and then the one that fails most often. */
  Occurrence exampleForInstructor() {
    return Collections.max(
        occurrences,
        Comparator.comparing(
                (Occurrence each) -> EASY_TO_TYPE.matcher(each.result().id()).matches())
            .thenComparingInt(each -> each.failure().count()));
  }
}
