package labkit.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import labkit.events.Event;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.report.ClusterData.State;
import labkit.report.ClusterData.Step;
import labkit.timeline.EventFormatter;
import labkit.timeline.ServerRole;
import labkit.timeline.Timeline;
import org.jspecify.annotations.Nullable;

/** Finds the places where stepping stops: each line of a script, or a test's notable events. */
final class ClusterSteps {

  private static final long INSTANT_MICROS = 500;

  private final Timeline timeline;
  private final EventFormatter formatter;
  private final PartitionEnds partitionEnds;

  /** Until {@link #toData}, each of these holds the moment at which its line started. */
  private final List<Step> lineStarts = new ArrayList<>();

  private final List<Step> notable = new ArrayList<>();
  private final Set<Integer> started = new HashSet<>();
  private int lastPartition = -1;
  private @Nullable Step failure;

  ClusterSteps(Timeline timeline) {
    this.timeline = timeline;
    formatter = new EventFormatter(timeline);
    partitionEnds = new PartitionEnds(timeline);
  }

  void update(int event, RecordedEvent entry) {
    if (entry.event() instanceof Event.ScriptLine(int line, String text)) {
      lineStarts.add(new Step(event, entry.micros(), entry.micros(), line, OneLine.of(text)));
    }
    if (failure == null
        && (entry.event() instanceof Event.Failed
            || entry.event() instanceof Event.NotLinearizable)) {
      failure = new Step(event, entry.micros(), entry.micros(), 0, "The test fails");
    }
    describe(entry)
        .ifPresent(text -> {
          // A test changes a partition one link at a time, and only the result is worth a step.
          boolean isPartition = entry.event() instanceof Event.PartitionChanged;
          if (!notable.isEmpty()) {
            Step last = notable.getLast();
            boolean isSuperseded =
                last.text().equals(text) || (isPartition && last.event() == lastPartition);
            if (isSuperseded && entry.micros() - last.atMicros() < INSTANT_MICROS) {
              notable.removeLast();
            }
          }
          lastPartition = isPartition ? event : lastPartition;
          add(event, entry.micros(), text);
        });
  }

  private Optional<String> describe(RecordedEvent entry) {
    return Optional.ofNullable(
        switch (entry.event()) {
          case Event.Started(int server) -> started.add(server) ? null : "S" + server + " restarts";
          case Event.Crashed(int server) -> "S" + server + " crashes";
          case Event.SnapshotApplied(int server, int index) ->
              "S%d applies a snapshot through index %d".formatted(server, index);
          // The test's title and the simulator's parameters are not things that happen.
          case Event.Step _ when entry.micros() < INSTANT_MICROS -> null;
          case Event.PartitionChanged _ when partitionEnds.isByCrash(entry) -> null;
          case Event.PartitionChanged _,
              Event.Step _,
              Event.ClientReachChanged _,
              Event.GroupAdded _,
              Event.GroupRemoved _ ->
              formatter.of(entry.event());
          default -> null;
        });
  }

  void onRoleChanged(int server, State now, @Nullable State before) {
    // A server that is cut off starts one election after another, and only the first is news.
    boolean wasCandidate = before != null && before.role() == ServerRole.CANDIDATE;
    if (now.role() == ServerRole.LEADER || (now.role() == ServerRole.CANDIDATE && !wasCandidate)) {
      String term = now.term() > 0 ? " in term " + now.term() : "";
      add(now.event(), now.atMicros(), "S" + server + " is " + now.role().label() + term);
    } else if (now.role() == ServerRole.FOLLOWER
        && before != null
        && before.role() == ServerRole.LEADER) {
      add(now.event(), now.atMicros(), "S" + server + " steps down");
    }
  }

  private void add(int event, long atMicros, String text) {
    notable.add(new Step(event, atMicros, atMicros, 0, OneLine.of(text)));
  }

  boolean isScript() {
    return !lineStarts.isEmpty();
  }

  List<Step> toData(Optional<ClusterData.Problem> problem) {
    return isScript() ? lines() : events(problem);
  }

  /** A line lasts until the next one starts. */
  private List<Step> lines() {
    List<Step> lines = new ArrayList<>();
    for (int i = 0; i < lineStarts.size(); i++) {
      Step start = lineStarts.get(i);
      boolean isLast = i + 1 == lineStarts.size();
      int nextEvent = isLast ? timeline.entries().size() : lineStarts.get(i + 1).event();
      long endMicros = isLast ? timeline.endMicros() : lineStarts.get(i + 1).atMicros();
      lines.add(new Step(nextEvent - 1, endMicros, start.atMicros(), start.line(), start.text()));
    }
    // A script that opens with a setting already has a step that shows the initial state.
    Step first = lineStarts.getFirst();
    if (lines.getFirst().atMicros() - first.atMicros() >= INSTANT_MICROS) {
      lines.addFirst(new Step(first.event(), first.atMicros(), first.atMicros(), 0, "start"));
    }
    return lines;
  }

  private List<Step> events(Optional<ClusterData.Problem> problem) {
    List<Step> events = new ArrayList<>(notable);
    events.add(new Step(-1, 0, 0, 0, "The run starts"));
    problem.ifPresent(
        it -> events.add(new Step(it.event(), it.atMicros(), it.atMicros(), 0, it.label())));
    // A failure at the same instant would be listed before its own cause.
    if (failure != null && failure.event() > problem.map(ClusterData.Problem::event).orElse(-1)) {
      events.add(failure);
    }
    events.sort(Comparator.comparingInt(Step::event));
    int last = timeline.entries().size() - 1;
    if (events.getLast().event() < last) {
      events.add(new Step(last, timeline.endMicros(), timeline.endMicros(), 0, "The run ends"));
    }
    return events;
  }
}
