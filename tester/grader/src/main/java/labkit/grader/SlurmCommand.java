package labkit.grader;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import labkit.grader.grades.GraderFiles;
import labkit.grader.grades.Isolation;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.AuditMode;
import labkit.grader.grades.TestList;
import labkit.grader.submissions.KitClasses;
import labkit.grader.submissions.Roster.Batch;
import labkit.runner.UsageException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Writes Slurm scripts to {@code OUT/.slurm}. {@code submit.sh} starts a job array with one element
 * per submission, followed by a job that merges the results. Paths must be the same on every node.
 */
@Command(
    name = "slurm",
    description = {
      "Writes scripts that grade a class on a Slurm cluster.",
      "Prints the command that submits the jobs. Paths must be identical on every node."
    },
    footer = "  build/grade slurm --submissions submissions --out marks --cpus 4",
    exitCodeList = {GraderCommand.HELP_EXIT_OK, GraderCommand.HELP_EXIT_USAGE})
final class SlurmCommand extends GraderCommand.Subcommand {

  static final String FOLDER = ".slurm";

  private static final List<String> SCRIPTS = List.of("submit.sh", "element.sh", "merge.sh");

  @Mixin private RunOptions options = new RunOptions();
  @Mixin private SubmissionsOption submissions = new SubmissionsOption();

  @Option(
      names = "--out",
      paramLabel = "FOLDER",
      defaultValue = DefaultFiles.RESULTS,
      description = {
        "The results folder, on a file system that all nodes share;",
        "default: ${DEFAULT-VALUE} (make: OUT)."
      })
  private Path out = Path.of("");

  @Option(
      names = "--cpus",
      paramLabel = "N",
      defaultValue = "2",
      description = "CPUs per job; default: ${DEFAULT-VALUE}.")
  private int cpus;

  @Option(
      names = "--memory",
      paramLabel = "SIZE",
      defaultValue = "4G",
      description = "Memory per job; default: ${DEFAULT-VALUE}.")
  private String memory = "";

  @Option(
      names = "--minutes",
      paramLabel = "N",
      defaultValue = "240",
      description = "Time limit per job; default: ${DEFAULT-VALUE}.")
  private int minutes;

  @Override
  public Integer call() throws Exception {
    ResultsFolder results = new ResultsFolder(out);
    Batch batch = submissions.assignRows(project(), results);
    results.requireSupportedFormats(/* includingJournals= */ true);
    TestList testList = TestList.read(project());
    Plan plan = options.readOrCreatePlan(testList);
    Isolation isolation = options.isolation(plan);
    SeedKey key = SeedKey.readOrCreate(options.keyFile()); // created once, before the jobs need it
    if (cpus < 1) {
      throw new UsageException("--cpus must be at least 1, not " + cpus);
    }
    if (!memory.matches("[1-9][0-9]*[KMGT]?")) {
      throw new UsageException("--memory must be a size such as 4G, not " + memory);
    }
    Map<String, Object> settings =
        Map.of(
            "KIT", project().root().toAbsolutePath(),
            "SUBMISSIONS", submissions.folder.toAbsolutePath(),
            "PLAN", options.planFile.toAbsolutePath(),
            "KEY", options.keyFile().toAbsolutePath(),
            "ISOLATION", isolation,
            "CPUS", cpus,
            "MEMORY", memory,
            "MINUTES", Math.max(1, minutes));
    new EditGuard(results).checkReportsAnd(batch.rows());
    // Store the plan now, because a job that grades one submission never replaces the stored plan.
    ResultsFolder.Metadata metadata =
        new ResultsFolder.Metadata(KitClasses.open(project()).hash(), key.hash());
    Plan stored =
        EarlierGrading.forAll(results, batch, submissions.folder)
            .resume(plan, options.planFile, metadata, testList);
    ResultCalculator.forStoredRuns(results, testList).flagOutdatedGrades(batch.rows());
    Path script = write(out, batch.rows(), settings);
    if (stored.audit() == AuditMode.NONE) { // the jobs' own warnings go to log files
      System.err.println(
          "warning: points will not be audited for shared memory, because the plan sets \"audit\" to \"none\"");
    }
    System.out.println("sh " + script);
    return GraderCommand.EXIT_OK;
  }

  /** Writes the scripts with their variables, and returns the one that submits the jobs. */
  static Path write(Path out, List<String> ids, Map<String, Object> settings) throws IOException {
    for (String id : ids) {
      if (id.isEmpty() || id.chars().anyMatch(Character::isISOControl)) {
        throw new UsageException("a submission ID must not be empty or contain control characters");
      }
    }
    Path folder = out.toAbsolutePath().resolve(FOLDER);
    GraderFiles files = new GraderFiles(out);
    for (String script : SCRIPTS) {
      try (InputStream from = SlurmCommand.class.getResourceAsStream(script)) {
        files.write(
            folder.resolve(script),
            new String(Objects.requireNonNull(from, script).readAllBytes(), UTF_8));
      }
    }
    files.write(folder.resolve("ids"), asLines(ids));
    SortedMap<String, Object> all = new TreeMap<>(settings);
    all.put("OUT", out.toAbsolutePath());
    List<String> assignments = new ArrayList<>();
    all.forEach((name, value) -> assignments.add(name + "=" + shellQuote(value)));
    files.write(folder.resolve("job.env"), asLines(assignments));
    return folder.resolve("submit.sh");
  }

  private static String asLines(List<String> lines) {
    return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
  }

  private static String shellQuote(Object value) {
    return "'" + value.toString().replace("'", "'\\''") + "'";
  }
}
