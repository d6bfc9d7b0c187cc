package labkit.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import labkit.GivenPackages;
import labkit.Lab;
import labkit.solution.KitFiles;

/** Runs several targets, each in a process of its own, because a run ends its process. */
final class SeveralCommands {

  /** How long a run may need to print its result after Ctrl-C, which it gets, too. */
  private static final int GRACE_SECONDS = 5;

  private static final String SOME_SEEDS = "1-20";
  private static final String SOLUTION = "src/main/java";

  private final TypedWords typed;
  private final Variables variables;
  private int worst;

  SeveralCommands(TypedWords typed, Variables variables) {
    this.typed = typed;
    this.variables = variables;
  }

  /** Runs each until one fails, as make does. Returns the highest exit status. */
  int run(List<String> targets, List<Lab> labs) throws IOException, InterruptedException {
    Set<String> given = GivenPackages.usedBy(Path.of(""), variables.values()).keySet();
    List<Lab> course =
        labs.stream()
            .filter(lab -> !lab.isTorture())
            .filter(lab -> !given.contains(lab.testPackage()))
            .filter(this::isInSolution)
            .toList();
    for (String target : targets) {
      switch (target) {
        case "all" -> {
          for (Lab lab : course) {
            if (worst == 0) {
              run(lab.name());
            }
          }
        }
        case "test" -> {
          String seeds = variables.get("SOME_SEEDS").orElse(SOME_SEEDS);
          for (Lab lab : course) {
            run("SEEDS=" + seeds, "SEED=", "RUN=", lab.name());
          }
        }
        default -> run(target);
      }
      if (worst != 0) {
        break;
      }
    }
    return worst;
  }

  /** A solution that is older than Lab 2 need not have it. */
  private boolean isInSolution(Lab lab) {
    Path solution = Path.of(variables.get("SOLUTION").orElse(SOLUTION));
    boolean isMissing = !Files.isDirectory(solution.resolve(lab.testPackage()));
    if (isMissing && KitFiles.isLaterLabPackage(lab.testPackage())) {
      System.err.printf(
          "note: skipping %s because %s has no %s package%n",
          lab.name(), solution, lab.testPackage());
      return false;
    }
    return true;
  }

  private void run(String... words) throws IOException, InterruptedException {
    List<String> all =
        new ArrayList<>(
            typed.variables().entrySet().stream().map(each -> each.toString()).toList());
    all.addAll(List.of(words)); // of two values, the last counts
    all.addAll(typed.flags());
    Process process = new ProcessBuilder(JvmCaches.labCommand(all)).inheritIO().start();
    Thread ending = new Thread(() -> waitForEnd(process));
    Runtime.getRuntime().addShutdownHook(ending);
    worst = Math.max(worst, process.waitFor());
    Runtime.getRuntime().removeShutdownHook(ending);
  }

  private static void waitForEnd(Process process) {
    try {
      if (!process.waitFor(GRACE_SECONDS, TimeUnit.SECONDS)) {
        process.destroy();
        process.waitFor(GRACE_SECONDS, TimeUnit.SECONDS);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Runs a target of the kit's Makefile, which has more than this program. */
  int runMake(String target) throws IOException, InterruptedException {
    List<String> command =
        Stream.of(
                Stream.of("make", "--no-print-directory"),
                typed.variables().entrySet().stream().map(each -> each.toString()),
                Stream.of(target))
            .flatMap(words -> words)
            .toList();
    return new ProcessBuilder(command).inheritIO().start().waitFor();
  }
}
