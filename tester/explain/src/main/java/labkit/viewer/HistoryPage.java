package labkit.viewer;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.RecordedRun;
import labkit.events.Report;
import labkit.events.Report.Role;
import labkit.events.TraceLevel;
import labkit.report.ResultText;
import labkit.timeline.RunSummary;
import labkit.timeline.Timeline;

/** The HTML page for a saved history that is not linearizable. It has clients but no servers. */
public final class HistoryPage {

  /** Keeps a history's times, which may be anything, within the range of nanoseconds. */
  private static final double MAX_SECONDS = 4e9;

  private final AtomicLong nowNanos = new AtomicLong();
  private final EventLog log = new EventLog(nowNanos::get, TraceLevel.EVENTS_ONLY);

  /** Adds a call or a return. Their order counts, so a time is never less than the one before. */
  public void add(double seconds, Event event) {
    nowNanos.accumulateAndGet(Math.round(Math.min(seconds, MAX_SECONDS) * 1e9), Math::max);
    log.add(event);
  }

  /** {@code name} is the history's, and becomes the page's title. */
  public void write(Path file, String name, Event.NotLinearizable verdict) throws IOException {
    log.add(verdict);
    RunSummary summary =
        new RunSummary(
            RunSummary.Result.FAILED,
            ResultText.describeNotLinearizable(verdict),
            Report.of(Role.MESSAGE, 0, verdict.explanation()),
            /* replayCommand= */ "",
            /* isSimulated= */ false);
    Timeline timeline = Timeline.of(new RecordedRun(name, /* seed= */ 0, log));
    PageWriter.write(file, PageBuilder.build(timeline, summary));
  }
}
