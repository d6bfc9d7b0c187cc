package labkit.viewer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import labkit.events.Event;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.script.Action;
import labkit.timeline.EventFormatter;
import labkit.timeline.ServerRole;
import labkit.timeline.ServerState;
import labkit.timeline.Timeline;
import labkit.viewer.ClusterData.Step;
import org.jspecify.annotations.Nullable;

/**
 * Finds the moments that the cluster view's step buttons go to: script lines or notable events. In
 * the view's records, {@code event} is an index into the timeline's entries.
 */
final class ClusterSteps {

  private static final long SAME_INSTANT_MICROS = 500;

  private final Timeline timeline;
  private final EventFormatter formatter;

  private final List<Step> notable = new ArrayList<>();

  private int lastPartitionEventIndex = -1;
  private @Nullable Step failure;

  ClusterSteps(Timeline timeline) {
    this.timeline = timeline;
    formatter = new EventFormatter(timeline);
  }

  void update(int eventIndex, RecordedEvent entry) {
    if (failure == null
        && (entry.event() instanceof Event.Failed
            || entry.event() instanceof Event.NotLinearizable)) {
      failure = instantStep(eventIndex, entry.micros(), "The test fails");
    }
    String text = describeIfNotable(entry);
    if (text != null) {
      addNotable(eventIndex, entry, text);
    }
    timeline
        .states()
        .describeChange(entry, ClusterSteps::describeNewRole)
        .ifPresent(it -> add(eventIndex, entry.micros(), formatter.laneName(entry.event()) + it));
  }

  private void addNotable(int eventIndex, RecordedEvent entry, String text) {
    // A test changes a partition one link at a time, so only the final state gets a step.
    boolean isPartition = entry.event() instanceof Event.PartitionChanged;
    if (!notable.isEmpty()) {
      Step last = notable.getLast();
      boolean isSuperseded =
          last.text().equals(text) || (isPartition && last.event() == lastPartitionEventIndex);
      if (isSuperseded && entry.micros() - last.atMicros() < SAME_INSTANT_MICROS) {
        notable.removeLast();
      }
    }
    lastPartitionEventIndex = isPartition ? eventIndex : lastPartitionEventIndex;
    add(eventIndex, entry.micros(), text);
  }

  private @Nullable String describeIfNotable(RecordedEvent entry) {
    return switch (entry.event()) {
      case Event.Started(int server) when timeline.index.serverAt(server, entry).isRestart() ->
          "S" + server + " restarts";
      case Event.Crashed(int server) ->
          "S" + server + (timeline.isShutdown(entry) ? " is stopped by kill()" : " crashes");
      case Event.SnapshotApplied(int server, int index) ->
          "S%d applies a snapshot through index %d".formatted(server, index);
      // Event.Step is the test's narration. At time 0, it only gives the title and the schedule.
      case Event.Step _ when entry.micros() < SAME_INSTANT_MICROS -> null;
      // This change only reflects a crash, which has its own step.
      case Event.PartitionChanged _ when timeline.isPartitionEndedByCrash(entry) -> null;
      case Event.PartitionChanged it -> formatter.describe(it);
      case Event event -> Timeline.isTestStep(event) ? formatter.describe(event) : null;
    };
  }

  private static Optional<String> describeNewRole(ServerState now, ServerState before) {
    // An isolated server starts one election after another, so only the first gets a step.
    if ((now.isLeader() && !now.hasSameRoleAndTerm(before))
        || (now.isCandidate() && !before.isCandidate())) {
      return Optional.of(
          " is " + now.role().label() + (now.term() > 0 ? " in term " + now.term() : ""));
    }
    return Optional.of(" steps down")
        .filter(_ -> before.isLeader() && now.role() == ServerRole.FOLLOWER);
  }

  private void add(int eventIndex, long atMicros, String text) {
    notable.add(instantStep(eventIndex, atMicros, OneLine.of(text)));
  }

  private static Step instantStep(int eventIndex, long atMicros, String text) {
    return new Step(eventIndex, atMicros, atMicros, /* line= */ 0, text, false, Set.of());
  }

  boolean isScript() {
    return timeline.events(Event.ScriptLine.class).findAny().isPresent();
  }

  List<Step> toData(Optional<ClusterData.Problem> problem) {
    return isScript() ? scriptSteps() : testSteps(problem);
  }

  private List<Step> scriptSteps() {
    List<Step> lines = new ArrayList<>();
    List<RecordedEvent> starts = timeline.entriesOf(Event.ScriptLine.class).toList();
    Set<Integer> paused = new HashSet<>(); // a pause leaves no event of its own
    for (int i = 0; i < starts.size(); i++) {
      Event.ScriptLine line = (Event.ScriptLine) starts.get(i).event();
      switch (line.action()) {
        case Action.Pause it -> paused.add(it.server());
        case Action.Resume it -> paused.remove(it.server());
        case Action.Crash it -> paused.removeAll(it.servers());
        case Action.Restart it -> paused.removeAll(it.servers());
        case Action.ExpectAgreement _, Action.ExpectRecovery _ -> paused.clear();
        case null, default -> {}
      }
      boolean isLast = i + 1 == starts.size();
      lines.add(
          new Step(
              (isLast ? timeline.entries().size() : timeline.indexOf(starts.get(i + 1))) - 1,
              isLast ? timeline.endMicros() : starts.get(i + 1).micros(),
              starts.get(i).micros(),
              line.line(),
              OneLine.of(line.text()),
              line.action() instanceof Action.Setting || line.action() instanceof Action.Latency,
              new TreeSet<>(paused)));
    }
    // Add a step for the initial state, unless the first line takes no time and shows that state.
    RecordedEvent first = starts.getFirst();
    if (lines.getFirst().atMicros() - first.micros() >= SAME_INSTANT_MICROS) {
      lines.addFirst(instantStep(timeline.indexOf(first), first.micros(), "start"));
    }
    return lines;
  }

  private List<Step> testSteps(Optional<ClusterData.Problem> problem) {
    List<Step> steps = new ArrayList<>(notable);
    steps.add(instantStep(-1, 0, "The run starts")); // before the first event
    problem.ifPresent(it -> steps.add(instantStep(it.event(), it.atMicros(), it.label())));
    // Omit the failure unless it follows the problem, so that it is never listed before its cause.
    if (failure != null && failure.event() > problem.map(ClusterData.Problem::event).orElse(-1)) {
      steps.add(failure);
    }
    steps.sort(Comparator.comparingInt(Step::event));
    int last = timeline.entries().size() - 1;
    if (steps.getLast().event() < last) {
      steps.add(instantStep(last, timeline.endMicros(), "The run ends"));
    }
    return steps;
  }
}
