package labkit.grader.grades;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import labkit.TestName;
import labkit.UsageException;
import labkit.grader.grades.Plan.AuditMode;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.Plan.RaftSetting;
import labkit.grader.grades.Plan.RunLimits;
import labkit.grader.grades.Plan.StopRules;
import labkit.grader.grades.TestList.Part;
import labkit.sandbox.Isolation;

/**
 * Creates default grading plans. For the course's labs, a plan has MIT's original tests (course
 * tests), the kit's script, contract and exploration tests, and every torture test that catches a
 * mutant (a copy of the reference solution with one planted bug). Script, contract and torture
 * tests are called scenario tests, because each sets up one particular situation. For a custom lab,
 * a plan has every test, with equal points.
 *
 * <p>No whole part, such as 3B, depends on another, because a bug in one part should not cost the
 * next.
 */
public final class DefaultPlan {

  /** For a test that neither the plan nor {@code tests.txt} has a count for. */
  public static final int DEFAULT_SEEDS = 100;

  /** Scenario tests expose bugs sooner, so they get only this fraction of the seeds. */
  private static final double SCENARIO_SEED_SHARE = 0.25;

  private static final double COURSE_TEST_POINTS = 2;
  private static final double SCENARIO_POINTS = 1;

  /** Applied to a part with any failed run, because a rare bug is still a bug. */
  private static final double FAILURE_MULTIPLIER = 0.9;

  /** Not repeated in Lab 6, because it checks the speed of replication rather than safety. */
  private static final String CATCH_UP_TEST = "TestTortureLag3B";

  private DefaultPlan() {}

  /** The plan for some labs or parts of them, such as 3, 4A or a custom lab's name. */
  public static Plan of(TestList testList, List<String> labs) {
    return withAtLeastDefaultSeeds(of(testList, labs, 1), testList);
  }

  /** Removes the kit's extra tests. Throws if the plan has a part that MIT's course lacks. */
  public static Plan keepingMitTests(Plan plan, TestList testList) {
    for (Part part : plan.gradedParts(testList)) {
      if (CoursePart.named(part.name()).isEmpty()) {
        throw new UsageException("MIT has no tests for " + part.name());
      }
    }
    return plan.keepingTests(test -> !TestList.isScenario(test));
  }

  /** Raises each test's seeds to the default, and keeps any higher count. */
  public static Plan withAtLeastDefaultSeeds(Plan plan, TestList testList) {
    return plan.mapTests(
        test -> test.withSeeds(Math.max(test.seeds(), defaultSeeds(test.name(), testList))));
  }

  /** For each lab part that a plan grades, the default plan's tests that it lacks, if any. */
  public static Map<String, List<PlannedTest>> testsMissingFrom(Plan plan, TestList testList) {
    Set<Part> graded = plan.gradedParts(testList);
    Map<String, List<PlannedTest>> missing = new LinkedHashMap<>();
    for (Part part : testList.parts().stream().filter(graded::contains).toList()) {
      for (PlannedTest test : plannedTests(testList, part, graded, 1)) {
        if (plan.test(test.name()).isEmpty()) {
          missing
              .computeIfAbsent(part.name(), _ -> new ArrayList<>())
              .add(
                  dropUnknownDependency(plan.parts(), test)
                      .withSeeds(defaultSeeds(test.name(), testList)));
        }
      }
    }
    return missing;
  }

  /** Nothing is known about how rare a custom lab's bugs are, so its tests get many seeds. */
  private static int defaultSeeds(String test, TestList testList) {
    return !isCustom(test, testList) && !TestName.of(test).isExploration()
        ? TestMetadata.seeds(test)
        : scaledSeeds(test, DEFAULT_SEEDS);
  }

  /** Whether the test belongs to a custom lab or part, for which the kit has no measurements. */
  public static boolean isCustom(String test, TestList testList) {
    return CoursePart.named(testList.part(test).name()).isEmpty() && !isInLab6(testList, test);
  }

  /** A part's name does not tell, because a custom lab may add a part to Lab 6. */
  private static boolean isInLab6(TestList testList, String test) {
    return testList.lab(test).name().equals("production");
  }

  /** A plan with this many seeds for each test, and fewer for scenario tests. */
  public static Plan of(TestList testList, List<String> labs, int seeds) {
    List<Part> graded =
        testList.parts().stream()
            .filter(part ->
                labs.stream()
                    .anyMatch(lab -> part.matches(lab) && !isUnrequestedExtension(part, lab)))
            .toList();
    List<LabPart> parts = new ArrayList<>();
    for (Part part : graded) {
      List<PlannedTest> tests = plannedTests(testList, part, graded, seeds);
      parts.add(new LabPart(part.name(), List.of(), FAILURE_MULTIPLIER, tests));
    }
    String name = String.join("and", labs);
    return withDefaults(name.matches("\\d.*") ? "lab" + name : name, parts).forTheseTests();
  }

  /**
   * Whether this is a custom part added to one of the course's labs, such as 5D, that the user did
   * not request by name.
   */
  private static boolean isUnrequestedExtension(Part part, String requested) {
    return !part.name().equalsIgnoreCase(requested)
        && CoursePart.named(part.name()).isEmpty()
        && CoursePart.ALL.stream().anyMatch(known -> known.name().startsWith(part.lab()));
  }

  private static List<PlannedTest> plannedTests(
      TestList testList, Part part, Collection<Part> graded, int seeds) {
    List<PlannedTest> tests = new ArrayList<>(ownTests(testList, part, seeds));
    if (changesElections(testList, part)) {
      // These pass without Lab 6, so they earn nothing. A failure still costs FAILURE_MULTIPLIER.
      testList.parts().stream()
          .filter(earlier -> earlier.lab().equals("3") && !graded.contains(earlier))
          .flatMap(earlier -> TestMetadata.testsAssignedTo(earlier.name()).stream())
          .filter(test -> testList.has(test) && !test.equals(CATCH_UP_TEST))
          .forEach(test -> tests.add(new PlannedTest(test, 0, scaledSeeds(test, seeds), 0)));
    }
    return tests;
  }

  /** Whether this is the kit's 6B, after which a Raft must pass Lab 3's torture tests again. */
  private static boolean changesElections(TestList testList, Part part) {
    return testList.tests(part).stream()
        .anyMatch(test -> TestName.of(test).part().equals("6B") && isInLab6(testList, test));
  }

  private static List<PlannedTest> ownTests(TestList testList, Part part, int seeds) {
    List<String> all = testList.tests(part);
    if (CoursePart.named(part.name()).isEmpty()) {
      return all.stream().map(test -> plannedTest(test, COURSE_TEST_POINTS, seeds)).toList();
    }
    return Stream.of(
            all.stream().filter(test -> !TestList.isScenario(test)),
            all.stream().filter(TestList::isScriptOrContractTest),
            TestMetadata.testsAssignedTo(part.name()).stream().filter(all::contains),
            all.stream().filter(it -> TestName.of(it).isExploration()))
        .flatMap(tests -> tests)
        .distinct()
        .map(test -> plannedTest(test, points(test), scaledSeeds(test, seeds)))
        .toList();
  }

  private static double points(String test) {
    return TestList.isScenario(test) ? SCENARIO_POINTS : COURSE_TEST_POINTS;
  }

  private static PlannedTest plannedTest(String name, double points, int seeds) {
    String earlierPart = TestMetadata.prerequisitePart(name).orElse(null);
    // The floor is the fraction of seeds that pass even if the part is unimplemented.
    return new PlannedTest(
        name,
        points,
        TestName.of(name).isExploration() ? 1 : seeds,
        TestMetadata.floor(name),
        earlierPart);
  }

  /** A test's number of seeds when course tests get {@code seeds}. */
  static int scaledSeeds(String test, int seeds) {
    if (TestName.of(test).isExploration()) {
      return 1; // its result does not depend on the seed
    }
    return TestList.isScenario(test) ? (int) Math.ceil(SCENARIO_SEED_SHARE * seeds) : seeds;
  }

  /**
   * A plan with default settings. A test's dependency on an earlier part ({@link
   * PlannedTest#after}) is dropped if the plan lacks that part.
   */
  static Plan withDefaults(String name, List<LabPart> parts) {
    return new Plan(
        name,
        RaftSetting.OWN, // labs that build on Raft use the student's own
        Isolation.BOX, // a bubblewrap sandbox
        AuditMode.PROCESSES, // reruns some tests in separate processes, to expose shared memory
        RunLimits.DEFAULT,
        StopRules.DEFAULT,
        parts.stream()
            .map(part -> part.mapTests(test -> dropUnknownDependency(parts, test)))
            .toList());
  }

  private static PlannedTest dropUnknownDependency(List<LabPart> parts, PlannedTest test) {
    return parts.stream().anyMatch(part -> part.name().equals(test.after()))
        ? test
        : new PlannedTest(test.name(), test.points(), test.seeds(), test.floor());
  }
}
