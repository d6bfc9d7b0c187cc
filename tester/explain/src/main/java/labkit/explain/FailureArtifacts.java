package labkit.explain;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import labkit.events.RecordedRun;
import labkit.events.Report;
import labkit.events.Report.Role;
import labkit.execution.RunEvidence;
import labkit.report.FailureSummary;
import labkit.simulator.Simulation;
import labkit.timeline.RunSummary;
import labkit.timeline.SimilarRun;
import labkit.timeline.Timeline;
import labkit.verdict.WantedFiles;
import labkit.verdict.WantedFiles.TimelinePolicy;
import labkit.viewer.RunFiles;

/**
 * Produces the debugging aids for a finished test: the servers' state, the last events and the
 * timeline. An error here is reported in one line.
 */
public final class FailureArtifacts {

  private FailureArtifacts() {}

  /** The notes on the evidence, to print below a failure. The rest is for the log. */
  public static Report serverNotes(RunEvidence run) {
    return evidence(
        () -> recording(run).map(it -> new FailureSummary(it).brief()).orElse(Report.EMPTY));
  }

  private static Report evidence(Supplier<Report> report) {
    try {
      return report.get();
    } catch (RuntimeException e) {
      return Report.of(Role.NOTE, Report.INDENT, "cannot show the servers' state: " + e);
    }
  }

  /** The run's recording, if the test had servers. */
  private static Optional<RecordedRun> recording(RunEvidence run) {
    return run.recording().filter(it -> it.log().hasServers());
  }

  /**
   * Writes the timeline and the log if they are wanted, and returns a line that says where.
   *
   * @param similarRun a nearly identical run that passes, for the timeline to compare against
   */
  public static List<String> write(
      WantedFiles wanted, RunEvidence run, RunSummary summary, Optional<SimilarRun> similarRun) {
    boolean hasFailed =
        summary.result() == RunSummary.Result.FAILED
            || summary.result() == RunSummary.Result.INTERRUPTED;
    boolean isWanted =
        wanted.includesPassingRuns()
            || (wanted.timelinePolicy() != TimelinePolicy.NONE && hasFailed);
    Optional<RecordedRun> recording = recording(run);
    // Simulated threads can't do this kind of I/O.
    if (!isWanted || recording.isEmpty() || Simulation.isRunning()) {
      return List.of();
    }
    try {
      Optional<Path> file = Optional.ofNullable(wanted.timelineFile()).map(Path::of);
      Timeline timeline = Timeline.of(recording.get());
      if (wanted.timelinePolicy() == TimelinePolicy.PLAYGROUND_JSON) {
        new RunFiles(timeline, summary).writePlaygroundData(file.orElseThrow());
        return List.of();
      }
      Report details =
          hasFailed ? evidence(() -> new FailureSummary(timeline).full()) : Report.EMPTY;
      RunFiles files = new RunFiles(timeline, summary.plus(details));
      if (wanted.timelinePolicy() == TimelinePolicy.FAILED_PAGE_ONLY) {
        files.writePage(file.orElseThrow());
        return List.of();
      }
      Path page = files.write(RunFiles.FOLDER, file, wanted.rpcDetail(), similarRun);
      return List.of("info: wrote history visualization to " + page);
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      return List.of("info: could not write the history visualization: " + e);
    }
  }
}
