package labkit.course;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import labkit.KitJar;
import labkit.Lab;
import labkit.UsageException;
import labkit.command.HandoutGrader;
import labkit.course.reports.AutograderPackager;
import labkit.course.reports.PrairieLearnQuestion;
import labkit.course.reports.Visibility;
import labkit.engine.MemoryBudget;
import labkit.grader.Assignment;
import labkit.grader.RunCosts;
import labkit.grader.compilation.KitClasses;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.AuditMode;
import labkit.grader.grades.PlanReview;
import labkit.grader.grades.TestList;
import labkit.grader.grades.UnreachablePoints;
import labkit.sandbox.Isolation;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Packages the kit and a grading plan for a hosted autograder, such as Gradescope. Hosts can run a
 * submission as a separate user (isolation "uid") but not in a bubblewrap sandbox ("box"), and are
 * too slow for the audit, which reruns some tests in real time in separate processes.
 */
@Command(
    name = "export-autograder",
    description = "Creates the folder and zip to upload to a hosted autograder.",
    footer = "  build/grade export-autograder gradescope upload --plan lab4",
    exitCodeList = {GraderCommand.HELP_EXIT_OK, GraderCommand.HELP_EXIT_USAGE})
final class ExportAutograderCommand extends GraderCommand.Subcommand {

  private static final int DEFAULT_SECONDS = 600;

  /** Compiling a submission and writing its results can take half of this. */
  private static final int MIN_SECONDS = 60;

  // For a rough estimate, from the default plans. It includes the margin that the scripts leave.
  private static final int SETUP_SECONDS = 30;
  private static final double HOST_SLOWDOWN = 2.5;

  @Parameters(index = "0", paramLabel = "HOST", description = "One of ${COMPLETION-CANDIDATES}.")
  private AutograderPackager.Host host = AutograderPackager.Host.GRADESCOPE;

  @Parameters(
      index = "1",
      paramLabel = "FOLDER",
      description = "A new folder, or an earlier PrairieLearn export to update.")
  private Path folder = Path.of("");

  @Mixin private AssignmentOptions options = new AssignmentOptions();

  @Option(
      names = "--time-limit",
      paramLabel = "SECONDS",
      description =
          "The timeout that is set on the host; default: 600. Results are written before it.")
  private @Nullable Integer requestedSeconds;

  @Mixin private VisibilityOption visibility = new VisibilityOption();

  @Override
  public Integer call() throws Exception {
    int timeLimitSeconds = timeLimit();
    if (timeLimitSeconds < MIN_SECONDS) {
      throw new UsageException(
          "the time limit must be at least %d s, not %d".formatted(MIN_SECONDS, timeLimitSeconds));
    }
    if (timeLimitSeconds > host.maxSeconds) {

      System.err.printf(
          "warning: this host allows at most %d s, not %d, so grading will end within that time%n",
          host.maxSeconds, timeLimitSeconds);
      timeLimitSeconds = host.maxSeconds;
    }
    Visibility shown = visibility.get(host == AutograderPackager.Host.GRADESCOPE);
    TestList testList = TestList.read(project());
    Assignment course = options.findWithoutResults();
    MakeVariables.assignments().requireKnown(course.planFile());
    Plan plan = PlanReview.read(course.planFile(), testList, System.err::println);
    testList.requireRunnable(plan);
    KitClasses kit = KitClasses.open(project());
    if (!Isolation.UID.isAtLeast(plan.isolation())) {
      throw new UsageException(
          "hosted autograders do not support isolation box; set \"isolation\" to \"uid\" in the plan");
    }
    if (plan.audit() != AuditMode.NONE) {
      throw new UsageException(
          "hosted autograders are too slow for the audit; set \"audit\" to \"none\" in the plan");
    }
    if (!plan.handParts().isEmpty()) {
      throw new UsageException(
          "a hosted autograder cannot wait for parts that you grade by hand; remove \"byHand\" from the plan, and grade those on the host");
    }
    UnreachablePoints unreachable = new UnreachablePoints(plan, testList);
    unreachable.requireNoHopelessPart();
    unreachable.warnings().forEach(System.err::println);
    warnOfHostLimits(plan, testList, timeLimitSeconds);
    course.openKey();
    Set<String> packages = plan.submittedPackages(testList);
    List<Path> compiledTests = List.of(kit.folder(), testList.cacheFolder());
    List<Path> libraries =
        KitJar.classPath().stream().filter(jar -> !jar.endsWith(KitJar.path())).toList();
    AutograderPackager.Assignment assignment =
        new AutograderPackager.Assignment(
            plan.name(),
            packages,
            handInTargets(plan, testList),
            timeLimitSeconds,
            shown,
            compiledTests);
    AutograderPackager.write(
        host, libraries, assignment, course.planFile(), course.keyFile(), folder);
    Path zip = AutograderPackager.zipOf(folder);
    AutograderPackager.zip(folder, zip);
    System.err.println(
        "warning: a hosted autograder's points are not audited for shared memory; to audit them, download the submissions and grade them here with \"audit\": \"processes\"");
    System.out.printf(
        "grading ends within %d s; if the host's timeout is shorter, export again with --time-limit%n",
        timeLimitSeconds);
    System.out.println(
        folder + " and " + zip + " contain the key and the reference solution: keep them secret");
    if (host == AutograderPackager.Host.PRAIRIELEARN) {
      System.out.println(
          "git ignores both; put the folder in your private course repository, and stage it there with git add -f");
    }
    return GraderCommand.EXIT_OK;
  }

  private static List<String> handInTargets(Plan plan, TestList testList) {
    return plan.labs(testList).stream()
        .map(Lab::part)
        .distinct()
        .map(HandoutGrader::handInTarget)
        .toList();
  }

  private void warnOfHostLimits(Plan plan, TestList testList, int seconds) {
    int heapMb = MemoryBudget.reservingHeaps(host.defaultMemoryMb, plan.limits().heapMb()).heapMb();
    if (heapMb < plan.limits().heapMb()) {
      System.err.printf(
          "warning: with this host's default of %d MB, a submission that runs out of memory gets no grade unless the plan's \"heapMb\" is at most %d%n",
          host.defaultMemoryMb, heapMb);
    }
    long estimate =
        SETUP_SECONDS
            + Math.round(
                plan.tests()
                    .mapToDouble(
                        it -> HOST_SLOWDOWN * RunCosts.seconds(it, testList.lab(it.name())))
                    .sum());
    if (estimate > seconds) {
      System.err.printf(
          "warning: even a correct solution may run out of time and get no grade: this plan needs roughly %d s on one core, but the limit is %d s; use fewer seeds or parts%n",
          estimate, seconds);
    }
  }

  /** A new export keeps a PrairieLearn question, so it must follow that one's timeout. */
  private int timeLimit() {
    Optional<Integer> stored = new PrairieLearnQuestion(folder).timeout();
    if (stored.isPresent()
        && requestedSeconds != null
        && Math.min(requestedSeconds, host.maxSeconds) != Math.min(stored.get(), host.maxSeconds)) {
      throw new UsageException(
          "%s has a timeout of %d s; change it there first"
              .formatted(folder.resolve("info.json"), stored.get()));
    }
    return stored.orElse(requestedSeconds == null ? DEFAULT_SECONDS : requestedSeconds);
  }
}
