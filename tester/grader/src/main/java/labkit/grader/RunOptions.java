package labkit.grader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.grader.marks.DefaultPlan;
import labkit.grader.marks.Isolation;
import labkit.grader.marks.Plan;
import labkit.grader.marks.PlanFile;
import labkit.grader.marks.TestList;
import labkit.grader.submissions.KitClasses;
import labkit.grader.submissions.MachineException;
import labkit.grader.submissions.Sandbox;
import labkit.runner.UsageException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of all commands that run submissions. */
final class RunOptions {

  @Option(
      names = "--plan",
      paramLabel = "FILE",
      defaultValue = DefaultFiles.PLAN,
      description = {
        "The grading plan; default: " + DefaultFiles.PLAN + ",",
        "which is created if it does not exist (make: PLAN)."
      })
  Path planFile = Path.of("");

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description = {
        "The secret key for the hidden seeds, created if it does not exist;",
        "default: the plan's file name plus .key (make: KEY)."
      })
  private @Nullable Path keyFile;

  @Option(
      names = {"--jobs", "-j"},
      paramLabel = "N",
      description =
          "The number of parallel runs; default: as many as the CPUs and memory allow (make: J).")
  private int jobs = Runtime.getRuntime().availableProcessors();

  @Option(
      names = "--isolation",
      paramLabel = "LEVEL",
      description =
          "The sandbox level: ${COMPLETION-CANDIDATES}; default: the plan's level (make: ISOLATION).")
  private @Nullable Isolation isolation;

  Path keyFile() {
    return keyFile == null ? planFile.resolveSibling(planFile.getFileName() + ".key") : keyFile;
  }

  /** The isolation level from the command line, else the plan's; must be at least the plan's. */
  Isolation level(Plan plan) {
    if (isolation != null && !isolation.isAtLeast(plan.isolation())) {
      throw new UsageException(
          "the plan requires isolation %s, and %s is weaker; to allow it, change \"isolation\" in the plan"
              .formatted(plan.isolation(), isolation));
    }
    return isolation == null ? plan.isolation() : isolation;
  }

  /**
   * The number of runs to make at once. Prints a line if the memory or the processors allow fewer
   * than asked, and if they allow only a smaller heap. Both are those of the container.
   */
  int jobs(Plan plan) {
    MemoryShare memory = MemoryShare.of(plan.limits());
    int heapMb = memory.fitting().heapMb();
    int processors = Runtime.getRuntime().availableProcessors();
    int most = Math.min(memory.mostRuns(), processors);
    if (heapMb < plan.limits().heapMb()) {
      System.err.println(
          "limiting each run's heap to %d MB instead of %d MB, because this machine has only %d MB of memory"
              .formatted(heapMb, plan.limits().heapMb(), memory.totalMb()));
    }
    if (jobs > most) {
      String why =
          most == processors
              ? "this machine has no more CPUs"
              : "each run may need a %d MB heap, and this machine has %d MB of memory"
                  .formatted(heapMb, memory.totalMb());
      System.err.println(
          "limiting parallel runs to %d instead of %d: %s".formatted(most, jobs, why));
    }
    return Math.min(jobs, most);
  }

  /** Reads the plan. Writes the default plan first if the user has named none and it is missing. */
  Plan plan(TestList testList) throws IOException {
    if (Files.notExists(planFile) && planFile.equals(GradeVariables.path(DefaultFiles.PLAN))) {
      DefaultFiles.hideFromGit(planFile);
      PlanFile.write(planFile, DefaultPlan.of(testList, List.of("3", "4")));
      System.err.println("created the default plan in " + planFile);
    }
    return PlanFile.read(planFile, testList);
  }

  /** The settings of a grading. Fails early if the isolation does not work. */
  GradingSettings settings(Path out) throws IOException, MachineException {
    if (jobs < 1) {
      throw new UsageException("--jobs must be at least 1, not " + jobs);
    }
    TestList testList = TestList.read();
    Plan plan = plan(testList);
    Isolation level = level(plan);
    SeedKey key = SeedKey.of(keyFile());
    KitClasses kit = KitClasses.open();
    Sandbox.of(level).close();
    return new GradingSettings(plan, testList, kit, key, level, new OutFolder(out));
  }

  /** The same settings with another plan. */
  GradingSettings with(Plan plan, GradingSettings settings) {
    return new GradingSettings(
        plan, settings.testList(), settings.kit(), settings.key(), level(plan), settings.out());
  }
}
