package labkit.grader.grades;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.events.Plurals;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.SubmissionResult.PartResult;

/** Computes the points for each lab part, such as 3B, and explains the result to the student. */
final class PartScorer {

  private final Plan plan;
  private final TestList testList;
  private final Map<String, ScoredTest> tests;

  private final List<String> waived;

  private final Map<String, PartResult> results = new LinkedHashMap<>();

  /**
   * For each part, its suspects: the tests that failed, and those that were excluded because of a
   * failure in an earlier part. A later test that depends on a part with a suspect may be excluded
   * from the score, so that one bug is not penalized twice.
   */
  private final Map<String, List<PlannedTest>> suspectsByPart = new HashMap<>();

  private PartScorer(Plan plan, TestList testList, String submissionId, List<ScoredTest> tests) {
    this.plan = plan;
    this.testList = testList;
    this.tests =
        tests.stream().collect(Collectors.toMap(test -> test.result().name(), test -> test));
    waived = plan.waivedTests(submissionId);
  }

  static List<PartResult> score(
      Plan plan, TestList testList, String submissionId, List<ScoredTest> tests) {
    PartScorer scorer = new PartScorer(plan, testList, submissionId, tests);
    plan.parts().forEach(scorer::scorePart);
    return List.copyOf(scorer.results.values());
  }

  private void scorePart(LabPart part) {
    List<PlannedTest> eligible = part.tests().stream().filter(this::isEligible).toList();
    List<PlannedTest> unaffected =
        eligible.stream().filter(test -> !hasEarlierSuspect(test)).toList();
    // Exclude the tests that an earlier part's bug may affect, but only if the rest can still show
    // that the part works.
    boolean canVerifyPart = possiblePoints(unaffected) > floor(part, unaffected);
    List<PlannedTest> counted = canVerifyPart ? unaffected : eligible;
    suspectsByPart.put(
        part.name(),
        eligible.stream().filter(test -> !counted.contains(test) || hasFailed(test)).toList());
    List<String> unmetPrerequisites =
        part.needs().stream().filter(name -> !earnedAtLeastHalf(name)).toList();
    results.put(
        part.name(),
        unmetPrerequisites.isEmpty()
            ? partResult(part, eligible, counted)
            : scoreAsZero(part, unmetPrerequisites));
  }

  private ScoredTest scored(PlannedTest test) {
    return Objects.requireNonNull(tests.get(test.name()));
  }

  private TestResult result(PlannedTest test) {
    return scored(test).result();
  }

  private boolean hasFailed(PlannedTest test) {
    return result(test).failed() > 0;
  }

  private boolean isWaived(PlannedTest test) {
    return waived.contains(test.name());
  }

  /** Whether the test can count at all: it is not waived, and not all of its runs were skipped. */
  private boolean isEligible(PlannedTest test) {
    return !isWaived(test) && result(test).applies();
  }

  private boolean hasEarlierSuspect(PlannedTest test) {
    return earlierSuspects(test).findAny().isPresent();
  }

  /**
   * The suspects in the earlier part that this test depends on ({@link PlannedTest#after}), limited
   * to those whose bugs could also affect this test.
   */
  private Stream<PlannedTest> earlierSuspects(PlannedTest test) {
    return test.after() == null
        ? Stream.empty()
        : suspectsByPart.getOrDefault(test.after(), List.of()).stream()
            .filter(
                earlier -> plan.canAffect(testList.lab(earlier.name()), testList.lab(test.name())));
  }

  /** The earlier parts whose failed runs may affect a test, directly or through other parts. */
  private Stream<String> failedEarlierParts(PlannedTest test) {
    return earlierSuspects(test)
        .flatMap(earlier ->
            hasFailed(earlier) ? Stream.of(result(earlier).part()) : failedEarlierParts(earlier));
  }

  private double points(List<PlannedTest> subset) {
    return Scorer.rounded(subset.stream().mapToDouble(test -> result(test).points()).sum());
  }

  // ---- Prerequisites

  private boolean earnedAtLeastHalf(String earlierPart) {
    PartResult prerequisite = Objects.requireNonNull(results.get(earlierPart));
    return prerequisite.points() * 2 >= prerequisite.maxPoints();
  }

  private PartResult scoreAsZero(LabPart part, List<String> unmetPrerequisites) {
    String points = PlainText.formatNumber(points(part.tests()), 4);
    String why =
        "Your %s points in %s do not count until you earn at least half of the points in %s."
            .formatted(points, part.name(), String.join(" and ", unmetPrerequisites));
    return new PartResult(part.name(), 0, Scorer.rounded(part.maxPoints()), why);
  }

  // ---- Points and explanations

  private PartResult partResult(
      LabPart part, List<PlannedTest> eligible, List<PlannedTest> counted) {
    double maxPoints = Scorer.rounded(part.maxPoints());
    List<String> why = whyTestsDoNotCount(part);
    if (eligible.isEmpty()) {
      return scoreWithoutTests(part, why);
    }
    whyUnfinished(eligible).ifPresent(why::add);
    List<PlannedTest> excluded = eligible.stream().filter(test -> !counted.contains(test)).toList();
    List<PlannedTest> possiblyCausedEarlier =
        failed(eligible).stream().filter(this::hasEarlierSuspect).toList();
    if (!excluded.isEmpty() && points(eligible) > 0 && !failed(eligible).isEmpty()) {
      why.add(whyExcluded(excluded));
    } else if (excluded.isEmpty() && !possiblyCausedEarlier.isEmpty()) {
      why.add(
          "A bug in %s may also have caused the failures in this part. The failed tests still count, because no other test can verify this part."
              .formatted(namesOfFailedParts(possiblyCausedEarlier)));
    }
    boolean hasPassed = failed(counted).isEmpty();
    double multiplier = hasPassed ? 1 : part.failureMultiplier();
    PartCalculation calculation =
        new PartCalculation(
            points(counted), possiblePoints(counted), floor(part, counted), maxPoints, multiplier);
    // Show the arithmetic only if a floor or a penalty lowered the score.
    if (calculation.earned() > 0
        && (calculation.points() == 0
            || (!hasPassed && (calculation.floor() > 0 || multiplier < 1)))) {
      why.addAll(calculation.explain(part.name()));
    }
    return new PartResult(part.name(), calculation.points(), maxPoints, String.join(" ", why));
  }

  /**
   * Scores a part in which no test counts. It earns its points only if the instructor waived every
   * test, because a solution that never reaches the state that the tests check has shown nothing.
   */
  private PartResult scoreWithoutTests(LabPart part, List<String> why) {
    double maxPoints = Scorer.rounded(part.maxPoints());
    if (part.tests().stream().allMatch(this::isWaived)) {
      return new PartResult(part.name(), maxPoints, maxPoints, String.join(" ", why));
    }
    why.add(
        "No other test can verify %s, so you get no points for that part.".formatted(part.name()));
    return new PartResult(part.name(), 0, maxPoints, String.join(" ", why));
  }

  private List<PlannedTest> failed(List<PlannedTest> subset) {
    return subset.stream().filter(this::hasFailed).toList();
  }

  private String namesOfFailedParts(List<PlannedTest> subset) {
    return subset.stream()
        .flatMap(this::failedEarlierParts)
        .distinct()
        .collect(Collectors.joining(" or "));
  }

  private String whyExcluded(List<PlannedTest> excluded) {
    List<String> failed = failed(excluded).stream().map(PlannedTest::name).toList();
    String count = Plurals.of(excluded.size(), "test is", "tests are");
    String why =
        "You have a bug in %s that could also cause failures here, so %s excluded from this part's score."
            .formatted(namesOfFailedParts(excluded), count);
    return failed.isEmpty()
        ? why
        : why + " You lose no points for failing " + String.join(", ", failed) + ".";
  }

  private Optional<String> whyUnfinished(List<PlannedTest> eligible) {
    List<String> names =
        eligible.stream()
            .filter(test -> !scored(test).isFinished())
            .map(PlannedTest::name)
            .toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "Time ran out before these tests had finished, and the seeds that did not run earn nothing: %s."
                .formatted(String.join(", ", names)));
  }

  private List<String> whyTestsDoNotCount(LabPart part) {
    List<String> why = new ArrayList<>();
    for (PlannedTest test : part.tests()) {
      if (isWaived(test)) {
        why.add(test.name() + " does not count for this submission: the instructor has waived it.");
      }
    }
    for (PlannedTest test : part.tests()) {
      scored(test)
          .skipReason()
          .ifPresent(reason -> why.add("%s does not count: %s.".formatted(test.name(), reason)));
    }
    return why;
  }

  private static double possiblePoints(List<PlannedTest> counted) {
    return counted.stream().mapToDouble(PlannedTest::points).sum();
  }

  /**
   * The points that these tests earn even if the part is unimplemented. In a part without a failure
   * multiplier ({@link LabPart#withFailures}), each test deducts its own floor, which is possible
   * only for a floor below 1.
   */
  private double floor(LabPart part, List<PlannedTest> counted) {
    return counted.stream()
        .filter(test -> part.withFailures() != null || test.floor() == 1)
        .mapToDouble(test -> test.points() * test.floor() * shareRun(test))
        .sum();
  }

  /** Seeds for which there was no time have earned no free points, so none are deducted. */
  private double shareRun(PlannedTest test) {
    return scored(test).isFinished()
        ? 1
        : 1 - (double) result(test).notRun() / result(test).seeds();
  }
}
