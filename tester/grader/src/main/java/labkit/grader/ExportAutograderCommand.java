package labkit.grader;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import labkit.KitJar;
import labkit.Lab;
import labkit.grader.grades.Isolation;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.AuditMode;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.TestList;
import labkit.grader.reports.AutograderPackager;
import labkit.runner.UsageException;
import picocli.CommandLine.Command;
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
    footer =
        "  build/grade export-autograder gradescope upload --plan plan.json --key plan.json.key",
    exitCodeList = {GraderCommand.HELP_EXIT_OK, GraderCommand.HELP_EXIT_USAGE})
final class ExportAutograderCommand extends GraderCommand.Subcommand {

  @Parameters(index = "0", paramLabel = "HOST", description = "One of ${COMPLETION-CANDIDATES}.")
  private AutograderPackager.Host host = AutograderPackager.Host.GRADESCOPE;

  @Parameters(
      index = "1",
      paramLabel = "FOLDER",
      description = "A new folder, or an earlier PrairieLearn export to update.")
  private Path folder = Path.of("");

  @Option(
      names = "--plan",
      paramLabel = "FILE",
      required = true,
      description = "The grading plan. It must set \"isolation\": \"uid\" and \"audit\": \"none\".")
  private Path planFile = Path.of("");

  @Option(
      names = "--key",
      paramLabel = "FILE",
      required = true,
      description = "The secret key for the hidden seeds; created if it does not exist.")
  private Path keyFile = Path.of("");

  @Override
  public Integer call() throws Exception {
    TestList testList = TestList.read(project());
    Plan plan = PlanFile.read(planFile, testList);
    testList.requireRunnable(plan);
    if (!Isolation.UID.isAtLeast(plan.isolation())) {
      throw new UsageException(
          "hosted autograders do not support isolation box; set \"isolation\" to \"uid\" in the plan");
    }
    if (plan.audit() != AuditMode.NONE) {
      throw new UsageException(
          "hosted autograders are too slow for the audit; set \"audit\" to \"none\" in the plan");
    }
    SeedKey.readOrCreate(keyFile);
    Set<String> packages = Lab.packagesOf(plan.labs(testList));
    List<Path> libraries =
        KitJar.classPath().stream().filter(jar -> !jar.endsWith(KitJar.path())).toList();
    AutograderPackager.write(host, libraries, plan.name(), packages, planFile, keyFile, folder);
    Path zip = AutograderPackager.zipOf(folder);
    AutograderPackager.zip(folder, zip);
    System.err.println(
        "warning: a hosted autograder's points are not audited for shared memory; to audit them, download the submissions and grade them here with \"audit\": \"processes\"");
    System.out.println(
        folder + " and " + zip + " contain the key and the reference solution: keep them secret");
    return GraderCommand.EXIT_OK;
  }
}
