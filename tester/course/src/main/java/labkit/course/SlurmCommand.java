package labkit.course;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import labkit.Resources;
import labkit.UsageException;
import labkit.command.ShellWord;
import labkit.course.intake.Roster.Batch;
import labkit.grader.GradingSettings;
import labkit.grader.ResultsFolder;
import labkit.grader.grades.GraderFiles;
import labkit.grader.grades.Isolation;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.AuditMode;
import org.jspecify.annotations.Nullable;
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
      defaultValue = "8G",
      description = "Memory per job, ideally 4G per CPU; default: ${DEFAULT-VALUE}.")
  private String memory = "";

  @Option(
      names = "--minutes",
      paramLabel = "N",
      defaultValue = "240",
      description = "Time limit per job; default: ${DEFAULT-VALUE}.")
  private int minutes;

  /** Which submissions {@code submit.sh} is about to queue. */
  enum Selection {
    ALL,
    MISSING
  }

  /** For submit.sh, because the submissions or the plan may have changed since it was written. */
  @Option(
      names = "--queue",
      description = "Lists the IDs to grade instead of writing scripts.",
      hidden = true)
  private @Nullable Selection queued;

  @Override
  public Integer call() throws Exception {
    if (cpus < 1) {
      throw new UsageException("--cpus must be at least 1, not " + cpus);
    }
    if (!memory.matches("[1-9][0-9]*[GT]|[1-9][0-9]{2,}M")) {
      throw new UsageException(
          "--memory must have a unit and be at least 100M, as in 8G, not " + memory);
    }
    ResultsFolder results = new ResultsFolder(out);
    options.requireCurrentTests(results);
    Batch batch = submissions.assignRows(project(), results);
    results.requireSupportedFormats(/* includingJournals= */ true);
    // This creates the key and stores the plan, because a job for one submission does neither.
    GradingSettings requested = options.readSettings(project(), out, machine());
    new EditGuard(results).checkReportsAnd(batch.rows());
    Plan plan =
        EarlierGrading.forAll(results, batch, submissions.folder)
            .resume(requested, options.planFile);
    GradingSettings settings = options.withPlan(plan, requested);
    Path script = queued == null ? write(out, variables(settings.isolation())) : null;
    List<String> unfinished =
        new PendingGrades(settings).record(submissions.read(batch, batch.rows(), settings));
    results.writeManifest();
    new ClassOutputs(results)
        .writeReports(settings.testList()); // the job that merges the results may be lost too
    if (script == null) {
      String ids = asLines(queued == Selection.ALL ? batch.rows() : unfinished);
      new GraderFiles(out).write(out.resolve(FOLDER).resolve("queued"), ids);
      return GraderCommand.EXIT_OK;
    }
    if (plan.audit() == AuditMode.NONE) { // the jobs' own warnings go to log files
      System.err.println(
          "warning: points will not be audited for shared memory, because the plan sets \"audit\" to \"none\"");
    }
    System.out.println("sh " + ShellWord.quote(script.toString()));
    return GraderCommand.EXIT_OK;
  }

  private Map<String, Object> variables(Isolation isolation) {
    return Map.of(
        "KIT", project().root().toAbsolutePath(),
        "SUBMISSIONS", submissions.folder.toAbsolutePath(),
        "PLAN", options.planFile.toAbsolutePath(),
        "KEY", options.keyFile().toAbsolutePath(),
        "ISOLATION", isolation,
        "CPUS", cpus,
        "MEMORY", memory,
        "MINUTES", Math.max(1, minutes));
  }

  /** Writes the scripts with their variables, and returns the one that submits the jobs. */
  static Path write(Path out, Map<String, Object> settings) throws IOException {
    Path folder = out.toAbsolutePath().resolve(FOLDER);
    GraderFiles files = new GraderFiles(out);
    for (String script : SCRIPTS) {
      files.write(folder.resolve(script), Resources.text(SlurmCommand.class, script));
    }
    SortedMap<String, Object> all = new TreeMap<>(settings);
    all.put("OUT", out.toAbsolutePath());
    List<String> assignments = new ArrayList<>();
    all.forEach(
        (name, value) -> assignments.add(name + "=" + ShellWord.quoteForPosix(value.toString())));
    files.write(folder.resolve("job.env"), asLines(assignments));
    return folder.resolve("submit.sh");
  }

  private static String asLines(List<String> lines) {
    return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
  }
}
