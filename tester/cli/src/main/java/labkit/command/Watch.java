package labkit.command;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import labkit.runner.Flags;
import labkit.runner.WatchRound;
import labkit.runner.WatchScreen;
import labkit.solution.InputFiles;
import labkit.solution.SolutionBuild;
import labkit.solution.SolutionRejectedException;
import org.jspecify.annotations.Nullable;

/**
 * {@code ./lab rsm1 -watch}: after each save, compiles the solution and simulates the lab's tests,
 * starting with those that failed last time. The screen shows the first failure.
 */
final class Watch extends WatchLoop {

  private static final String DEFAULT_SEEDS = "1-3";

  private final LabRun labRun;
  private final String seeds;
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
    super(new WatchScreen(labRun.lab().name(), notes));
    this.labRun = labRun;
    seeds = labRun.variables().get("SEEDS").orElse(DEFAULT_SEEDS);
  }

  @Override
  protected InputFiles inputs() {
    return labRun.inputs();
  }

  @Override
  protected Optional<Round> begin() throws IOException {
    try {
      PreparedRound next = prepared == null ? prepare(labRun.newBuild()) : prepared;
      prepared = next;
      String errors = compileAndCollectErrors(next.build, screen::showNotes);
      if (errors.isEmpty()) {
        return Optional.of(new Round(next.round::run, next.round::stop));
      }
      screen.showCompileErrors(errors);
    } catch (SolutionRejectedException e) {
      show(e);
    }
    return Optional.empty();
  }

  @Override
  protected void afterRound() throws IOException {
    PreparedRound last = Objects.requireNonNull(prepared);
    failedSeedByTest = last.round.failedSeeds();
    try {
      prepared = prepare(last.build);
    } catch (SolutionRejectedException e) {
      show(e);
    }
  }

  @Override
  protected void show(Exception problem) {
    screen.showCompileErrors(describe(problem));
    Optional.ofNullable(prepared).ifPresent(it -> it.round.stop());
    prepared = null;
  }

  private PreparedRound prepare(SolutionBuild previousBuild)
      throws IOException, SolutionRejectedException {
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
}
