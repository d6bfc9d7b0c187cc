package labkit.verdict;

import java.nio.file.Path;
import labkit.events.MessageDetail;
import org.jspecify.annotations.Nullable;

/**
 * Which runs get a timeline (an HTML visualization) and a text log, and where.
 *
 * @param timelineFile where to write the timeline; null for a default file per test
 * @param rpcDetail how fully the text log shows RPCs that are not in the Raft paper
 */
public record WantedFiles(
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

  public static final WantedFiles DEFAULT =
      new WantedFiles(TimelinePolicy.FAILED, null, MessageDetail.SHORT);

  public static final WantedFiles NO_FILES =
      new WantedFiles(TimelinePolicy.NONE, null, MessageDetail.SHORT);

  public static WantedFiles pageOnly(Path file) {
    return new WantedFiles(
        TimelinePolicy.FAILED_PAGE_ONLY, file.toAbsolutePath().toString(), MessageDetail.SHORT);
  }

  public static WantedFiles evenIfPassed(Path file) {
    return new WantedFiles(TimelinePolicy.ALL, file.toString(), MessageDetail.SHORT);
  }

  public boolean includesPassingRuns() {
    return timelinePolicy == TimelinePolicy.ALL || timelinePolicy == TimelinePolicy.PLAYGROUND_JSON;
  }
}
