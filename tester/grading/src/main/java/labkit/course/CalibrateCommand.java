package labkit.course;

import java.util.List;
import java.util.Map;
import labkit.grader.Assignment;
import labkit.grader.GradingSettings;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.UnreachablePoints;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Runs a {@link Calibration} of all of a plan's tests, and stores the floors in the plan. */
@Command(
    name = "calibrate",
    description = {
      "Adjusts a plan so that the unmodified skeleton earns no points.",
      "plan does this for custom labs, so you need it only for tests that you add by hand."
    },
    footer = "  build/grade calibrate --plan plan.json",
    exitCodeList = {
      GraderCommand.HELP_EXIT_OK,
      GraderCommand.HELP_EXIT_USAGE,
      "3:grading the skeleton did not finish",
      "130:Ctrl-C"
    })
final class CalibrateCommand extends GraderCommand.Subcommand {

  @Mixin private RunOptions options = new RunOptions();

  @Override
  public Integer call() throws Exception {
    Assignment course = options.assignment.findWithoutResults();
    GradingSettings settings = options.createSettings(project(), course, machine());
    Map<String, Double> floors =
        Calibration.measure(
                settings, options.chooseParallelRuns(settings.plan(), settings.machine()))
            .orElse(null);
    if (floors == null) {
      return GraderCommand.EXIT_INCOMPLETE;
    }
    // Read the plan again, because it may have been edited while the skeleton ran.
    Plan before = PlanFile.read(course.planFile(), settings.testList());
    Plan plan = Calibration.withFloors(before, floors, settings.testList());
    PlanChanges.apply(course.planFile(), before, plan);
    if (!plan.equals(before)) {
      new UnreachablePoints(plan, settings.testList()).warnings().forEach(System.err::println);
    }
    List<String> passing = plan.tests().map(PlannedTest::name).filter(floors::containsKey).toList();
    System.out.println(
        passing.isEmpty()
            ? "the skeleton passes no tests"
            : "the skeleton passes these tests on at least one seed: "
                + String.join(", ", passing));
    return GraderCommand.EXIT_OK;
  }
}
