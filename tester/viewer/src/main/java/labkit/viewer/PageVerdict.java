package labkit.viewer;

import java.util.ArrayList;
import java.util.List;
import labkit.events.Event;
import labkit.events.OneLine;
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
    List<String> lines =
        summary.lines().stream()
            .limit(MAX_LINES)
            .map(line -> OneLine.of(line.stripTrailing(), MAX_LINE_LENGTH))
            .toList();
    List<PageData.Finding> findings = new ArrayList<>();
    RpcCounts.ifLimitExceeded(timeline)
        .ifPresent(counts -> findings.add(new PageData.Finding(RpcCounts.HEADING, counts.lines())));
    timeline.warnings().forEach(warned -> findings.add(finding(warned)));
    return new PageData.Verdict(
        summary.result(), ResultText.sentence(timeline, summary), lines, findings);
  }

  private static PageData.Finding finding(Event.Warned warned) {
    return new PageData.Finding(
        line(warned.summary()),
        warned.details().stream().limit(MAX_DETAILS).map(PageVerdict::line).toList());
  }

  private static String line(ThreadSentence sentence) {
    return OneLine.of(sentence.text(), MAX_LINE_LENGTH);
  }
}
