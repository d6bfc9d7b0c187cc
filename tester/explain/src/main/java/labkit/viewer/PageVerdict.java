package labkit.viewer;

import java.util.ArrayList;
import java.util.List;
import labkit.events.Event;
import labkit.events.OneLine;
import labkit.events.Report;
import labkit.events.Report.Line;
import labkit.events.ThreadSentence;
import labkit.report.ResultText;
import labkit.timeline.RpcCounts;
import labkit.timeline.RunSummary;
import labkit.timeline.Timeline;

/** Builds the result and the full report that the page's header shows. */
final class PageVerdict {

  private static final int MAX_LINE_LENGTH = 500;
  private static final int MAX_LINES = 300;
  private static final int MAX_DETAILS = 50;

  private PageVerdict() {}

  static PageData.Verdict of(Timeline timeline, RunSummary summary) {
    List<Line> lines = linesOf(summary.report().withoutCode());
    List<String> found = new ArrayList<>();
    RpcCounts.ifLimitExceeded(timeline)
        .ifPresent(counts -> {
          found.add(RpcCounts.HEADING);
          counts.lines().forEach(it -> found.add("    " + it));
        });
    for (Event.Warned warned : timeline.warnings()) {
      found.add(line(warned.summary()));
      warned.details().stream().limit(MAX_DETAILS).forEach(it -> found.add("    " + line(it)));
    }
    int failedLine = timeline.recording().log().details().failedScriptLine();
    return new PageData.Verdict(
        summary.result(), ResultText.sentence(timeline, summary), lines, found, failedLine);
  }

  static List<Line> linesOf(Report report) {
    return report
        .limit(MAX_LINES)
        .map(it -> it.withText(OneLine.of(it.text().stripTrailing(), MAX_LINE_LENGTH)))
        .lines();
  }

  private static String line(ThreadSentence sentence) {
    return OneLine.of(sentence.text(), MAX_LINE_LENGTH);
  }
}
