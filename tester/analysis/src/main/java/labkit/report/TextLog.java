package labkit.report;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiFunction;
import labkit.events.DroppedEvents;
import labkit.events.Event;
import labkit.events.LogLine;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.events.RecordedRun;
import labkit.events.ThreadSentence;
import labkit.timeline.EventFormatter;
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
 * <p>The columns are: seconds from the start, the server or client, a server's term and role after
 * the event, the event, and the thread and line of code that caused it, if known. #881 is an RPC,
 * op17 an operation.
 */
final class TextLog {

  private static final int LANE = 4;
  private static final int TERM = 4;
  private static final int ROLE = 9;

  private static final int HEADER_CHARACTERS = 500;

  private final EventFormatter words;
  private final ServerStates servers;
  private final PartitionEnds partitionEnds;

  TextLog(Timeline timeline, EventFormatter words) {
    this.words = words;
    servers = new ServerStates(timeline);
    partitionEnds = new PartitionEnds(timeline);
  }

  static void write(
      Path file, Timeline timeline, RunSummary summary, EventFormatter.Messages messages)
      throws IOException {
    TextLog log = new TextLog(timeline, EventFormatter.inFull(timeline, messages));
    try (Writer out = Files.newBufferedWriter(file)) {
      header(out, timeline, summary);
      for (RecordedEvent entry : timeline.entries()) {
        boolean isKnown = log.isKnown(entry.event());
        Optional<String> change = log.take(entry, ServerState::changeSince);
        if (!isKnown) {
          String code = entry.code().isEmpty() ? "" : "  [" + entry.code() + "]";
          out.write(log.line(entry, log.what(entry)) + code + "\n");
        }
        if (change.isPresent()) {
          out.write(log.line(entry, change.get()) + "\n");
        }
        if (entry.event() instanceof Event.Warned warned) {
          for (ThreadSentence detail : warned.details()) {
            out.write(remark("  " + OneLine.of(detail.text())) + "\n");
          }
        }
      }
    }
  }

  /** Whether getState() returned what is already known, which happens thousands of times. */
  private boolean isKnown(Event event) {
    return event instanceof Event.Observed(int server, int term, boolean isLeader)
        && servers.of(server).term() == term
        && servers.of(server).isLeader() == isLeader;
  }

  /**
   * Takes the next event, which must happen before its line is asked for.
   *
   * @param change says in words what is new in the state of a server, compared with that before
   * @return what the event has changed at its server
   */
  Optional<String> take(
      RecordedEvent entry, BiFunction<ServerState, ServerState, Optional<String>> change) {
    Optional<Integer> server = entry.event().lane();
    Optional<ServerState> before = server.map(servers::of);
    servers.take(entry);
    return before.flatMap(was -> change.apply(servers.of(server.orElseThrow()), was));
  }

  /** What happened, with what the state of the server tells of it. */
  String what(RecordedEvent entry) {
    return partitionEnds
        .describe(entry)
        .orElseGet(() -> words.of(entry.event(), entry.event().lane().map(servers::of)));
  }

  /** The line of an event with this description. */
  String line(RecordedEvent entry, String what) {
    Optional<ServerState> state = entry.event().lane().map(servers::of);
    return String.join(
        " ",
        LogLine.time(entry.nanos()),
        StringUtils.rightPad(words.lane(entry.event()), LANE),
        StringUtils.rightPad(
            state.map(it -> it.term() < 0 ? "-" : "t" + it.term()).orElse(""), TERM),
        StringUtils.rightPad(state.map(it -> it.role().label()).orElse(""), ROLE),
        what);
  }

  /** Indents a text to the last column, for lines that are not events. */
  static String remark(String text) {
    return " ".repeat(LogLine.TIME + 1 + LANE + 1 + TERM + 1 + ROLE + 1) + text;
  }

  private static void header(Writer out, Timeline timeline, RunSummary summary) throws IOException {
    RecordedRun recording = timeline.recording();
    comment(out, "test " + recording.test() + ", seed " + recording.seed());
    if (!summary.replay().isEmpty()) {
      comment(out, "replay: " + summary.replay());
    }
    comment(out, ResultText.sentence(timeline, summary));
    for (String line : summary.lines()) {
      comment(out, "  " + line.stripTrailing());
    }
    for (String note : DroppedEvents.notes(recording.log())) {
      comment(out, note);
    }
    comment(out, "time     who  term role      event (#: an RPC, op: a client operation)");
  }

  private static void comment(Writer out, String text) throws IOException {
    out.write("# " + OneLine.of(text, HEADER_CHARACTERS) + "\n");
  }
}
