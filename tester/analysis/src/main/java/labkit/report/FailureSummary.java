package labkit.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.events.ContractEvent;
import labkit.events.LogLine;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.events.RecordedRun;
import labkit.events.Screen;
import labkit.events.Violation;
import labkit.timeline.EventFormatter;
import labkit.timeline.RpcCounts;
import labkit.timeline.ServerTable;
import labkit.timeline.Timeline;
import labkit.timeline.UnrecognizedMessages;
import labkit.timeline.service.RequestReader;

/** Formats the evidence for a failure: all of it for the files, and the best for the terminal. */
public final class FailureSummary {

  private static final int MAX_EVENTS = 8;
  private static final int MAX_CALLS = 4;
  private static final int MAX_HISTORY_LINES = 9;
  private static final int MIN_SECTION_LINES = 3; // with the heading
  private static final String INDENT = "    ";

  private final Timeline timeline;
  private final Cause cause;

  public FailureSummary(RecordedRun recording) {
    timeline = Timeline.of(recording);
    cause = Cause.of(timeline);
  }

  public List<String> full() {
    return indented(
        Stream.of(
                notes(),
                ServerTable.of(timeline),
                rpcCounts(),
                history(MAX_HISTORY_LINES),
                lastEvents(MAX_EVENTS + 1))
            .flatMap(List::stream)
            .toList());
  }

  /** What bears on the cause. Only notes and RPC counts may exceed {@code rows}. */
  public List<String> brief(int rows) {
    List<String> lines = new ArrayList<>(notes());
    lines.addAll(rpcCounts());
    int room = rows - Screen.rows(indented(lines));
    lines.addAll(
        switch (cause) {
          case Cause.Violated it when it.violation().kind().isAboveRaft() -> {
            List<String> calls = contractCalls(it, room);
            boolean hasProof = timeline.linearizabilityViolation().isPresent();
            yield calls.isEmpty() && !hasProof ? lastEvents(room) : calls;
          }
          case Cause.NotLinearizable _, Cause.Deadlock _ -> List.of(); // the message has the proof
          case Cause.Thrown it when !it.event().isInRaft() -> lastEvents(room);
          default -> raftEvidence(room);
        });
    return indented(lines);
  }

  private List<String> raftEvidence(int rows) {
    List<String> history = history(Math.min(rows, MAX_HISTORY_LINES));
    if (!history.isEmpty()) {
      return history;
    }
    List<String> lines = new ArrayList<>(ServerTable.of(timeline));
    boolean isRaftFine =
        cause instanceof Cause.Unknown
            && !timeline.calls().isEmpty()
            && ServerTable.isSettled(timeline);
    if (isRaftFine || Screen.rows(indented(lines)) > rows) {
      lines.clear();
    }
    lines.addAll(lastEvents(rows - Screen.rows(indented(lines))));
    return lines;
  }

  /** The student's line at the blamed event, the voters, and which diagnoses were switched off. */
  private List<String> notes() {
    List<String> lines = new ArrayList<>();
    if (cause instanceof Cause.Violated violated) {
      violated.event().map(RecordedEvent::position).ifPresent(it -> lines.add("where: " + it));
    }
    Memberships.describe(timeline).ifPresent(lines::add);
    UnrecognizedMessages.note(timeline).ifPresent(it -> lines.add("note: " + it));
    RequestReader.noteIfUnreadable(timeline).ifPresent(it -> lines.add("note: " + it));
    return lines;
  }

  private List<String> history(int rows) {
    Optional<EntryHistory> blamed =
        switch (cause) {
          case Cause.Violated it -> EntryHistory.of(timeline, it.violation());
          case Cause.NotLinearizable it ->
              it.wrongReply().flatMap(reply -> EntryHistory.of(timeline, reply));
          default -> Optional.empty();
        };
    return blamed
        .or(() -> EntryHistory.ofConflict(timeline))
        .map(it -> it.lines(rows))
        .orElse(List.of());
  }

  /** The last calls between the blamed server's layers, up to the blamed event. */
  private List<String> contractCalls(Cause.Violated violated, int rows) {
    Violation violation = violated.violation();
    if (rows < MIN_SECTION_LINES
        || violation.servers().isEmpty()
        || violation.kind().isAboutSharding()) {
      return List.of();
    }
    int server = violation.servers().getFirst();
    EventFormatter formatter = new EventFormatter(timeline);
    long lastNumber = violated.event().map(RecordedEvent::number).orElse(Long.MAX_VALUE);
    List<String> lines =
        timeline.entries().reversed().stream()
            .filter(it -> it.number() <= lastNumber && it.nanos() <= violation.nanos())
            .filter(it -> it.event() instanceof ContractEvent call && call.server() == server)
            .limit(Math.min(rows - 1, MAX_CALLS))
            .map(it -> LogLine.time(it.nanos()) + " " + formatter.describe(it.event()))
            .map(line -> OneLine.of(line, Screen.COLUMNS - INDENT.length()))
            .toList();
    return section("last calls between the layers of S" + server, lines.reversed());
  }

  private List<String> lastEvents(int rows) {
    return rows < MIN_SECTION_LINES
        ? List.of()
        : section("last events", LastEvents.of(timeline, Math.min(rows - 1, MAX_EVENTS)));
  }

  private List<String> rpcCounts() {
    List<String> counts =
        RpcCounts.ifLimitExceeded(timeline).map(RpcCounts::lines).orElse(List.of());
    return section(RpcCounts.HEADING, counts.stream().map("  "::concat).toList());
  }

  private static List<String> section(String heading, List<String> lines) {
    return lines.isEmpty()
        ? lines
        : Stream.concat(Stream.of(heading + ":"), lines.stream()).toList();
  }

  private static List<String> indented(List<String> lines) {
    return lines.stream().map(INDENT::concat).toList();
  }
}
