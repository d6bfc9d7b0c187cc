package labkit.command;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import labkit.UsageException;
import labkit.runner.Flags;
import labkit.runner.WatchRound;
import labkit.runner.WatchScreen;
import labkit.solution.SolutionBuild;
import labkit.solution.SolutionRejectedException;
import labkit.workers.Worker;
import org.jspecify.annotations.Nullable;

/**
 * {@code ./lab rsm1 -watch}: after each save, compiles the solution and simulates the lab's tests,
 * starting with those that failed last time. The screen shows the first failure.
 */
final class Watch {

  private static final String DEFAULT_SEEDS = "1-3";

  private final LabRun labRun;
  private final String seeds;
  private final WatchScreen screen;
  private Map<String, Long> failedSeedByTest = Map.of();
  private @Nullable PreparedRound prepared;

  /**
   * A round (compile, then test) whose worker JVM boots while the student is still editing.
   *
   * @param build compiles into a folder that is already on that worker's class path
   */
  private record PreparedRound(SolutionBuild build, WatchRound round) {}

  /** {@code notes} have been printed, and should stay on the screen. */
  Watch(LabRun labRun, List<String> notes) {
    this.labRun = labRun;
    seeds = labRun.variables().get("SEEDS").orElse(DEFAULT_SEEDS);
    screen = new WatchScreen(labRun.lab().name(), notes);
  }

  /** Runs until the user ends the process. */
  void run() throws InterruptedException {
    try {
      while (true) {
        WatchedFiles files = WatchedFiles.start(labRun.inputs());
        try {
          runRound(files);
        } catch (SolutionRejectedException | IOException | UncheckedIOException e) {
          screen.showCompileErrors(describe(e));
          prepared = null;
        }
        files.awaitChange();
      }
    } catch (Worker.NotStartedException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
  }

  private void runRound(WatchedFiles files)
      throws IOException,
          InterruptedException,
          SolutionRejectedException,
          Worker.NotStartedException {
    screen.beginRound();
    if (prepared == null) {
      prepared = prepare(labRun.newBuild());
    }
    String errors = compileAndCollectErrors(prepared.build, screen::showNotes);
    if (!errors.isEmpty()) {
      screen.showCompileErrors(errors);
      return;
    }
    Thread thread = Thread.ofPlatform().name("watch-round").start(prepared.round::run);
    files.awaitChangeOrThreadEnd(thread);
    if (thread.isAlive()) {
      prepared.round.stop();
      thread.join();
      screen.showRestart();
    }
    failedSeedByTest = prepared.round.failedSeeds();
    prepared = prepare(prepared.build);
  }

  private PreparedRound prepare(SolutionBuild previousBuild)
      throws IOException, SolutionRejectedException, Worker.NotStartedException {
    SolutionBuild build = previousBuild.inNewFolder();
    Flags flags = labRun.simulatedFlags(build);
    return new PreparedRound(build, new WatchRound(flags, seeds, failedSeedByTest, screen));
  }

  /** Returns the error messages instead of printing them. On success, returns an empty string. */
  static String compileAndCollectErrors(SolutionBuild build, Consumer<String> notes) {
    PrintStream err = System.err;
    ByteArrayOutputStream diagnostics = new ByteArrayOutputStream();
    System.setErr(new PrintStream(diagnostics, true, StandardCharsets.UTF_8));
    try {
      // Picks up the current sources, but keeps the output folder that the worker already uses.
      build.inSameFolder().compile();
    } catch (SolutionRejectedException | IOException | UncheckedIOException e) {
      return diagnostics + describe(e);
    } finally {
      System.setErr(err);
    }
    notes.accept(diagnostics.toString(StandardCharsets.UTF_8));
    return "";
  }

  /**
   * Says why a build failed. A file error must not end the watch, because editors and Git remove a
   * file for a moment when they replace it.
   */
  static String describe(Exception problem) {
    return switch (problem) {
      case IOException _ -> "Cannot read or write a file: " + problem;
      case UncheckedIOException _ -> "Cannot read or write a file: " + problem.getCause();
      default -> String.valueOf(problem.getMessage());
    };
  }
}
