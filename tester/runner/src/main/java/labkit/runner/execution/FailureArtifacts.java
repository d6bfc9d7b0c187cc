package labkit.runner.execution;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import labkit.events.RecordedRun;
import labkit.report.FailureSummary;
import labkit.simulator.Simulation;
import labkit.timeline.EventFormatter.MessageDetail;
import labkit.timeline.RunSummary;
import labkit.timeline.SimilarRun;
import labkit.viewer.PlaygroundPage;
import labkit.viewer.RunFiles;
import org.jspecify.annotations.Nullable;

/**
 * Produces the debugging aids for a finished test: the servers' state, the last events and the
 * timeline, an HTML visualization of the run. An error here is reported in one line and never
 * changes the verdict.
 *
 * @param timelineFile where to write the timeline; null for a default file per test
 * @param rpcDetail how fully the text log shows RPCs that are not in the Raft paper
 */
public record FailureArtifacts(
    TimelinePolicy timelinePolicy, @Nullable String timelineFile, MessageDetail rpcDetail) {

  public enum TimelinePolicy {
    ALL,
    FAILED,
    NONE,
    /** Failed runs, without the log and the script, which people may edit. */
    FAILED_PAGE_ONLY,
    /** Every run, but only as JSON for the playground. */
    PLAYGROUND_JSON
  }

  public static final FailureArtifacts DEFAULT =
      new FailureArtifacts(TimelinePolicy.FAILED, null, MessageDetail.SHORT);

  public static final FailureArtifacts NO_FILES =
      new FailureArtifacts(TimelinePolicy.NONE, null, MessageDetail.SHORT);

  public static FailureArtifacts pageOnly(Path file) {
    return new FailureArtifacts(
        TimelinePolicy.FAILED_PAGE_ONLY, file.toAbsolutePath().toString(), MessageDetail.SHORT);
  }

  public boolean includesPassingRuns() {
    return timelinePolicy == TimelinePolicy.ALL || timelinePolicy == TimelinePolicy.PLAYGROUND_JSON;
  }

  /** The notes on the evidence, to print below a failure. The rest is for the log. */
  public List<String> serverStateLines(RunEvidence run) {
    return evidence(
        () -> recording(run).map(it -> new FailureSummary(it).brief()).orElse(List.of()));
  }

  private static List<String> evidence(Supplier<List<String>> lines) {
    try {
      return lines.get();
    } catch (RuntimeException e) {
      return List.of("    cannot show the servers' state: " + e);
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
  public List<String> write(RunEvidence run, RunSummary summary, Optional<SimilarRun> similarRun) {
    boolean hasFailed =
        summary.result() == RunSummary.Result.FAILED
            || summary.result() == RunSummary.Result.INTERRUPTED;
    boolean isWanted =
        includesPassingRuns() || (timelinePolicy != TimelinePolicy.NONE && hasFailed);
    Optional<RecordedRun> recording = recording(run);
    // Simulated threads can't do this kind of I/O.
    if (!isWanted || recording.isEmpty() || Simulation.isRunning()) {
      return List.of();
    }
    try {
      if (timelinePolicy == TimelinePolicy.PLAYGROUND_JSON) {
        PlaygroundPage.writeData(
            recording.get(), summary, Path.of(Objects.requireNonNull(timelineFile)));
        return List.of();
      }
      Optional<Path> file = Optional.ofNullable(timelineFile).map(Path::of);
      RunFiles.Destination destination = new RunFiles.Destination(RunFiles.FOLDER, file);
      RunFiles files = new RunFiles(recording.get());
      RunSummary full =
          hasFailed
              ? summary.plusLines(evidence(() -> new FailureSummary(files.timeline()).full()))
              : summary;
      if (timelinePolicy == TimelinePolicy.FAILED_PAGE_ONLY) {
        files.writePage(full, file.orElseThrow());
        return List.of();
      }
      Path page = files.write(full, destination, rpcDetail, similarRun).page();
      return List.of("info: wrote history visualization to " + page);
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      return List.of("info: could not write the history visualization: " + e);
    }
  }
}
