package labkit.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import labkit.GivenPackages;
import labkit.Lab;
import labkit.LabList;
import labkit.ProjectLayout;
import labkit.runner.Variable;

/** Runs several labs or commands, each in its own process, since a test run ends its JVM. */
record MultiTargetRun(ProjectLayout project, CommandLineArgs args, Variables variables) {

  /** Ctrl-C also reaches the child process, which may need this long to print its result. */
  private static final int GRACE_SECONDS = 5;

  private static final String DEFAULT_SEEDS = "1-20";

  /** Runs the targets until one fails, as make does. Returns that target's exit status, or 0. */
  int run(List<String> targets, List<Lab> labs) throws IOException, InterruptedException {
    // Labs whose package the handout provides precompiled are not the student's work.
    Set<String> providedPackages = GivenPackages.usedBy(project, variables.values()).keySet();
    List<Lab> studentLabs =
        labs.stream()
            .filter(lab -> !lab.isTorture()) // torture tests hunt for rare bugs over many seeds
            .filter(lab -> !providedPackages.contains(lab.testPackage()))
            .filter(this::shouldRun)
            .toList();
    if (targets.contains("all") || targets.contains("test")) {
      LabList.notes(project).forEach(System.err::println);
    }
    for (String target : targets) {
      int status = 0;
      switch (target) {
        case "all" -> {
          for (Lab lab : studentLabs) {
            if (status == 0) {
              status = runChild(lab.name());
            }
          }
        }
        case "test" -> {
          String seeds = variables.get("SOME_SEEDS").orElse(DEFAULT_SEEDS);
          variables
              .ignoredNotes(
                  "on the test target, which runs every test with the seeds in SOME_SEEDS",
                  Variable.SEED,
                  Variable.SEEDS,
                  Variable.RUN)
              .forEach(System.err::println);
          for (Lab lab : studentLabs) {
            // Goes on after a failure. The empty assignments clear the user's variables.
            status =
                worseStatus(
                    status, runChild("SEEDS=" + seeds, "SOME_SEEDS=", "SEED=", "RUN=", lab.name()));
          }
        }
        default -> status = runChild(target);
      }
      if (status != 0) {
        return status;
      }
    }
    return 0;
  }

  /** Compares as unsigned, because a native crash on Windows exits with a negative status. */
  static int worseStatus(int first, int second) {
    return Integer.compareUnsigned(first, second) > 0 ? first : second;
  }

  /** Skips labs that early kits did not have, if the chosen solution or Raft cannot run them. */
  private boolean shouldRun(Lab lab) {
    boolean extendsRaft = lab.isSolvedSeparately() && lab.packages().contains("raft");
    if (extendsRaft && variables.get("RAFT").filter(raft -> !raft.isBlank()).isPresent()) {
      System.err.printf(
          "note: skipping %s because it needs its own Raft, and RAFT is set%n", lab.name());
      return false;
    }
    Path solution = variables.get("SOLUTION").map(Path::of).orElse(lab.defaultSolution());
    boolean isMissing = !Files.isDirectory(solution.resolve(lab.testPackage()));
    if (isMissing && Lab.PACKAGES_ADDED_LATER.contains(lab.testPackage())) {
      System.err.printf(
          "note: skipping %s because %s has no %s package%n",
          lab.name(), solution, lab.testPackage());
      return false;
    }
    return true;
  }

  private int runChild(String... arguments) throws IOException, InterruptedException {
    List<String> childArguments = assignments();
    childArguments.addAll(List.of(arguments)); // these come later, so they take precedence
    childArguments.addAll(args.flags());
    Process process = new ProcessBuilder(JvmCaches.labCommand(childArguments)).inheritIO().start();
    Thread shutdownHook = new Thread(() -> awaitExit(process));
    Runtime.getRuntime().addShutdownHook(shutdownHook);
    int status = process.waitFor();
    Runtime.getRuntime().removeShutdownHook(shutdownHook);
    return status;
  }

  /** The command line's variables, as a mutable list of {@code NAME=value} arguments. */
  private List<String> assignments() {
    return new ArrayList<>(args.variables().entrySet().stream().map(Object::toString).toList());
  }

  private static void awaitExit(Process process) {
    try {
      if (!process.waitFor(GRACE_SECONDS, TimeUnit.SECONDS)) {
        process.destroy();
        process.waitFor(GRACE_SECONDS, TimeUnit.SECONDS);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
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
