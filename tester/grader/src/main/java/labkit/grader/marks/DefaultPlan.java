package labkit.grader.marks;

import java.util.List;
import java.util.stream.Stream;
import labkit.grader.marks.Plan.AuditChoice;
import labkit.grader.marks.Plan.LabPart;
import labkit.grader.marks.Plan.PlannedTest;
import labkit.grader.marks.Plan.RaftSetting;
import labkit.grader.marks.Plan.RunLimits;
import labkit.grader.marks.Plan.StopRules;
import labkit.grader.marks.TestList.Part;

/**
 * Creates default plans. For the course's labs they have the course's tests, the kit's scripts and
 * contract tests, and the torture tests that find known mistakes; {@code make marks-of-mistakes}
 * prints what each mistake earns. Of other labs they have all tests, with equal points. No part
 * needs another one: a mistake that breaks one part should not cost the next.
 */
public final class DefaultPlan {

  /** The largest number of seeds that a test gets if no other one is asked for. */
  public static final int SEEDS = 100;

  private static final String CONTRACT = "TestContract";

  /** The kit's tests show a mistake sooner, and have only this share of the seeds. */
  private static final double SEEDS_OF_OTHERS = 0.25;

  /** The course's tests are also for mistakes that nobody has thought of. */
  private static final int FEWEST_SEEDS = 6;

  /** The kit's own tests are each made for some known mistakes, which scripts may show sooner. */
  private static final int FEWEST_SEEDS_OF_OTHERS = 1;

  private static final double POINTS = 2;
  private static final double POINTS_OF_OTHERS = 1;

  /** A mistake that shows in few runs of one test is still a mistake. */
  private static final double WITH_FAILURES = 0.9;

  private DefaultPlan() {}

  /** The plan for some labs or parts of them, such as 3, 4A or backup. */
  public static Plan of(TestList testList, List<String> labs) {
    return withNeededSeeds(of(testList, labs, SEEDS));
  }

  /**
   * The plan in which each test has as many seeds as the known mistakes need. In parts of which no
   * mistakes are known, it has as many as with {@link #SEEDS}.
   */
  public static Plan withNeededSeeds(Plan plan) {
    return plan.with(part ->
        part.tests().stream().anyMatch(test -> TestPower.isMeasured(test.name()))
            ? part.withSeeds(DefaultPlan::neededSeeds)
            : part.withSeeds(test -> seeds(test, SEEDS)));
  }

  private static int neededSeeds(String test) {
    return TestPower.seeds(test, isOther(test) ? FEWEST_SEEDS_OF_OTHERS : FEWEST_SEEDS, SEEDS);
  }

  /** The same with this number of seeds for each of the course's tests. */
  public static Plan of(TestList testList, List<String> labs, int seeds) {
    List<LabPart> parts =
        testList.parts().stream()
            .filter(part ->
                labs.stream().anyMatch(typed -> part.isNamed(typed) && !isExtension(part, typed)))
            .map(part ->
                new LabPart(part.name(), List.of(), WITH_FAILURES, tests(testList, part, seeds)))
            .toList();
    String name = String.join("and", labs);
    return with(name.matches("\\d.*") ? "lab" + name : name, parts);
  }

  /** Whether a part is no part of the course's lab that was typed, such as the example of 5D. */
  private static boolean isExtension(Part part, String typed) {
    return !part.name().equalsIgnoreCase(typed)
        && CoursePart.named(part.name()).isEmpty()
        && CoursePart.ALL.stream().anyMatch(known -> known.name().startsWith(part.lab()));
  }

  private static List<PlannedTest> tests(TestList testList, Part part, int seeds) {
    List<String> all = testList.tests(part);
    if (CoursePart.named(part.name()).isEmpty()) {
      return all.stream().map(test -> test(test, POINTS, seeds)).toList();
    }
    return Stream.of(
            all.stream().filter(test -> !isOther(test)),
            all.stream().filter(DefaultPlan::isOwn),
            KnownTest.listedIn(part.name()).stream().filter(all::contains))
        .flatMap(tests -> tests)
        .distinct()
        .map(test -> test(test, isOther(test) ? POINTS_OF_OTHERS : POINTS, seeds(test, seeds)))
        .toList();
  }

  private static PlannedTest test(String name, double points, int seeds) {
    return new PlannedTest(
        name, points, seeds, KnownTest.floor(name), KnownTest.after(name).orElse(null));
  }

  /** How often a test of the course's labs is run in the default plan with these seeds. */
  static int seeds(String test, int seeds) {
    return isOther(test) ? (int) Math.ceil(SEEDS_OF_OTHERS * seeds) : seeds;
  }

  /** Whether it is none of the course's. */
  private static boolean isOther(String test) {
    return TestList.isScenario(test);
  }

  /** Whether it is the kit's, and always runs with the course's. */
  private static boolean isOwn(String test) {
    return TestList.isScript(test) || test.startsWith(CONTRACT);
  }

  /** A plan with the default settings. Its tests are after no part that it does not have. */
  static Plan with(String name, List<LabPart> parts) {
    return new Plan(
        name,
        RaftSetting.OWN,
        Isolation.BOX,
        AuditChoice.PROCESSES,
        RunLimits.DEFAULT,
        StopRules.DEFAULT,
        parts.stream().map(part -> part.with(test -> afterOneOf(parts, test))).toList());
  }

  private static PlannedTest afterOneOf(List<LabPart> parts, PlannedTest test) {
    return parts.stream().anyMatch(part -> part.name().equals(test.after()))
        ? test
        : new PlannedTest(test.name(), test.points(), test.seeds(), test.floor());
  }
}
