package labkit.report;

import java.io.IOException;
import java.io.Writer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import labkit.events.Event;
import labkit.events.FieldChange;
import labkit.events.LogLine;
import labkit.events.MessageDetail;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.events.RecordedRun;
import labkit.events.ThreadSentence;
import labkit.timeline.EventFormatter;
import labkit.timeline.FieldHistory;
import labkit.timeline.RunSummary;
import labkit.timeline.ServerState;
import labkit.timeline.ServerStates;
import labkit.timeline.Timeline;
import org.apache.commons.lang3.StringUtils;

/**
 * Writes the events as text, one line each, so that they can be searched with grep:
 *
 * <pre>
 *    1.305213s S2   t7   leader    appendEntries t7 [12..14] commit 11 -> S0 #881  [to-0 at RpcSender.java:31]
 *    1.306120s S0   t7   follower  appendEntries t7 [12..14] commit 11 &lt;- S2 #881
 *    1.306320s S0   t7   follower  ok t7 -> S2 #881
 * </pre>
 *
 * <p>The columns are: seconds from the start, the lane (server or client), a server's term and role
 * after the event, the event, and the thread and line of code that caused it, if known. #881 is an
 * RPC's number, op17 a client operation's number, and t7 means term 7.
 */
public final class TextLog {

  private static final int LANE_WIDTH = 4;
  private static final int TERM_WIDTH = 4;
  private static final int ROLE_WIDTH = 9;
  private static final int MAX_HEADER_LENGTH = 500;

  private final EventFormatter formatter;
  private final ServerStates states;

  TextLog(EventFormatter formatter) {
    this.formatter = formatter;
    states = formatter.timeline().states();
  }

  public static void write(
      Writer out, Timeline timeline, RunSummary summary, MessageDetail detailLevel)
      throws IOException {
    TextLog log = new TextLog(new EventFormatter(timeline, detailLevel.maxLength()));
    writeHeader(out, timeline, summary);
    FieldHistory fields = FieldHistory.of(timeline.recording().log());
    Deque<FieldChange> changes = new ArrayDeque<>(fields.numberedChanges());
    for (RecordedEvent entry : timeline.entries()) {
      while (!changes.isEmpty() && changes.getFirst().afterEvent() < entry.number()) {
        out.write(log.line(fields, changes.removeFirst(), timeline.indexOf(entry) - 1));
      }
      if (!log.isRedundant(entry)) {
        String position =
            entry.describePosition().isEmpty() ? "" : "  [" + entry.describePosition() + "]";
        out.write(log.line(entry, log.formatter.describe(entry)) + position + "\n");
      }
      Optional<String> change = log.states.describeChange(entry, ServerState::describeChangeSince);
      if (change.isPresent()) {
        out.write(log.line(entry, change.get()) + "\n");
      }
      if (entry.event() instanceof Event.Warned warned) {
        for (ThreadSentence detail : warned.details()) {
          out.write(indentToEventColumn("  " + OneLine.of(detail.text())) + "\n");
        }
      }
    }
    for (FieldChange change : changes) {
      out.write(log.line(fields, change, timeline.entries().size() - 1));
    }
  }

  /** Whether this is a getState() result with nothing new. A run has thousands of these. */
  private boolean isRedundant(RecordedEvent entry) {
    return entry.event() instanceof Event.StateObserved(int _, int term, boolean isLeader)
        && states
            .before(entry)
            .filter(it -> it.term() == term && it.isLeader() == isLeader)
            .isPresent();
  }

  /** Prefixes a description with the event's time, lane, term and role. */
  String line(RecordedEvent entry, String description) {
    return line(entry.nanos(), formatter.laneName(entry.event()), states.after(entry), description);
  }

  private String line(FieldHistory fields, FieldChange change, int afterEventIndex) {
    String description = fields.describe(change) + "  [" + change.origin() + "]\n";
    Optional<ServerState> state =
        change.owner().server().map(it -> states.after(it, afterEventIndex));
    return line(change.nanos(), change.owner().toString(), state, description);
  }

  private static String line(
      long nanos, String lane, Optional<ServerState> state, String description) {
    return String.join(
        " ",
        LogLine.time(nanos),
        StringUtils.rightPad(lane, LANE_WIDTH),
        StringUtils.rightPad(
            state.map(it -> it.term() < 0 ? "-" : "t" + it.term()).orElse(""), TERM_WIDTH),
        StringUtils.rightPad(state.map(it -> it.role().label()).orElse(""), ROLE_WIDTH),
        description);
  }

  /** Indents a text to the last column, for lines that are not events. */
  static String indentToEventColumn(String text) {
    return " ".repeat(LogLine.TIME_WIDTH + 1 + LANE_WIDTH + 1 + TERM_WIDTH + 1 + ROLE_WIDTH + 1)
        + text;
  }

  private static void writeHeader(Writer out, Timeline timeline, RunSummary summary)
      throws IOException {
    RecordedRun recording = timeline.recording();
    writeComment(out, "test " + recording.test() + ", seed " + recording.seed());
    if (!summary.replayCommand().isEmpty()) {
      writeComment(out, "replay: " + summary.replayCommand());
    }
    writeComment(out, ResultText.sentence(timeline, summary));
    for (String line : summary.report().withoutCode().text()) {
      writeComment(out, "  " + line.stripTrailing());
    }
    for (String note : recording.log().describeGaps()) {
      writeComment(out, note);
    }
    for (String note : FieldHistory.of(recording.log()).notes()) {
      writeComment(out, note);
    }
    writeComment(out, "time     who  term role      event (#: an RPC, op: a client operation)");
  }

  private static void writeComment(Writer out, String text) throws IOException {
    out.write("# " + OneLine.of(text, MAX_HEADER_LENGTH) + "\n");
  }
}
