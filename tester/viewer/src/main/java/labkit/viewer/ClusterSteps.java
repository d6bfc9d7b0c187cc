package labkit.viewer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import labkit.events.Event;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.timeline.EventFormatter;
import labkit.timeline.ServerRole;
import labkit.timeline.Timeline;
import labkit.viewer.ClusterData.State;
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

  /** The start of each script line. Its end is not known until the next line starts. */
  private final List<Step> lineStarts = new ArrayList<>();

  private final List<Step> notable = new ArrayList<>();
  private final Set<Integer> startedServers = new HashSet<>();
  private int lastPartitionEventIndex = -1;
  private @Nullable Step failure;

  ClusterSteps(Timeline timeline) {
    this.timeline = timeline;
    formatter = new EventFormatter(timeline);
  }

  void update(int eventIndex, RecordedEvent entry) {
    if (entry.event() instanceof Event.ScriptLine(int line, String text, _)) {
      lineStarts.add(new Step(eventIndex, entry.micros(), entry.micros(), line, OneLine.of(text)));
    }
    if (failure == null
        && (entry.event() instanceof Event.Failed
            || entry.event() instanceof Event.NotLinearizable)) {
      failure = instantStep(eventIndex, entry.micros(), "The test fails");
    }
    boolean isFirstStart = entry.event() instanceof Event.Started(int id) && startedServers.add(id);
    String text = isFirstStart ? null : describeIfNotable(entry);
    if (text == null) {
      return;
    }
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
      case Event.Started(int server) -> "S" + server + " restarts";
      case Event.Crashed(int server) -> "S" + server + " crashes";
      case Event.SnapshotApplied(int server, int index) ->
          "S%d applies a snapshot through index %d".formatted(server, index);
      // Event.Step is the test's narration. At time 0, it only gives the title and the schedule.
      case Event.Step _ when entry.micros() < SAME_INSTANT_MICROS -> null;
      // This change only reflects a crash, which has its own step.
      case Event.PartitionChanged _ when timeline.isPartitionEndedByCrash(entry) -> null;
      case Event.PartitionChanged _,
          Event.Step _,
          Event.ClientReachChanged _,
          Event.GroupAdded _,
          Event.GroupRemoved _ ->
          formatter.describe(entry.event());
      default -> null;
    };
  }

  /** Also called when only the term has changed. */
  void onRoleChanged(int server, State now, @Nullable State before) {
    // An isolated server starts one election after another, so only the first gets a step.
    boolean wasCandidate = before != null && before.role() == ServerRole.CANDIDATE;
    boolean wasLeader = before != null && before.role() == ServerRole.LEADER;
    if (now.role() == ServerRole.LEADER || (now.role() == ServerRole.CANDIDATE && !wasCandidate)) {
      String term = now.term() > 0 ? " in term " + now.term() : "";
      add(now.event(), now.atMicros(), "S" + server + " is " + now.role().label() + term);
    } else if (now.role() == ServerRole.FOLLOWER && wasLeader) {
      add(now.event(), now.atMicros(), "S" + server + " steps down");
    }
  }

  private void add(int eventIndex, long atMicros, String text) {
    notable.add(instantStep(eventIndex, atMicros, OneLine.of(text)));
  }

  private static Step instantStep(int eventIndex, long atMicros, String text) {
    return new Step(eventIndex, atMicros, atMicros, /* line= */ 0, text);
  }

  boolean isScript() {
    return !lineStarts.isEmpty();
  }

  List<Step> toData(Optional<ClusterData.Problem> problem) {
    return isScript() ? scriptSteps() : testSteps(problem);
  }

  private List<Step> scriptSteps() {
    List<Step> lines = new ArrayList<>();
    for (int i = 0; i < lineStarts.size(); i++) {
      Step start = lineStarts.get(i);
      boolean isLast = i + 1 == lineStarts.size();
      int nextIndex = isLast ? timeline.entries().size() : lineStarts.get(i + 1).event();
      long endMicros = isLast ? timeline.endMicros() : lineStarts.get(i + 1).atMicros();
      lines.add(new Step(nextIndex - 1, endMicros, start.atMicros(), start.line(), start.text()));
    }
    // Add a step for the initial state, unless the first line takes no time and shows that state.
    Step first = lineStarts.getFirst();
    if (lines.getFirst().atMicros() - first.atMicros() >= SAME_INSTANT_MICROS) {
      lines.addFirst(instantStep(first.event(), first.atMicros(), "start"));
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
