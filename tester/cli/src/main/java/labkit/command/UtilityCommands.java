package labkit.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import labkit.GivenPackages;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.TextFile;
import labkit.files.FileTree;
import labkit.runner.CheckHistoryCommand;
import labkit.solution.SolutionCompiler;
import labkit.solution.SolutionRejectedException;

/** The targets that run no lab's tests, such as {@code help} and {@code clean}. */
record UtilityCommands(
    ProjectLayout project, List<Lab> labs, CommandLineArgs args, Variables variables) {

  private static final int EXIT_REJECTED = 1;

  /** Leaves any other target to the Makefile. Returns the exit status. */
  int run(String target) throws IOException, InterruptedException, SolutionRejectedException {
    return switch (target) {
      case "help" -> {
        printHelp();
        yield 0;
      }
      case "check-submission" -> checkSubmission() ? 0 : EXIT_REJECTED;
      case "check" -> CheckHistoryCommand.run(variables.get("HISTORY").orElse(""));
      case TimelineServer.NAME -> TimelineServer.run(project);
      case "clean" -> CleanCommand.run(project, System.err);
      case "record-caches" -> {
        new JvmCaches(project).recordAll();
        yield 0;
      }
      // The workload that record-caches runs in a child JVM.
      case "train" -> new JvmCaches(project).runTrainingWorkload();
      default -> new MultiTargetRun(project, args, variables).runMake(target);
    };
  }

  /** Prints build/usage, with a row for each lab in place of the row for {@code LAB}. */
  private void printHelp() throws IOException {
    // The tests of a precompiled package still run, but they are not the student's work.
    Set<String> given = GivenPackages.usedBy(project, variables.values()).keySet();
    for (String line : TextFile.read(project.buildFile("usage")).lines().toList()) {
      if (line.startsWith("  LAB ")) {
        labs.stream()
            .filter(lab -> !isAlias(lab) && !given.contains(lab.testPackage()))
            .map(lab -> "  %-18s%s".formatted(lab.name(), lab.description()))
            .forEach(System.out::println);
      } else {
        System.out.println(line);
      }
    }
  }

  /** Whether an earlier line of {@code build/labs} runs the same tests on the same packages. */
  private boolean isAlias(Lab lab) {
    return labs.subList(0, labs.indexOf(lab)).stream()
        .anyMatch(earlier ->
            earlier.testClass().equals(lab.testClass())
                && earlier.packages().equals(lab.packages()));
  }

  private boolean checkSubmission() throws IOException, SolutionRejectedException {
    Path folder = Files.createTempDirectory(project.target().toAbsolutePath(), "check-");
    try {
      return SolutionCompiler.checkSubmission(project, variables.values(), folder);
    } finally {
      FileTree.delete(folder);
    }
  }
}
