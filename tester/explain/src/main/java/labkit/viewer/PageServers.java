package labkit.viewer;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import labkit.events.Event;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.timeline.CommandConflict;
import labkit.timeline.EventFormatter;
import labkit.timeline.ServerRole;
import labkit.timeline.ServerState;
import labkit.timeline.Timeline;
import labkit.viewer.PageData.Mark;
import labkit.viewer.PageData.MarkKind;
import labkit.viewer.PageData.Phase;

/** Builds each server's lane (its row in the timeline) and marks (the icons for its events). */
final class PageServers {

  private final Timeline timeline;
  private final EventFormatter formatter;
  private final Optional<CommandConflict> conflict; // two commands applied at the same index

  private final List<PageData.Server> lanes;
  private final List<Mark> marks = new ArrayList<>();

  PageServers(Timeline timeline) {
    this.timeline = timeline;
    formatter = new EventFormatter(timeline);
    conflict = CommandConflict.of(timeline);
    lanes = timeline.servers().stream().map(it -> new PageData.Server(it, phasesOf(it))).toList();
    timeline.entries().forEach(this::addMarks);
  }

  List<PageData.Server> lanes() {
    return lanes;
  }

  List<Mark> marks() {
    return marks;
  }

  private ServerState stateAfter(RecordedEvent entry) {
    return timeline.states().after(entry).orElseThrow();
  }

  private List<Phase> phasesOf(int server) {
    List<Phase> phases = new ArrayList<>(List.of(new Phase(0, initialRole(server), 0, false)));
    timeline
        .states()
        .historyOf(server)
        .tailMap(0)
        .forEach((event, state) -> {
          long atMicros = timeline.entries().get(event).micros();
          Phase last = phases.getLast();
          Phase now =
              new Phase(atMicros, state.role(), Math.max(0, state.term()), state.isCutOff());
          if (!now.equals(new Phase(atMicros, last.role(), last.term(), last.isCutOff()))) {
            if (last.atMicros() == atMicros && phases.size() > 1) {
              phases.removeLast(); // a phase of zero length would be invisible
            }
            phases.add(now);
          }
        });
    return phases;
  }

  /** If the event log has evicted a server's start, its lane does not begin as down. */
  private ServerRole initialRole(int server) {
    return timeline
        .events(Event.class)
        .filter(it -> it.laneServer().equals(Optional.of(server)))
        .findFirst()
        .filter(first -> !(first instanceof Event.Started))
        .map(_ -> timeline.states().hasLog(server) ? ServerRole.FOLLOWER : ServerRole.RUNNING)
        .orElse(ServerRole.DOWN);
  }

  private void addMarks(RecordedEvent entry) {
    if (timeline.states().hasNewRoleOrTerm(entry)) {
      ServerState state = stateAfter(entry);
      if (state.isCandidate() || state.isLeader()) {
        int server = entry.event().laneServer().orElseThrow();
        marks.add(new Mark(entry.micros(), server, MarkKind.ELECTION, state.roleAndTerm()));
      }
    }
    switch (entry.event()) {
      case Event.Started(int server) -> {
        Optional<RecordedEvent> restore = timeline.index.serverAt(server, entry).restore();
        addMark(
            entry, server, MarkKind.START, restore.map(this::describeRestore).orElse("started"));
      }
      case Event.Crashed(int server) ->
          addMark(entry, server, MarkKind.CRASH, formatter.describe(entry));
      case Event.Exited(int server) -> addMark(entry, server, MarkKind.ANNOTATION);
      case Event.Saved saved -> {
        MarkKind kind = saved.hasNewSnapshot() ? MarkKind.SNAPSHOT : MarkKind.SAVE;
        addMark(entry, saved.server(), kind, describeSave(saved, stateAfter(entry)));
      }
      case Event.Applied it when conflict.isPresent() && conflict.get().involves(entry) -> {
        String text = formatter.describe(it) + roleSuffix(it.server(), entry);
        addMark(entry, it.server(), MarkKind.ERROR, text);
      }
      case Event.Applied it -> addMark(entry, it.server(), MarkKind.APPLY);
      case Event.Conflict(int index, int first, int second)
          when conflict.isPresent() && conflict.get().secondApply().isEmpty() -> {
        String before = first == second ? "its earlier one" : "S" + first + "'s";
        String text = "applied a command at index " + index + " that differs from " + before;
        addMark(entry, second, MarkKind.ERROR, text + roleSuffix(second, entry));
      }
      case Event.SnapshotApplied it -> addMark(entry, it.server(), MarkKind.SNAPSHOT);
      case Event.PeriodicTaskFailed it -> addMark(entry, it.server(), MarkKind.ERROR);
      case Event.Threw it -> addMark(entry, it.server(), MarkKind.ERROR);
      case Event.Logged it -> addMark(entry, it.server(), MarkKind.LOG);
      case Event.Annotated(int server, String text) ->
          addMark(entry, server, MarkKind.ANNOTATION, OneLine.of(text));
      default -> {}
    }
  }

  private void addMark(RecordedEvent entry, int server, MarkKind kind) {
    addMark(entry, server, kind, formatter.describe(entry.event()));
  }

  private void addMark(RecordedEvent entry, int server, MarkKind kind, String text) {
    String shown = OneLine.of(text);
    String details =
        text.length() > OneLine.DEFAULT_LENGTH ? ProblemMarks.extraDetails(text, shown) : null;
    marks.add(
        new Mark(entry.micros(), server, kind, shown, entry.describePosition(), details, null));
  }

  private String describeRestore(RecordedEvent entry) {
    Event.StateRestored restored = (Event.StateRestored) entry.event();
    return restored.snapshotBytes() > 0
        ? "starts with a snapshot" + stateAfter(entry).describeSnapshot()
        : String.format(Locale.ROOT, "starts with %,d B", restored.stateBytes());
  }

  private String roleSuffix(int server, RecordedEvent entry) {
    ServerState state = timeline.states().after(server, timeline.indexOf(entry));
    return " (as " + state.roleAndTerm() + (state.isCutOff() ? ", isolated)" : ")");
  }

  // Shorter than in the text log, because there are many saves.
  private static String describeSave(Event.Saved saved, ServerState state) {
    if (!saved.hasNewSnapshot()) {
      return String.format(Locale.ROOT, "persisted %,d B", saved.stateBytes());
    }
    String upTo = state.describeSnapshot();
    String comma = upTo.isEmpty() ? "" : ",";
    return String.format(Locale.ROOT, "snapshot%s%s %,d B", upTo, comma, saved.snapshotBytes());
  }
}
