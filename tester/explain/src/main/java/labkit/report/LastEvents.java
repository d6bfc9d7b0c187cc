package labkit.report;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import labkit.events.Event;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.events.Violation;
import labkit.index.Call;
import labkit.index.Rpc;
import labkit.timeline.CommandConflict;
import labkit.timeline.EventFormatter;
import labkit.timeline.ServerState;
import labkit.timeline.ShardOwners;
import labkit.timeline.Timeline;
import shardkv.ShardConfig;

/**
 * Selects the last events before a failure that are likely to matter, formatted as in the text log.
 * Most RPCs are omitted, and a series of similar events is collapsed to its first and last.
 */
final class LastEvents {

  private static final int COLUMNS = 100;

  /** A check on a result follows it within this time. */
  private static final long JUST_NOW_NANOS = 1_000_000;

  /** If the operations involve more shards than this, no migrations are shown. */
  private static final int MAX_SHARDS = 2;

  /** A series of more than {@code maxLines} lines of the same kind is collapsed. */
  private enum Kind {
    ELECTION(3),
    VOTE(3),
    LIFECYCLE(3),
    PARTITION(3),
    NETWORK(3),
    OPERATION(8),
    MIGRATION(3),
    APPLY(4),
    SNAPSHOT(3),
    NOTE(3),
    FAILURE(3);

    private final int maxLines;

    Kind(int maxLines) {
      this.maxLines = maxLines;
    }
  }

  /** The label names such lines when they are collapsed, as in "4 more crashes". */
  private record Line(Kind kind, String label, String text) {

    boolean hasPriority() {
      return kind == Kind.OPERATION || kind == Kind.APPLY || kind == Kind.MIGRATION;
    }
  }

  private final Timeline timeline;
  private final EventFormatter formatter;

  /** The non-linearizable operations, or else the pending ones and perhaps the last to return. */
  private final Set<Call> calls = new HashSet<>();

  /** The shards whose migrations are shown: the violation's shard, or the operations' shards. */
  private final Set<Integer> shards = new HashSet<>();

  /** Present if servers applied different commands at the same index. */
  private final Optional<CommandConflict> conflict;

  private LastEvents(Timeline timeline, long endNanos) {
    this.timeline = timeline;
    conflict = CommandConflict.of(timeline);
    formatter = new EventFormatter(timeline);
    chooseOperations(endNanos);
    chooseShards();
  }

  /** Returns at most {@code maxLines} lines from the events up to and including the failure. */
  static List<String> of(Timeline timeline, int maxLines) {
    long endNanos = timeline.failure().map(RecordedEvent::nanos).orElse(timeline.endNanos());
    LastEvents events = new LastEvents(timeline, endNanos);
    List<Line> lines =
        timeline.untilFailure().stream().flatMap(it -> events.lineOf(it).stream()).toList();
    return newest(collapseSeries(lines), maxLines);
  }

  /** The same for what led to a violation on its servers, including their votes. */
  static List<String> upTo(Violation violation, Timeline timeline, int maxLines) {
    LastEvents events = new LastEvents(timeline, violation.nanos());
    List<Integer> servers = violation.kind().isAboveRaft() ? List.of() : violation.servers();
    List<Line> lines = new ArrayList<>();
    for (RecordedEvent entry : timeline.untilFailure()) {

      boolean isInvolved =
          servers.isEmpty() || entry.event().laneServer().map(servers::contains).orElse(true);
      if (entry.number() == violation.eventNumber()) {
        events.line(Kind.FAILURE, "failures", entry).ifPresent(lines::add);
      } else if (isInvolved && entry.nanos() <= violation.nanos()) {
        events
            .lineOf(entry)
            .or(() -> events.voteLine(entry).filter(_ -> !servers.isEmpty()))
            .ifPresent(lines::add);
      }
    }
    return newest(collapseSeries(lines), maxLines);
  }

  private Optional<Line> voteLine(RecordedEvent entry) {
    return timeline
        .rpcOf(entry.event())
        .filter(it -> it.request().isRequestVote() && it.isAccepted())
        .filter(_ -> entry.event() instanceof Event.Answered)
        .flatMap(_ -> line(Kind.VOTE, "votes", entry));
  }

  private void chooseOperations(long end) {
    calls.addAll(timeline.nonLinearizableCalls());
    if (calls.isEmpty()) {
      timeline.calls().stream().filter(call -> call.isPendingAt(end)).forEach(calls::add);
      // The failed check may have been about the last operation that returned.
      timeline.calls().stream()
          .filter(call -> call.endNanos() <= end)
          .max(Comparator.comparingInt(call -> timeline.indexOf(call.end().orElseThrow())))
          .filter(call -> calls.isEmpty() || end - call.endNanos() < JUST_NOW_NANOS)
          .ifPresent(calls::add);
    }
  }

  private void chooseShards() {
    int violationShard = timeline.topViolation().map(Violation::shard).orElse(Violation.NO_SHARD);
    Set<Integer> keyShards =
        calls.stream()
            .map(it -> it.called.key())
            .filter(key -> !key.isEmpty())
            .map(ShardConfig::shardOf)
            .collect(Collectors.toSet());
    if (violationShard != Violation.NO_SHARD) {
      shards.add(violationShard);
    } else if (keyShards.size() <= MAX_SHARDS) {
      shards.addAll(keyShards);
    }
  }

  /** The event's line, if it is relevant. */
  private Optional<Line> lineOf(RecordedEvent entry) {
    return standardLine(entry)
        .or(() ->
            timeline
                .states()
                .describeChange(entry, ServerState::describeElectionSince)
                .map(change -> line(Kind.ELECTION, "elections", entry, change)));
  }

  /** The line, if any, for a reply that confirms a step in the migration of one of the shards. */
  private Optional<Line> migrationLine(RecordedEvent entry, Rpc rpc) {
    return ShardOwners.confirmedStep(rpc)
        .filter(step -> shards.contains(step.shard()))
        .map(step ->
            "%ss shard %d for configuration %d, at the request of %s"
                .formatted(step.kind().label(), step.shard(), step.configNum(), rpc.from()))
        .map(what -> line(Kind.MIGRATION, "shard migration steps", entry, what));
  }

  private boolean isShown(int operation) {
    return timeline.index.call(operation).filter(calls::contains).isPresent();
  }

  /** Warnings get no line, because they are printed elsewhere. */
  private Optional<Line> standardLine(RecordedEvent entry) {
    return switch (entry.event()) {
      case Event.Answered it when !shards.isEmpty() ->
          timeline.rpcOf(it).flatMap(rpc -> migrationLine(entry, rpc));
      case Event.GroupAdded _, Event.GroupRemoved _ -> line(Kind.LIFECYCLE, "groups", entry);
      case Event.Started _ -> line(Kind.LIFECYCLE, "starts", entry);
      case Event.Crashed _ ->
          line(Kind.LIFECYCLE, timeline.isShutdown(entry) ? "shutdowns" : "crashes", entry);
      case Event.Exited _ -> line(Kind.LIFECYCLE, "exits", entry);
      case Event.PartitionChanged(List<List<Integer>> sides) -> {
        boolean isHealed = sides.size() <= 1 && !timeline.isPartitionEndedByCrash(entry);
        yield line(Kind.PARTITION, isHealed ? "heals" : "partitions", entry);
      }
      case Event.NetworkModeChanged _ -> line(Kind.NETWORK, "network changes", entry);
      case Event.Called called when isShown(called.operation()) ->
          line(Kind.OPERATION, "calls", entry);
      case Event.Returned returned when isShown(returned.operation()) ->
          line(Kind.OPERATION, "returns", entry);
      case Event.Abandoned(int operation) when isShown(operation) ->
          line(Kind.OPERATION, "returns", entry);
      case Event.Applied _ when conflict.filter(some -> some.involves(entry)).isPresent() ->
          line(Kind.APPLY, "applied commands", entry);
      case Event.Saved saved when saved.hasNewSnapshot() -> line(Kind.SNAPSHOT, "snapshots", entry);
      case Event.SnapshotApplied _ -> line(Kind.SNAPSHOT, "snapshots", entry);
      case Event.Annotated _ -> line(Kind.NOTE, "annotations", entry);
      case Event.PeriodicTaskFailed _, Event.Threw _ -> line(Kind.NOTE, "failures", entry);
      // The report begins with the message.
      case Event.Failed _ -> Optional.of(line(Kind.FAILURE, "failures", entry, "FAILED"));
      case Event event when Timeline.isFailure(event) -> line(Kind.FAILURE, "failures", entry);
      default -> Optional.empty();
    };
  }

  private Optional<Line> line(Kind kind, String label, RecordedEvent entry) {
    boolean isPending =
        entry.event() instanceof Event.Called called
            && timeline.index.call(called.operation()).flatMap(Call::end).isEmpty();
    String what = formatter.describe(entry) + (isPending ? " (has not returned)" : "");
    return Optional.of(line(kind, label, entry, what));
  }

  private Line line(Kind kind, String label, RecordedEvent entry, String what) {
    return new Line(kind, label, OneLine.of(new TextLog(formatter).line(entry, what), COLUMNS));
  }

  private static List<Line> collapseSeries(List<Line> lines) {
    List<Line> collapsed = new ArrayList<>();
    for (int first = 0; first < lines.size(); ) {
      Kind kind = lines.get(first).kind();
      int end = first + 1;
      while (end < lines.size() && lines.get(end).kind() == kind) {
        end++;
      }
      if (end - first > kind.maxLines) {
        collapsed.add(lines.get(first));
        collapsed.add(countLine(lines.subList(first + 1, end - 1)));
        collapsed.add(lines.get(end - 1));
      } else {
        collapsed.addAll(lines.subList(first, end));
      }
      first = end;
    }
    return collapsed;
  }

  private static Line countLine(List<Line> similar) {
    String labels =
        similar.stream().map(Line::label).distinct().sorted().collect(Collectors.joining(" and "));
    String text = TextLog.indentToEventColumn("… %d more %s".formatted(similar.size(), labels));
    return new Line(similar.getFirst().kind(), labels, text);
  }

  // Keeps the newest lines, but reserves up to half of the room for priority lines of any age.
  private static List<String> newest(List<Line> lines, int maxLines) {
    long priorityLines = lines.stream().filter(Line::hasPriority).count();
    long reserved = Math.min(priorityLines, maxLines / 2);
    long unreserved = maxLines - reserved;
    Deque<String> newest = new ArrayDeque<>();
    for (Line line : lines.reversed()) {
      if (line.hasPriority() && reserved > 0) {
        reserved--;
        newest.addFirst(line.text());
      } else if (unreserved > 0) {
        unreserved--;
        newest.addFirst(line.text());
      }
    }
    return List.copyOf(newest);
  }
}
