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
import labkit.course.ClassImport.Imported;
import labkit.course.ClassImport.Request;
import labkit.course.results.Grades;
import labkit.grader.Assignment;
import labkit.grader.GradingSettings;
import labkit.grader.ResultsFolder;
import labkit.grader.grades.GraderFiles;
import labkit.grader.grades.Plan.AuditMode;
import labkit.grader.submissions.Submission;
import labkit.sandbox.Isolation;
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
      "Prints the command that submits the jobs. All nodes must see the same files at the same paths."
    },
    footer = "  build/grade slurm --plan lab4 --submissions submissions --cpus 4",
    exitCodeList = {GraderCommand.HELP_EXIT_OK, GraderCommand.HELP_EXIT_USAGE})
final class SlurmCommand extends GraderCommand.Subcommand {

  static final String FOLDER = ".slurm";

  private static final List<String> SCRIPTS = List.of("submit.sh", "element.sh", "merge.sh");

  @Mixin private ClassImport batch = new ClassImport();

  @Option(
      names = "--cpus",
      paramLabel = "N",
      description = "CPUs per job; default: ${DEFAULT-VALUE}.")
  private int cpus = 2;

  @Option(
      names = "--memory",
      paramLabel = "SIZE",
      description = "Memory per job, ideally 4G per CPU; default: ${DEFAULT-VALUE}.")
  private String memory = "8G";

  @Option(
      names = "--minutes",
      paramLabel = "N",
      description = "Time limit per job; default: ${DEFAULT-VALUE}.")
  private int minutes = 240;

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
    Assignment assignment = batch.findAssignment();
    ResultsFolder results = assignment.results();
    SharedLocks.require(results.path());
    for (String script : SCRIPTS) {
      new GraderFiles(results.path())
          .requireUnedited(results.path().resolve(FOLDER).resolve(script));
    }
    GradingSettings requested = batch.options.readSettings(project(), assignment, machine());
    Imported imported =
        batch.run(
            assignment,
            requested,
            new Request(List.of(), /* replacesEarlier= */ false, /* writesReports= */ true));
    GradingSettings settings = imported.settings();
    Path script =
        queued == null ? write(results.path(), variables(assignment, settings.isolation())) : null;
    // The job that merges the results may be lost too.
    results
        .locks()
        .run(() ->
            new ClassOutputs(results)
                .writeReports(Grades.latest(settings).current(), settings.testList()));
    if (script == null) {
      String ids =
          asLines(
              queued == Selection.ALL
                  ? imported.submissions().stream().map(Submission::id).toList()
                  : imported.unfinished());
      new GraderFiles(results.path()).write(results.path().resolve(FOLDER).resolve("queued"), ids);
      return GraderCommand.EXIT_OK;
    }
    if (settings.plan().audit() == AuditMode.NONE) { // the jobs' own warnings go to log files
      System.err.println(
          "warning: points will not be audited for shared memory, because the plan sets \"audit\" to \"none\"");
    }
    System.out.println("sh " + ShellWord.quote(script.toString()));
    return GraderCommand.EXIT_OK;
  }

  private Map<String, Object> variables(Assignment assignment, Isolation isolation) {
    return Map.of(
        "KIT",
        project().root().toAbsolutePath(),
        "SUBMISSIONS",
        batch.source == null ? "" : batch.source.toAbsolutePath(),
        "PLAN",
        assignment.planFile().toAbsolutePath(),
        "KEY",
        assignment.keyFile().toAbsolutePath(),
        "ISOLATION",
        isolation,
        "CPUS",
        cpus,
        "MEMORY",
        memory,
        "MINUTES",
        Math.max(1, minutes));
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
