package labkit.grader.marks;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import labkit.grader.marks.Plan.LabPart;
import labkit.grader.marks.Plan.PlannedTest;
import labkit.grader.marks.SubmissionResult.PartResult;

/** Computes the points of parts from those of their tests, and explains them to students. */
final class PartMarks {

  private final Plan plan;
  private final TestList testList;
  private final Map<String, TestResult> tests;

  /** Tests that do not count for this submission, because the plan says so. */
  private final List<String> allowed;

  private final Map<String, PartResult> results = new LinkedHashMap<>();

  /**
   * By part, the tests of which a run has failed, or that do not count because a run of an earlier
   * part has failed.
   */
  private final Map<String, List<PlannedTest>> withFailures = new HashMap<>();

  private PartMarks(Plan plan, TestList testList, String id, List<TestResult> tests) {
    this.plan = plan;
    this.testList = testList;
    this.tests = tests.stream().collect(Collectors.toMap(TestResult::name, test -> test));
    allowed = plan.uncounted(id);
  }

  /** The results of all parts of a plan for a submission, from the results of all its tests. */
  static List<PartResult> of(Plan plan, TestList testList, String id, List<TestResult> tests) {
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

  private TestResult result(PlannedTest test) {
    return Objects.requireNonNull(tests.get(test.name()));
  }

  private boolean isAllowed(PlannedTest test) {
    return allowed.contains(test.name());
  }

  /** Whether a test counts, unless an earlier part has a mistake. */
  private boolean isOwn(PlannedTest test) {
    return !isAllowed(test) && result(test).whyItDoesNotApply().isEmpty();
  }

  private boolean isOfEarlierMistake(PlannedTest test) {
    return test.after() != null
        && withFailures.getOrDefault(test.after(), List.of()).stream()
            .anyMatch(
                earlier -> plan.canSpread(testList.lab(earlier.name()), testList.lab(test.name())));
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
        "%s does not count without half of the points of %s; its tests alone are worth %s"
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
    if (own.isEmpty()) { // nothing else shows what the part is worth
      return new PartResult(part.name(), of, of, String.join(" ", why));
    }
    int excused = own.size() - counted.size();
    if (excused > 0 && points(own) > 0) {
      why.add(
          "%d of its tests %s not count, because mistakes of an earlier part fail %s, too."
              .formatted(excused, excused == 1 ? "does" : "do", excused == 1 ? "it" : "them"));
    } else if (!hasPassed && own.stream().anyMatch(this::isOfEarlierMistake)) {
      why.add(
          "Mistakes of an earlier part may fail its tests, too; they count, as nothing is left without them.");
    }
    double left = hasPassed ? 1 : part.leftWithFailures();
    Calculation sum =
        new Calculation(points(counted), most(counted), floor(part, counted), of, left);
    if (sum.earned > 0 && (sum.points() == 0 || (!hasPassed && (sum.floor > 0 || left < 1)))) {
      why.addAll(sum.inWords(part.name()));
    }
    return new PartResult(part.name(), sum.points(), of, String.join(" ", why));
  }

  private List<String> whyTestsDoNotCount(LabPart part) {
    List<String> why = new ArrayList<>();
    for (PlannedTest test : part.tests()) {
      if (isAllowed(test)) {
        why.add(test.name() + " does not count for this submission: the teacher has allowed it.");
      }
    }
    for (PlannedTest test : part.tests()) {
      result(test)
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

  /**
   * How the points of a part follow from those of its tests that count.
   *
   * @param earned what the tests earn, of {@code most}
   * @param floor what they earn without this part
   * @param of the maximum of the part's points
   * @param left the share that failed runs leave
   */
  private record Calculation(double earned, double most, double floor, double of, double left) {

    /** Without floors and tests that do not count, the points are those of the tests. */
    private boolean isSum() {
      return floor == 0 && most == of;
    }

    double points() {
      double share = isSum() ? earned : (earned - floor) / (most - floor) * of;
      return earned <= floor ? 0 : Math.min(Marks.rounded(share * left), of);
    }

    List<String> inWords(String part) {
      List<String> words = new ArrayList<>();
      words.add("Its tests earn %s of %s points.".formatted(text(earned), text(most)));
      if (floor > 0) {
        String without = "A solution without %s earns %s".formatted(part, text(floor));
        words.add(
            points() == 0
                ? without + ", so they do not count."
                : "%s of them, too, which do not count: %s of %s are left."
                    .formatted(without, text(earned - floor), text(most - floor)));
      }
      if (points() == 0) {
        return words;
      }
      String product =
          isSum()
              ? text(earned)
              : "%s / %s × %s".formatted(text(earned - floor), text(most - floor), text(of));
      if (left < 1) {
        words.add("Failed runs cost %s %% of that.".formatted(text(100 * (1 - left))));
        product += " × " + text(left);
      }
      words.add("So %s has %s = %s points.".formatted(part, product, text(points())));
      return words;
    }

    private static String text(double number) {
      return PlainText.number(number, 2);
    }
  }
}
