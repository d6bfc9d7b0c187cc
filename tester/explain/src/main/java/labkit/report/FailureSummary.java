package labkit.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.events.Event;
import labkit.events.LogLine;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.events.RecordedRun;
import labkit.events.Report;
import labkit.events.Report.Role;
import labkit.events.Violation;
import labkit.events.ViolationKind;
import labkit.index.Call;
import labkit.timeline.EventFormatter;
import labkit.timeline.RpcCounts;
import labkit.timeline.ServerState;
import labkit.timeline.ServerTable;
import labkit.timeline.Timeline;
import labkit.timeline.UnrecognizedMessages;
import labkit.timeline.service.RequestReader;

/** Formats the evidence for a failure: all of it for the files, and the notes for the terminal. */
public final class FailureSummary {

  private static final int MAX_EVENTS = 8;
  private static final int MAX_CALLS = 4;

  private final Timeline timeline;
  private final Optional<Cause> cause;

  public FailureSummary(RecordedRun recording) {
    this(Timeline.of(recording));
  }

  public FailureSummary(Timeline timeline) {
    this.timeline = timeline;
    cause = Cause.of(timeline);
  }

  public Report full() {
    return indented(
        Stream.of(
                notes(),
                ServerTable.of(timeline),
                rpcCounts(),
                history(),
                cause.map(this::callsBetweenLayers).orElse(List.of()),
                lastEvents())
            .flatMap(List::stream)
            .toList());
  }

  /** What a student must not miss: notes, and the RPC counts if there were too many. */
  public Report brief() {
    return indented(Stream.concat(notes().stream(), rpcCounts().stream()).toList());
  }

  /** What the report had to infer, the voters, and which diagnoses were switched off. */
  private List<String> notes() {
    List<String> lines = new ArrayList<>();
    cause.flatMap(Cause::asViolation).flatMap(this::inferredIndexNote).ifPresent(lines::add);
    if (cause.isEmpty()
        && timeline.calls().stream().anyMatch(it -> it.called.target().isPresent())) {
      // Unlike a clerk's, the test's retries add up.
      ContractCalls.abandonedSubmitNote(timeline).ifPresent(lines::add);
    }
    blamedPut().flatMap(ChangedRetry::describe).ifPresent(it -> lines.add("note: " + it));
    Memberships.describe(timeline).ifPresent(lines::add);
    timeline
        .diagnosis()
        .describeUnknownSenders()
        .or(() -> UnrecognizedMessages.note(timeline))
        .ifPresent(it -> lines.add("note: " + it));
    RequestReader.noteIfUnreadable(timeline).ifPresent(it -> lines.add("note: " + it));
    return lines;
  }

  /** The Put that a clerk called unexecuted although it took effect, if that is the cause. */
  private Optional<Call> blamedPut() {
    return timeline
        .topViolation()
        .filter(it -> it.kind() == ViolationKind.EXECUTED_PUT_RETURNED_ERROR)
        .flatMap(it -> timeline.entry(it.eventNumber()))
        .flatMap(timeline::callAnsweredBy);
  }

  private Optional<String> inferredIndexNote(Violation violation) {
    String note = "note: the snapshot index %d is inferred; Raft may have been given another one";
    return violation.servers().stream()
        .filter(timeline.servers()::contains)
        .map(server -> timeline.states().at(server, violation.nanos()))
        .filter(it -> !it.isSnapshotObserved())
        .map(ServerState::snapshotIndex)
        .filter(it -> it > 0 && violation.subjects().indexes().contains(it))
        .findFirst()
        .map(note::formatted);
  }

  private List<String> history() {
    return cause
        .flatMap(Cause::violation)
        .flatMap(it -> EntryHistory.of(timeline, it))
        .or(() -> EntryHistory.ofFailure(timeline))
        .map(EntryHistory::lines)
        .orElse(List.of());
  }

  /** The blamed submit() call, or else the last calls between the blamed server's layers. */
  private List<String> callsBetweenLayers(Cause known) {
    Optional<ViolationKind> kind = known.asViolation().map(Violation::kind);
    boolean isInService =
        kind.map(it -> it.isAboveRaft() && !it.isAboutSharding())
            .orElse(
                known.event().map(RecordedEvent::event).orElse(null) instanceof Event.Threw threw
                    && !threw.isInRaft());
    if (!isInService || known.servers().isEmpty()) {
      return List.of();
    }
    int server = known.servers().getFirst();
    RecordedEvent last =
        known.event().orElseGet(() -> timeline.entryAt(known.violation().orElseThrow().nanos()));
    List<RecordedEvent> calls = ContractCalls.upTo(last, server, timeline);
    List<RecordedEvent> submit =
        kind.map(it ->
                ContractCalls.ofBlamedSubmit(it, calls, timeline.index.serverAt(server, last)))
            .orElse(List.of());
    return submit.isEmpty()
        ? callSection("last calls between the layers of S" + server, calls)
        : callSection("one submit() call on S" + server, submit);
  }

  private List<String> callSection(String heading, List<RecordedEvent> calls) {
    EventFormatter formatter = new EventFormatter(timeline);
    List<String> lines =
        calls.reversed().stream()
            .limit(MAX_CALLS)
            .map(it -> LogLine.time(it.nanos()) + " " + formatter.describe(it.event()))
            .map(line -> OneLine.of(line, Screen.COLUMNS - Report.INDENT))
            .toList();
    return section(heading, lines.reversed());
  }

  private List<String> lastEvents() {
    return ResultText.certainViolation(timeline)
        .map(it ->
            section("last events up to the violation", LastEvents.upTo(it, timeline, MAX_EVENTS)))
        .orElseGet(() -> section("last events", LastEvents.of(timeline, MAX_EVENTS)));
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

  private static Report indented(List<String> lines) {
    return Report.of(Role.NOTE, Report.INDENT, lines);
  }
}
