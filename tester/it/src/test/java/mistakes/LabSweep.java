package mistakes;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import labkit.Lab;
import labkit.runner.workers.Jit;
import labkit.runner.workers.ReplayLine;
import labkit.runner.workers.TaskResult;
import labkit.runner.workers.WorkerCommand;
import labkit.runner.workers.WorkerSetup.Races;
import labkit.runner.workers.WorkerSetup.Search;

/**
 * The tests of some labs on a solution that should pass all of them, each simulated with several
 * seeds.
 *
 * @param runs how many tests and seeds were run
 * @param cpu what they cost, without the start of processes
 */
public record LabSweep(EditedSolution solution, int runs, List<Failed> failed, Duration cpu) {

  private static final Path COPIES = Path.of("target", "correct");

  /** So many seeds of a lab take minutes. */
  private static final int MANY_SEEDS = 20;

  public LabSweep {
    failed = List.copyOf(failed);
  }

  /**
   * A test that has failed.
   *
   * @param lines what a sweep shows of it
   * @param replay the command that runs it again
   */
  public record Failed(String test, int seed, List<String> lines, String replay) {

    public Failed {
      lines = List.copyOf(lines);
    }
  }

  /**
   * Compiles a solution and runs the tests, whatever fails.
   *
   * @param targets of make, such as raft1
   * @param tests those with these names
   * @param lastSeed each test runs with the seeds from 1 to this one
   */
  public static LabSweep of(
      EditedSolution solution, List<String> targets, Predicate<String> tests, int lastSeed) {
    Path copy = COPIES.resolve(solution.title());
    List<String> command =
        TestProcess.command(Optional.of(solution.compileIn(copy)), Races.IGNORED);
    int runs = 0;
    List<Failed> failed = new ArrayList<>();
    Duration cpu = Duration.ZERO;
    for (String target : targets) {
      Lab lab = LabRun.lab(target);
      try (TestProcess process =
          new TestProcess(
              lastSeed >= MANY_SEEDS ? WorkerCommand.with(Jit.LIGHT, command) : command,
              lab.testClass(),
              TestProcess.simulation(Races.IGNORED, "", Search.NONE))) {
        for (String test : process.tests().stream().filter(tests).toList()) {
          for (int seed = 1; seed <= lastSeed; seed++) {
            runs++;
            TaskResult result = process.run(test, seed);
            if (result.isFailure()) {
              String replay = replay(copy, lab, test, seed);
              failed.add(new Failed(test, seed, result.theFailure().headlines(), replay));
            }
          }
        }
        cpu = cpu.plus(process.cpu());
      }
    }
    return new LabSweep(solution, runs, failed, cpu);
  }

  private static String replay(Path copy, Lab lab, String test, int seed) {
    return new ReplayLine(
            lab.name(),
            lab.testClass(),
            List.of("SOLUTION=" + EditedSolution.sourcesIn(copy), "SIM=1"),
            "-run '^" + test + "$'")
        .with(seed, "");
  }
}
