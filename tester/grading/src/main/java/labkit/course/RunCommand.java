package labkit.course;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import labkit.UsageException;
import labkit.course.ClassImport.Imported;
import labkit.course.ClassImport.Request;
import labkit.course.PublicSeedSearch.SearchLimits;
import labkit.course.reports.ClassReport;
import labkit.course.results.ClassResults;
import labkit.grader.Assignment;
import labkit.grader.GradingSettings;
import labkit.grader.ResultsFolder;
import labkit.grader.TimeLimit;
import labkit.grader.submissions.Submission;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Grades students' submissions, resuming from any runs already stored in the results folder. */
@Command(
    name = "run",
    description = {
      "Grades a batch of submissions, or the work that has been collected.",
      "Writes the grades, a class report, and a feedback page for each student.",
      "You can interrupt grading at any time and rerun the same command to resume."
    },
    footer = {
      "  build/grade run --submissions submissions",
      "  build/grade run --plan lab4 --submissions late --only ada,bob",
      "",
      "make grade SUBMISSIONS=submissions is equivalent, but exits with status 0 instead of 1."
    },
    exitCodeList = {
      RunCommand.HELP_EXIT_OK,
      RunCommand.HELP_EXIT_PARTIAL,
      GraderCommand.HELP_EXIT_USAGE,
      RunCommand.HELP_EXIT_INCOMPLETE,
      "130:Ctrl-C"
    })
final class RunCommand extends GraderCommand.Subcommand {

  static final String HELP_EXIT_OK = "0:all submissions were graded";
  static final String HELP_EXIT_PARTIAL =
      "1:some submissions were refused, do not compile, need review, or are for another lab";
  static final String HELP_EXIT_INCOMPLETE = "3:grading is incomplete; rerun the grader to resume";

  @Mixin private ClassImport batch = new ClassImport();

  @Option(
      names = "--only",
      paramLabel = "ID",
      description = {
        "Grades only these submissions, separated by commas (make: ONLY).",
        "Nobody else's tests are run."
      })
  private List<String> only = List.of();

  @Option(
      names = "--replace",
      description =
          "Counts only this batch for the students in --only, and none of their other work.")
  private boolean replacesEarlier;

  @Option(
      names = "--public-seeds",
      paramLabel = "N",
      description = {
        "Searches seeds 1 to N for commands that let students reproduce their failures;",
        "default: ${DEFAULT-VALUE}. Use 0 to skip the search."
      })
  private int publicSeedCount = 200;

  @Option(
      names = "--replay-budget",
      paramLabel = "N",
      description = {
        "Limits that search to N seconds of CPU time per submission;",
        "default: a quarter of what grading it took, but at least 10."
      })
  private @Nullable Integer replayBudgetSeconds;

  /** For Slurm jobs, which would each rewrite the whole class's pages. */
  @Option(
      names = "--no-reports",
      description = "Leaves the tables and pages to merge.",
      hidden = true)
  private boolean skipsReports;

  /** For hosted autograders, which are stopped if they take too long. */
  @Option(
      names = "--time-limit",
      paramLabel = "SECONDS",
      description = "Stops the runs after this time.",
      hidden = true)
  private @Nullable Integer timeLimitSeconds;

  @Override
  public Integer call() throws Exception {
    MakeVariables.ignoredVariableNotes().forEach(System.err::println);
    if (replayBudgetSeconds != null && replayBudgetSeconds < 1) {
      throw new UsageException("--replay-budget must be at least 1, not " + replayBudgetSeconds);
    }
    if (replacesEarlier && (only.isEmpty() || batch.source == null)) {
      throw new UsageException("--replace needs both --submissions and --only");
    }
    Optional<TimeLimit> limit =
        Optional.ofNullable(timeLimitSeconds)
            .map(seconds -> new TimeLimit(Duration.ofSeconds(seconds), machine()));
    Assignment assignment = batch.findAssignment();
    ResultsFolder results = assignment.results();
    GradingSettings requested = batch.options.createSettings(project(), assignment, machine());
    Imported imported =
        batch.run(assignment, requested, new Request(only, replacesEarlier, !skipsReports));
    GradingSettings settings = imported.settings();
    List<Submission> chosen = imported.submissions();
    if (!imported.unfinished().isEmpty()) {
      writeReports(assignment, settings); // in case this process is killed
    }
    int jobs = batch.options.chooseParallelRuns(settings.plan(), settings.machine());

    Optional<GradingSummary> summary = Grading.run(settings, chosen, jobs, limit);
    ClassResults all;
    try {
      all = writeReports(assignment, settings);
    } catch (IOException | UncheckedIOException e) {
      // An error that stopped grading, such as a full disk, has been reported and is the cause.
      if (summary.filter(GradingSummary::isAborted).isEmpty()) {
        throw e;
      }
      return GraderCommand.EXIT_INCOMPLETE;
    }
    if (summary.isEmpty()) {
      return GraderCommand.EXIT_INCOMPLETE;
    }
    summary.get().expect(imported.unreadable());
    int status = summary.get().exitStatus();
    if (!summary.get().isAborted() && publicSeedCount > 0) {
      PublicSeedSearch.run(
          settings, chosen, new SearchLimits(publicSeedCount, replayBudgetSeconds, limit), jobs);
      all = writeReports(assignment, settings);
    }
    List<String> ids = chosen.stream().map(Submission::id).toList();
    new IdentityNotes(results).possibleDuplicates(ids).forEach(System.err::println);
    new ClassOutputs(results)
        .unknownIdNotes(settings.plan(), imported.batchIds())
        .forEach(System.err::println);
    ClassOutputs.printAuditWarnings(all, settings.testList());
    all.missing().forEach(row -> System.err.println(row.id() + ": " + row.reason()));
    System.out.println(summary.get().totalsLine());
    System.out.println(
        "report: " + results.path().resolve(ClassReport.NAME).toAbsolutePath().normalize());
    return imported.hasRejectedUploads()
        ? Math.max(status, GraderCommand.EXIT_PARTIALLY_GRADED)
        : status;
  }

  /** Follows any edit to the plan since the command began, and returns the class's results. */
  private ClassResults writeReports(Assignment assignment, GradingSettings settings)
      throws IOException {
    ResultsFolder results = assignment.results();
    if (skipsReports) {
      return ClassResults.read(results.path());
    }
    return results
        .locks()
        .call(() -> {
          ClassResults all =
              new AssignmentPlan(assignment, settings.testList()).openGrades().current();
          new ClassOutputs(results).writeReports(all, settings.testList());
          return all;
        });
  }
}
