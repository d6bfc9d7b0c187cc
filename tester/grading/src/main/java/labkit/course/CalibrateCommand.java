package labkit.course;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import labkit.grader.Assignment;
import labkit.grader.GradingSettings;
import labkit.grader.ResultsFolder;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.UnreachablePoints;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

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
      RunCommand.HELP_EXIT_INCOMPLETE,
      "130:Ctrl-C"
    })
final class CalibrateCommand extends GraderCommand.Subcommand {

  private static final String SKELETON = "skeleton";

  @Mixin private RunOptions options = new RunOptions();

  @Option(names = "--out", description = "The folder for the skeleton's runs.", hidden = true)
  private @Nullable Path out;

  @Override
  public Integer call() throws Exception {
    Path folder = out == null ? project().graderTarget().resolve("calibration") : out;
    ResultsFolder results = new ResultsFolder(folder);
    // A journal is a submission's log of finished runs.
    results.requireSupportedFormats(/* includingJournals= */ true);
    results.requireSupportedRuns(SKELETON);
    new EditGuard(results).checkRows(List.of(SKELETON));
    Assignment course = options.assignment.findWithoutResults();
    GradingSettings settings =
        options.createSettings(project(), course, machine()).withResults(results);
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
