package labkit.grader.marks;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.grader.marks.Plan.LabPart;
import labkit.grader.marks.Plan.PlannedTest;
import labkit.grader.marks.SubmissionResult.PartResult;

/** Computes the points of parts from those of their tests, and explains them to students. */
final class PartMarks {

  private final Plan plan;
  private final TestList testList;
  private final Map<String, ScoredTest> tests;

  /** Tests that do not count for this submission, because the plan says so. */
  private final List<String> allowed;

  private final Map<String, PartResult> results = new LinkedHashMap<>();

  /**
   * By part, the tests of which a run has failed, or that do not count because a run of an earlier
   * part has failed.
   */
  private final Map<String, List<PlannedTest>> withFailures = new HashMap<>();

  private PartMarks(Plan plan, TestList testList, String id, List<ScoredTest> tests) {
    this.plan = plan;
    this.testList = testList;
    this.tests =
        tests.stream().collect(Collectors.toMap(test -> test.result().name(), test -> test));
    allowed = plan.uncounted(id);
  }

  /** The results of all parts of a plan for a submission, from the results of all its tests. */
  static List<PartResult> of(Plan plan, TestList testList, String id, List<ScoredTest> tests) {
    PartMarks marks = new PartMarks(plan, testList, id, tests);
    plan.parts().forEach(marks::add);
    return List.copyOf(marks.results.values());
  }

  private void add(LabPart part) {
    List<PlannedTest> own = part.tests().stream().filter(this::isOwn).toList();
    List<PlannedTest> others = own.stream().filter(test -> !isOfEarlierMistake(test)).toList();
    // Else nothing shows what the part is worth.
    List<PlannedTest> counted = worth(part, others) > 0 ? others : own;
    boolean hasPassed = counted.stream().allMatch(test -> result(test).hasPassed());
    withFailures.put(
        part.name(),
        own.stream().filter(test -> !counted.contains(test) || !result(test).hasPassed()).toList());
    List<String> lacking =
        part.needs().stream()
            .filter(needed -> !hasHalf(Objects.requireNonNull(results.get(needed))))
            .toList();
    results.put(
        part.name(),
        lacking.isEmpty() ? result(part, own, counted, hasPassed) : withoutNeeded(part, lacking));
  }

  private ScoredTest scored(PlannedTest test) {
    return Objects.requireNonNull(tests.get(test.name()));
  }

  private TestResult result(PlannedTest test) {
    return scored(test).result();
  }

  private boolean isAllowed(PlannedTest test) {
    return allowed.contains(test.name());
  }

  /** Whether a test counts, unless an earlier part has a mistake. */
  private boolean isOwn(PlannedTest test) {
    return !isAllowed(test) && result(test).applies();
  }

  private boolean isOfEarlierMistake(PlannedTest test) {
    return earlierSuspects(test).findAny().isPresent();
  }

  /** The tests of the part that this one is after, if their bugs can reach it. */
  private Stream<PlannedTest> earlierSuspects(PlannedTest test) {
    return test.after() == null
        ? Stream.empty()
        : withFailures.getOrDefault(test.after(), List.of()).stream()
            .filter(
                earlier -> plan.canSpread(testList.lab(earlier.name()), testList.lab(test.name())));
  }

  /** The earlier parts whose failed runs may affect a test, directly or through other parts. */
  private Stream<String> failedPartsBefore(PlannedTest test) {
    return earlierSuspects(test)
        .flatMap(earlier ->
            result(earlier).hasPassed()
                ? failedPartsBefore(earlier)
                : Stream.of(result(earlier).part()));
  }

  private double points(List<PlannedTest> some) {
    return Marks.rounded(some.stream().mapToDouble(test -> result(test).points()).sum());
  }

  // ---- Parts that need others

  private static boolean hasHalf(PartResult needed) {
    return needed.points() * 2 >= needed.of();
  }

  private PartResult withoutNeeded(LabPart part, List<String> lacking) {
    String why =
        "%s counts only if you earn at least half of the points in %s. Its tests would otherwise have earned %s points."
            .formatted(
                part.name(),
                String.join(" and ", lacking),
                PlainText.number(points(part.tests()), 4));
    return new PartResult(part.name(), 0, Marks.rounded(part.of()), why);
  }

  // ---- Parts that count

  private PartResult result(
      LabPart part, List<PlannedTest> own, List<PlannedTest> counted, boolean hasPassed) {
    double of = Marks.rounded(part.of());
    List<String> why = whyTestsDoNotCount(part);
    if (own.isEmpty()) {
      return withoutTests(part, why);
    }
    List<PlannedTest> excused = own.stream().filter(test -> !counted.contains(test)).toList();
    List<PlannedTest> failedAfterOthers =
        failed(own).stream().filter(this::isOfEarlierMistake).toList();
    if (!excused.isEmpty() && points(own) > 0 && !failed(own).isEmpty()) {
      why.add(whyExcused(excused));
    } else if (excused.isEmpty() && !failedAfterOthers.isEmpty()) {
      why.add(
          "A bug in %s may have caused failures in this part too. The affected tests still count, because no other test can show that this part works."
              .formatted(namesOfFailedParts(failedAfterOthers)));
    }
    double left = hasPassed ? 1 : part.leftWithFailures();
    PartCalculation sum =
        new PartCalculation(points(counted), most(counted), floor(part, counted), of, left);
    if (sum.earned() > 0 && (sum.points() == 0 || (!hasPassed && (sum.floor() > 0 || left < 1)))) {
      why.addAll(sum.inWords(part.name()));
    }
    return new PartResult(part.name(), sum.points(), of, String.join(" ", why));
  }

  /**
   * A part in which no test counts. It earns its points only if the instructor has waived every
   * test: a solution that never gets far enough for a run to apply has shown nothing.
   */
  private PartResult withoutTests(LabPart part, List<String> why) {
    double of = Marks.rounded(part.of());
    if (part.tests().stream()
        .allMatch(test -> isAllowed(test) || result(test).format1SkipReason().isPresent())) {
      return new PartResult(part.name(), of, of, String.join(" ", why));
    }
    why.add(
        "No remaining test can show that %s works, so it earns no points.".formatted(part.name()));
    return new PartResult(part.name(), 0, of, String.join(" ", why));
  }

  private List<PlannedTest> failed(List<PlannedTest> some) {
    return some.stream().filter(test -> !result(test).hasPassed()).toList();
  }

  private String namesOfFailedParts(List<PlannedTest> some) {
    return some.stream()
        .flatMap(this::failedPartsBefore)
        .distinct()
        .collect(Collectors.joining(" or "));
  }

  private String whyExcused(List<PlannedTest> excused) {
    boolean isOne = excused.size() == 1;
    List<String> failed = failed(excused).stream().map(PlannedTest::name).toList();
    return "%d %s left out of this part's score, pass or fail, because a bug in %s could also affect %s.%s"
        .formatted(
            excused.size(),
            isOne ? "test is" : "tests are",
            namesOfFailedParts(excused),
            isOne ? "it" : "them",
            failed.isEmpty()
                ? ""
                : " You lose no points for failing " + String.join(", ", failed) + ".");
  }

  private List<String> whyTestsDoNotCount(LabPart part) {
    List<String> why = new ArrayList<>();
    for (PlannedTest test : part.tests()) {
      if (isAllowed(test)) {
        why.add(test.name() + " does not count for this submission: the instructor has waived it.");
      }
    }
    for (PlannedTest test : part.tests()) {
      scored(test)
          .whyItDoesNotApply()
          .ifPresent(reason -> why.add("%s does not count: %s.".formatted(test.name(), reason)));
    }
    return why;
  }

  private static double most(List<PlannedTest> counted) {
    return counted.stream().mapToDouble(PlannedTest::points).sum();
  }

  /** The points that a solution without this part earns. */
  private static double floor(LabPart part, List<PlannedTest> counted) {
    return part.withFailures() == null
        ? 0
        : counted.stream().mapToDouble(test -> test.points() * test.floor()).sum();
  }

  /** The points of tests without those that a solution without this part earns. */
  private static double worth(LabPart part, List<PlannedTest> counted) {
    return most(counted) - floor(part, counted);
  }
}
