package labkit.runner.execution;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import labkit.events.RecordedRun;
import labkit.report.FailureSummary;
import labkit.report.RunFiles;
import labkit.report.RunPage;
import labkit.simulator.Simulation;
import labkit.timeline.EventFormatter.Messages;
import labkit.timeline.RunSummary;
import labkit.timeline.ScriptCommand;
import labkit.timeline.SimilarRun;
import org.jspecify.annotations.Nullable;

/**
 * What helps to understand a test that has run: the state of its servers, the last events, and a
 * visualization of the run. A problem here is reported in a line and changes no result.
 *
 * @param file the file of the page; null: one for each test
 * @param messages how much the log shows of messages that are not the paper's
 */
public record FailureArtifacts(Drawn drawn, @Nullable String file, Messages messages) {

  public enum Drawn {
    ALL,
    FAILED,
    NONE,
    /** Only the data of each run, for a page that is open. */
    DATA
  }

  public static final FailureArtifacts USUAL =
      new FailureArtifacts(Drawn.FAILED, null, Messages.SHORT);

  public static final FailureArtifacts NONE =
      new FailureArtifacts(Drawn.NONE, null, Messages.SHORT);

  /** Whether they are made of runs that pass, too. */
  public boolean areOfAll() {
    return drawn == Drawn.ALL || drawn == Drawn.DATA;
  }

  /** The table of the servers and the last events that matter, to be printed below a failure. */
  public List<String> summary(int printedLines) {
    try {
      return recording().map(run -> FailureSummary.of(run, printedLines)).orElse(List.of());
    } catch (RuntimeException e) {
      return List.of("    cannot show the servers' state: " + e);
    }
  }

  /** The recording of the latest test, if that has servers. */
  private static Optional<RecordedRun> recording() {
    return RecordedRun.latest().filter(latest -> latest.log().hasServers());
  }

  /** Writes the page and the log, if they are wanted, and says where they are. */
  public List<String> write(RunSummary summary, Optional<SimilarRun> similarRun) {
    boolean hasFailed =
        summary.result() == RunSummary.Result.FAILED
            || summary.result() == RunSummary.Result.INTERRUPTED;
    boolean isWanted = areOfAll() || (drawn == Drawn.FAILED && hasFailed);
    Optional<RecordedRun> recording = recording();
    // A simulated thread cannot do all of this.
    if (!isWanted || recording.isEmpty() || Simulation.isRunning()) {
      return List.of();
    }
    try {
      if (drawn == Drawn.DATA) {
        RunPage.writeData(recording.get(), summary, Path.of(Objects.requireNonNull(file)));
        return List.of();
      }
      RunFiles.Place place =
          new RunFiles.Place(RunFiles.FOLDER, Optional.ofNullable(file).map(Path::of));
      RunFiles.Files files = RunFiles.write(recording.get(), summary, place, messages, similarRun);
      List<String> lines = new ArrayList<>();
      lines.add("info: wrote history visualization to " + files.page());
      lines.add(
          "info: wrote the log to %s and a Perfetto trace to %s"
              .formatted(files.log(), files.trace()));
      ScriptCommand scripts = summary.scripts();
      if (scripts != null && files.script().isPresent()) {
        lines.add(
            "info: saved this scenario as a script; run it with: "
                + scripts.run(files.script().get()));
      }
      return lines;
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      return List.of("info: could not write the history visualization: " + e);
    }
  }
}
