package labkit.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import labkit.GivenPackages;
import labkit.KitJar;
import labkit.Lab;
import labkit.LabList;
import labkit.ProjectLayout;
import labkit.TestName;
import labkit.files.WithheldTests;
import labkit.runner.CommandResult;
import labkit.runner.Main;
import labkit.runner.Variable;
import labkit.solution.KitFiles;
import org.apache.commons.lang3.ArrayUtils;
import org.apache.commons.lang3.function.Failable;

/** Runs several labs or commands, each in its own process, since a test run ends its JVM. */
record MultiTargetRun(ProjectLayout project, CommandLineArgs args, Variables variables) {

  /** Ctrl-C also reaches the child process, which may need this long to print its result. */
  private static final Duration GRACE = Duration.ofSeconds(5);

  private static final String DEFAULT_SEEDS = "1-20";

  /** Runs the targets until one fails, as make does. Returns that target's exit status, or 0. */
  int run(List<String> targets, List<Lab> labs) throws IOException, InterruptedException {
    for (String target : targets) {
      int status =
          switch (target) {
            case "all" -> runAll(studentLabs(labs), /* stopsAtFailure= */ true, List.of());
            case "test" -> simulateAll(labs);
            default -> runChild(target, List.of(), Map.of());
          };
      if (status != 0) {
        return status;
      }
    }
    return 0;
  }

  private int simulateAll(List<Lab> labs) throws IOException, InterruptedException {
    String seeds = variables.get("SOME_SEEDS").orElse(DEFAULT_SEEDS);
    variables
        .ignoredNotes(
            "on the test target, which runs every test with the seeds in SOME_SEEDS",
            Variable.SEED,
            Variable.SEEDS,
            Variable.RUN)
        .forEach(System.err::println);
    // The empty assignments clear the user's variables.
    List<String> overrides = List.of("SEEDS=" + seeds, "SOME_SEEDS=", "SEED=", "RUN=");
    List<Lab> chosen = studentLabs(labs);
    int status = runAll(chosen, /* stopsAtFailure= */ false, overrides);
    if (!args.flags().isEmpty()) { // they are meant for the tests above
      return status;
    }
    HandoutGrader grader = HandoutGrader.load();
    boolean isGraded = false;
    List<String> unexplored = new ArrayList<>();
    for (Lab lab : labs) {
      List<String> graded = grader.gradedTests(lab);
      isGraded |= !graded.isEmpty();
      // After a failure, harsher tests would mostly find the same bug again.
      if (lab.isTorture() && !graded.isEmpty() && status == 0) {
        List<String> arguments = new ArrayList<>(overrides);
        arguments.add(
            "RUN=-run '^(%s)$'".formatted(String.join("|", graded).replaceAll("@[^|]*", "")));
        status = runChild(lab.name(), arguments, Map.of());
      }
      if (Lab.explorable(chosen).contains(lab)
          && (!gradesThisCode()
              || graded.stream().noneMatch(it -> TestName.of(it).isExploration()))) {
        unexplored.add(lab.name());
      }
    }
    List<String> cleared = List.of("SEEDS=", "SOME_SEEDS=", "SEED=", "RUN=", "FAULTS=", "ONLY=");
    if (status == 0 && !hasLab(labs, LabCommand.EXPLORE)) {
      status = explore(unexplored, cleared);
    }
    // Even after a failure, because its table says which parts pass.
    return isGraded && gradesThisCode() && !hasLab(labs, GradeCommand.NAME)
        ? worseStatus(status, runChild(GradeCommand.NAME, cleared, Map.of()))
        : status;
  }

  /** The grader knows nothing of another Raft or of extra libraries. */
  private boolean gradesThisCode() {
    return variables.get("RAFT").isEmpty() && variables.get("LIBS").isEmpty();
  }

  private static boolean hasLab(List<Lab> labs, String name) {
    return labs.stream().anyMatch(lab -> lab.name().equals(name));
  }

  /** Explores each lab, even after one has failed. */
  int explore(List<String> labs, List<String> overrides) throws IOException, InterruptedException {
    List<String> arguments =
        Stream.concat(overrides.stream(), Stream.of(LabCommand.EXPLORE)).toList();
    int status = 0;
    for (String lab : labs) {
      status = worseStatus(status, runChild(lab, arguments, Map.of()));
    }
    return status;
  }

  /** Runs the student's labs. The flags must select a test in at least one of them. */
  private int runAll(List<Lab> labs, boolean stopsAtFailure, List<String> overrides)
      throws IOException, InterruptedException {
    LabList.notes(project).forEach(System.err::println);
    List<Integer> statuses = new ArrayList<>();
    for (Lab lab : labs) {
      int status = runChild(lab.name(), overrides, Map.of(Main.MAY_SKIP_VARIABLE, "1"));
      if (status == Main.EXIT_SKIPPED) {
        noteSkipped(lab, "none of its tests is selected");
      } else if (status != 0 && stopsAtFailure) {
        return status;
      } else {
        statuses.add(status);
      }
    }
    if (statuses.isEmpty()) {
      System.err.println(
          "FAIL: no tests to run in any lab; use the flag '-list .' to see their names"
              + WithheldTests.hint(KitJar.HOME));
      return 1;
    }
    return statuses.stream().reduce(0, MultiTargetRun::worseStatus);
  }

  List<Lab> studentLabs(List<Lab> labs) {
    // Labs whose package the handout provides precompiled are not the student's work.
    Set<String> providedPackages = GivenPackages.usedBy(project, variables.values()).keySet();
    return labs.stream()
        .filter(lab -> !lab.isTorture()) // torture tests hunt for rare bugs over many seeds
        .filter(lab -> !providedPackages.contains(lab.testPackage()))
        .filter(this::shouldRun)
        .toList();
  }

  static int worseStatus(int first, int second) {
    return severity(first) > severity(second) ? first : second;
  }

  /**
   * An undecided run ranks between a pass and a failure. Other statuses are unsigned, because a
   * native crash on Windows exits with a negative one.
   */
  private static double severity(int status) {
    return status == CommandResult.UNDECIDED.exitStatus() ? 0.5 : Integer.toUnsignedLong(status);
  }

  /** Skips an optional lab if the chosen solution or Raft cannot run them. */
  private boolean shouldRun(Lab lab) {
    boolean extendsRaft = lab.isSolvedSeparately() && lab.packages().contains("raft");
    if (extendsRaft && variables.get("RAFT").filter(raft -> !raft.isBlank()).isPresent()) {
      noteSkipped(lab, "it needs its own Raft, and RAFT is set");
      return false;
    }
    Path solution =
        variables
            .get("SOLUTION")
            .filter(folder -> !folder.equals(ProjectLayout.DEFAULT_SOLUTION))
            .map(Path::of)
            .orElse(lab.defaultSolution());
    if (Lab.OPTIONAL_PACKAGES.contains(lab.testPackage()) && !hasCodeFor(lab, solution)) {
      noteSkipped(lab, solution + " has no code for it");
      return false;
    }
    return true;
  }

  /**
   * The package's folder is not enough, since it may hold only copies of the kit's contracts, or
   * unrelated code of the same name. A handout has no skeletons by which to tell the latter.
   */
  private boolean hasCodeFor(Lab lab, Path solution) {
    Path skeleton = project.skeletons().resolve(lab.testPackage());
    return Stream.of(ArrayUtils.nullToEmpty(solution.resolve(lab.testPackage()).toFile().list()))
        .filter(name -> name.matches("\\w+\\.java"))
        .filter(name -> !KitFiles.isContract(Path.of(lab.testPackage(), name)))
        .anyMatch(name -> !Files.exists(skeleton) || Files.exists(skeleton.resolve(name)));
  }

  private static void noteSkipped(Lab lab, String reason) {
    System.err.println("note: skipping " + lab.name() + " because " + reason);
  }

  private int runChild(String target, List<String> overrides, Map<String, String> environment)
      throws IOException, InterruptedException {
    List<String> childArguments = assignments();
    childArguments.addAll(overrides); // these come later, so they take precedence
    childArguments.add("AOT="); // Ctrl-C could not stop the recorder of a child that has ended
    childArguments.add(target);
    childArguments.addAll(args.flags());
    ProcessBuilder builder = new ProcessBuilder(JvmCaches.labCommand(childArguments));
    builder.environment().putAll(environment);
    Process process = builder.inheritIO().start();
    Thread shutdownHook = new Thread(Failable.asRunnable(() -> awaitExit(process)));
    Runtime.getRuntime().addShutdownHook(shutdownHook);
    int status = process.waitFor();
    Runtime.getRuntime().removeShutdownHook(shutdownHook);
    return status;
  }

  /** The command line's variables, as a mutable list of {@code NAME=value} arguments. */
  private List<String> assignments() {
    return new ArrayList<>(args.variables().entrySet().stream().map(Object::toString).toList());
  }

  private static void awaitExit(Process process) throws InterruptedException {
    if (!process.waitFor(GRACE)) {
      process.destroy();
      process.waitFor(GRACE);
    }
  }

  /** Delegates a target that this program does not know to the kit's Makefile. */
  int runMake(String target) throws IOException, InterruptedException {
    List<String> command = assignments();
    command.addAll(0, List.of("make", "--no-print-directory"));
    command.add(target);
    return new ProcessBuilder(command).inheritIO().start().waitFor();
  }
}
