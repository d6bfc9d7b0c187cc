package labkit.course;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.engine.Machine;
import labkit.engine.MemoryBudget;
import labkit.grader.Assignment;
import labkit.grader.Assignments;
import labkit.grader.GradingMachine;
import labkit.grader.GradingSettings;
import labkit.grader.SeedKey;
import labkit.grader.compilation.KitClasses;
import labkit.grader.grades.DefaultPlan;
import labkit.grader.grades.Plan;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.PlanReview;
import labkit.grader.grades.TestList;
import labkit.grader.grades.UnreachablePoints;
import labkit.sandbox.Isolation;
import labkit.sandbox.ProcessLimits;
import labkit.sandbox.Sandbox;
import labkit.simulator.rewriting.RewrittenClassCache;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options shared by all commands that run submissions. */
final class RunOptions {

  @Mixin AssignmentOptions assignment = new AssignmentOptions();

  @Option(
      names = {"--jobs", "-j"},
      paramLabel = "N",
      description =
          "The number of parallel runs; default: as many as the CPUs and memory allow (make: J).")
  private @Nullable Integer wantedJobs;

  @Option(
      names = "--isolation",
      paramLabel = "LEVEL",
      description =
          "The sandbox level: ${COMPLETION-CANDIDATES}; default: the plan's level (make: ISOLATION).")
  private @Nullable Isolation isolation;

  /** The plan's isolation level, or a stricter one from the command line. A weaker one throws. */
  Isolation isolation(Plan plan) {
    if (isolation != null && !isolation.isAtLeast(plan.isolation())) {
      throw new UsageException(
          "the plan requires isolation %s, and %s is weaker; to allow it, change \"isolation\" in the plan"
              .formatted(plan.isolation(), isolation));
    }
    return isolation == null ? plan.isolation() : isolation;
  }

  /**
   * The number of parallel runs. Tells the user if the machine's (or container's) CPUs or memory
   * force fewer runs or a smaller heap than requested.
   */
  int chooseParallelRuns(Plan plan, Machine machine) {
    MemoryBudget memory = MemoryBudget.reservingHeaps(machine.memoryMb(), plan.limits().heapMb());
    int heapMb = memory.heapMb();
    int processors = machine.cores();
    int jobs = Objects.requireNonNullElse(wantedJobs, processors);
    int permitted = machine.limits().maxParallelRuns();
    int maxJobs = Math.min(Math.min(memory.maxThreads(), permitted), processors);
    if (heapMb < plan.limits().heapMb()) {
      System.err.println(
          "limiting each run's heap to %d MB instead of %d MB, because this machine has only %d MB of memory"
              .formatted(heapMb, plan.limits().heapMb(), memory.totalMb()));
    }
    if (jobs > maxJobs) {
      String why =
          maxJobs == processors
              ? "this machine has no more CPUs"
              : maxJobs == permitted
                  ? "the limits on processes, open files and sandboxes allow no more"
                  : "each run may need a %d MB heap, and this machine has %d MB of memory"
                      .formatted(heapMb, memory.totalMb());
      System.err.println(
          "limiting parallel runs to %d instead of %d: %s".formatted(maxJobs, jobs, why));
    }
    return Math.min(jobs, maxJobs);
  }

  /**
   * Reads the plan, the key and the kit's classes. Throws, with nothing changed, if the results
   * folder belongs to another assignment, version or key. For a machine that runs no submission.
   */
  GradingSettings readSettings(ProjectLayout project, Assignment chosen, GradingMachine machine)
      throws IOException {
    TestList testList = TestList.read(project);
    Plan plan = readOrCreatePlan(chosen, testList);
    Isolation resolvedIsolation = isolation(plan);
    new AssignmentPlan(chosen, testList).requireSameAssignment(plan);
    SeedKey key = chosen.openKey();
    KitClasses kit =
        machine.openKit(project).supplyingRaft(Assignments.raftBeside(chosen.planFile()));
    return new GradingSettings(
        plan, testList, kit, key, resolvedIsolation, chosen.results(), machine);
  }

  /** Like {@link #readSettings}, but also fails early if the sandbox does not work. */
  GradingSettings createSettings(ProjectLayout project, Assignment chosen, GradingMachine machine)
      throws IOException {
    if (wantedJobs != null && wantedJobs < 1) {
      throw new UsageException("--jobs must be at least 1, not " + wantedJobs);
    }
    GradingSettings settings = readSettings(project, chosen, machine);
    int heapMb = settings.rules().memory().heapMb();
    machine.limits().requireRoomFor(ProcessLimits.forWorker(heapMb));
    // Cache the classes rewritten for simulation now, because sandboxed workers cannot write.
    RewrittenClassCache.ensureCached();
    Sandbox.open(settings.isolation()).close();
    return settings;
  }

  /** A course that has no plan yet gets the default one, for Labs 3 and 4. */
  private static Plan readOrCreatePlan(Assignment chosen, TestList testList) throws IOException {
    Path file = chosen.planFile();
    if (Files.exists(file)) {
      PlanReview.requireCurrentTests(file);
    }
    chosen.results().requireCurrentTests(", or choose a new folder with --out");
    if (Files.notExists(file)) {
      createDefaultPlan(chosen, testList);
    }
    new AssignmentPlan(chosen, testList).adoptEditedCopy();
    Plan plan = PlanReview.read(file, testList, System.err::println);
    if (MakeVariables.invokedByMake()) {
      MakeVariables.assignments().registerSecrets(file);
    }
    testList.requireRunnable(plan);
    UnreachablePoints unreachable = new UnreachablePoints(plan, testList);
    unreachable.requireNoHopelessPart();
    unreachable.warnings().forEach(System.err::println);
    return plan;
  }

  private static void createDefaultPlan(Assignment chosen, TestList testList) throws IOException {
    Path file = chosen.planFile();
    Assignments assignments = MakeVariables.assignments();
    if (chosen.results().hasRows() && Files.exists(chosen.results().planFile())) {
      throw new UsageException(
          "%s is missing, but %s has grades; to go on with them, copy %s to %1$s"
              .formatted(file, chosen.results().path(), chosen.results().planFile()));
    }
    assignments.requireKnown(file);
    if (file.equals(assignments.defaultPlan())) {
      assignments.hideFromGit(file);
      PlanFile.write(file, DefaultPlan.of(testList, List.of("3", "4")));
      System.err.println("created the default plan in " + file);
    }
  }
}
