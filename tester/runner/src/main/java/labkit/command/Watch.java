package labkit.command;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import labkit.runner.UsageException;
import labkit.runner.WatchRound;
import labkit.runner.WatchScreen;
import labkit.runner.workers.Worker;
import labkit.solution.SolutionBuild;
import labkit.solution.SolutionRejectedException;
import org.jspecify.annotations.Nullable;

/**
 * {@code ./lab rsm1 -watch}: after each save, compiles the solution and simulates the lab's tests,
 * first those that have failed before. The screen shows the first failure.
 */
final class Watch {

  private static final String FEW_SEEDS = "1-3";

  private final LabRun run;
  private final String seeds;
  private final WatchedFiles files;
  private final WatchScreen screen;
  private Map<String, Long> failed = Map.of();
  private @Nullable Prepared next;

  /**
   * A round whose process starts while the student still thinks.
   *
   * @param build its classes come to the folder that is on the class path of that process
   */
  private record Prepared(SolutionBuild build, WatchRound round) {}

  Watch(LabRun run) {
    this.run = run;
    seeds = run.variables().get("SEEDS").orElse(FEW_SEEDS);
    files = new WatchedFiles(run.variables());
    screen = new WatchScreen(run.lab().name());
  }

  /** Runs until the user ends the process. */
  void run() throws IOException, InterruptedException {
    try {
      while (true) {
        files.remember();
        try {
          round();
        } catch (SolutionRejectedException e) { // for example a file whose name is not allowed
          screen.doesNotCompile(String.valueOf(e.getMessage()));
          next = null;
        }
        files.awaitChange();
      }
    } catch (Worker.NotStartedException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
  }

  private void round()
      throws IOException,
          InterruptedException,
          SolutionRejectedException,
          Worker.NotStartedException {
    screen.begin();
    if (next == null) {
      next = prepare(run.build());
    }
    String problems = compile(next.build);
    if (!problems.isEmpty()) {
      screen.doesNotCompile(problems);
      return;
    }
    Thread thread = Thread.ofPlatform().name("watch-round").start(next.round::run);
    files.awaitChangeOrEnd(thread);
    if (thread.isAlive()) {
      next.round.stop();
      thread.join();
      screen.interrupted();
    }
    failed = next.round.failed();
    next = prepare(next.build);
  }

  private Prepared prepare(SolutionBuild last)
      throws IOException, SolutionRejectedException, Worker.NotStartedException {
    SolutionBuild build = last.inNewFolder();
    return new Prepared(build, new WatchRound(run.simulatedFlags(build), seeds, failed, screen));
  }

  /** Compiles, and returns what the compiler says about mistakes. */
  static String compile(SolutionBuild folder) throws IOException {
    PrintStream err = System.err;
    ByteArrayOutputStream said = new ByteArrayOutputStream();
    System.setErr(new PrintStream(said, true, StandardCharsets.UTF_8));
    try {
      folder.inSameFolder().compile();
      return "";
    } catch (SolutionRejectedException e) {
      return said + String.valueOf(e.getMessage());
    } finally {
      System.setErr(err);
    }
  }
}
