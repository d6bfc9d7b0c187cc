package labkit.course;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import labkit.grader.Assignment;
import labkit.grader.GradingSettings;
import labkit.grader.ResultsFolder;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.TestResult;
import labkit.grader.grades.UnreachablePoints;
import labkit.grader.submissions.Submission;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Grades the starter code (the skeleton) and stores its pass rate for each test in the plan. That
 * rate is the test's floor: only passes beyond it earn points.
 */
@Command(
    name = "calibrate",
    description = {
      "Adjusts a plan so that the unmodified skeleton earns no points.",
      "You need this only for your own tests; the skeleton passes none of the kit's tests."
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
    List<Submission> skeleton = List.of(settings.kit().skeleton());
    int status =
        Grading.run(
                settings, skeleton, options.chooseParallelRuns(settings.plan()), Optional.empty())
            .map(GradingSummary::exitStatus)
            .orElse(GraderCommand.EXIT_INCOMPLETE);
    if (status != GraderCommand.EXIT_OK) {
      return status;
    }
    SubmissionResult result = SubmissionResult.read(results.submissionFolder(SKELETON));
    Map<String, Double> floors =
        result.tests().stream().collect(Collectors.toMap(TestResult::name, TestResult::rate));
    // Read the plan again, because it may have been edited while the skeleton ran.
    Plan before = PlanFile.read(course.planFile(), settings.testList());
    Plan plan = before.withFloors(floors);
    PlanChanges.apply(course.planFile(), before, plan);
    if (!plan.equals(before)) {
      new UnreachablePoints(plan, settings.testList()).warnings().forEach(System.err::println);
    }
    List<String> passing =
        plan.tests()
            .map(PlannedTest::name)
            .filter(test -> floors.getOrDefault(test, 0.0) > 0)
            .toList();
    System.out.println(
        passing.isEmpty()
            ? "the skeleton passes no tests"
            : "the skeleton passes these tests on at least one seed: "
                + String.join(", ", passing));
    return GraderCommand.EXIT_OK;
  }
}
