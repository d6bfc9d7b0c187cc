package labkit.report;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.events.Event;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.events.Violation;
import labkit.index.Call;
import labkit.index.Rpc;
import labkit.messages.ShardStep;
import labkit.timeline.CommandConflict;
import labkit.timeline.EventFormatter;
import labkit.timeline.ServerState;
import labkit.timeline.ShardOwners;
import labkit.timeline.Timeline;
import org.jspecify.annotations.Nullable;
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

  private static final int MAX_SERIES = 3;
  private static final int MAX_PRIORITY_SERIES = 8;

  /** A long series of lines of one kind is collapsed, as in "4 more elections". */
  private enum Kind {
    ELECTIONS,
    VOTES,
    STARTS_AND_STOPS,
    NETWORK_CHANGES,
    CALLS_AND_RETURNS,
    MIGRATION_STEPS,
    APPLIED_COMMANDS,
    SNAPSHOTS,
    NOTES,
    FAILURES;

    /** The failure is about these, so they are worth showing even if they are old. */
    boolean hasPriority() {
      return this == CALLS_AND_RETURNS || this == APPLIED_COMMANDS || this == MIGRATION_STEPS;
    }
  }

  private record Line(Kind kind, String text) {}

  private final Timeline timeline;
  private final EventFormatter formatter;

  /** The non-linearizable operations, or else the pending ones and perhaps the last to return. */
  private final Set<Call> calls = new HashSet<>();

  /** The shards whose migrations are shown: the violation's shard, or the operations' shards. */
  private final Set<Integer> shards = new HashSet<>();

  /** Present if servers applied different commands at the same index. */
  private final Optional<CommandConflict> conflict;

  /** The only servers whose events are shown; empty for all. */
  private final List<Integer> servers;

  private LastEvents(Timeline timeline, long endNanos, List<Integer> servers) {
    this.servers = servers;
    this.timeline = timeline;
    conflict = CommandConflict.of(timeline);
    formatter = new EventFormatter(timeline);
    chooseOperations(endNanos);
    chooseShards();
  }

  /** Returns at most {@code maxLines} lines from the events up to and including the failure. */
  static List<String> of(Timeline timeline, int maxLines) {
    LastEvents events = new LastEvents(timeline, timeline.failureNanos(), List.of());
    return select(
        timeline.untilFailure().stream().flatMap(it -> events.lineOf(it).stream()), maxLines);
  }

  /** The same for what led to a violation on its servers, including their votes. */
  static List<String> upTo(Violation violation, Timeline timeline, int maxLines) {
    List<Integer> servers = violation.kind().isAboveRaft() ? List.of() : violation.servers();
    LastEvents events = new LastEvents(timeline, violation.nanos(), servers);
    return select(
        timeline.untilFailure().stream()
            .flatMap(it ->
                it.number() == violation.eventNumber()
                    ? Stream.of(events.line(Kind.FAILURES, it))
                    : events.lineOf(it).filter(_ -> it.nanos() <= violation.nanos()).stream()),
        maxLines);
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
    if (!servers.isEmpty() && !entry.event().laneServer().map(servers::contains).orElse(true)) {
      return Optional.empty();
    }
    return timeline
        .states()
        .describeChange(entry, ServerState::describeElectionSince)
        .map(change -> line(Kind.ELECTIONS, entry, change))
        .or(() -> Optional.ofNullable(kindOf(entry)).map(kind -> line(kind, entry)));
  }

  /** Null for most events, and for warnings, which are printed elsewhere. */
  private @Nullable Kind kindOf(RecordedEvent entry) {
    Rpc rpc = timeline.rpcOf(entry.event()).orElse(null);
    return switch (entry.event()) {
      case Event.Answered _ when rpc != null && isShownVote(rpc) -> Kind.VOTES;
      case Event.Answered _ when rpc != null && shownMigrationStep(rpc).isPresent() ->
          Kind.MIGRATION_STEPS;
      case Event.GroupAdded _,
          Event.GroupRemoved _,
          Event.Started _,
          Event.Crashed _,
          Event.Exited _ ->
          Kind.STARTS_AND_STOPS;
      case Event.PartitionChanged _, Event.NetworkModeChanged _ -> Kind.NETWORK_CHANGES;
      case Event.Called it when isShown(it.operation()) -> Kind.CALLS_AND_RETURNS;
      case Event.Returned it when isShown(it.operation()) -> Kind.CALLS_AND_RETURNS;
      case Event.Abandoned it when isShown(it.operation()) -> Kind.CALLS_AND_RETURNS;
      case Event.Applied _ when conflict.filter(it -> it.involves(entry)).isPresent() ->
          Kind.APPLIED_COMMANDS;
      case Event.Saved it when it.hasNewSnapshot() -> Kind.SNAPSHOTS;
      case Event.SnapshotApplied _ -> Kind.SNAPSHOTS;
      case Event.Annotated _, Event.PeriodicTaskFailed _, Event.Threw _ -> Kind.NOTES;
      case Event event -> Timeline.isFailure(event) ? Kind.FAILURES : null;
    };
  }

  private boolean isShownVote(Rpc rpc) {
    return !servers.isEmpty() && rpc.request().isRequestVote() && rpc.isAccepted();
  }

  private Optional<ShardStep> shownMigrationStep(Rpc rpc) {
    return ShardOwners.confirmedStep(rpc).filter(step -> shards.contains(step.shard()));
  }

  private Line line(Kind kind, RecordedEvent entry) {
    String text =
        switch (entry.event()) {
          case Event.Failed _ -> "FAILED"; // the report begins with the message
          case Event.Called it
              when timeline.index.call(it.operation()).flatMap(Call::end).isEmpty() ->
              formatter.describe(entry) + " (has not returned)";
          case Event.Answered it when kind == Kind.MIGRATION_STEPS -> {
            Rpc rpc = timeline.rpcOf(it).orElseThrow();
            ShardStep step = shownMigrationStep(rpc).orElseThrow();
            yield "%ss shard %d for configuration %d, at the request of %s"
                .formatted(step.kind().label(), step.shard(), step.configNum(), rpc.from());
          }
          default -> formatter.describe(entry);
        };
    return line(kind, entry, text);
  }

  private Line line(Kind kind, RecordedEvent entry, String what) {
    return new Line(kind, OneLine.of(new TextLog(formatter).line(entry, what), COLUMNS));
  }

  private boolean isShown(int operation) {
    return timeline.index.call(operation).filter(calls::contains).isPresent();
  }

  private static List<Line> collapseSeries(List<Line> lines) {
    List<Line> collapsed = new ArrayList<>();
    for (int first = 0; first < lines.size(); ) {
      Kind kind = lines.get(first).kind();
      int end = first + 1;
      while (end < lines.size() && lines.get(end).kind() == kind) {
        end++;
      }
      if (end - first > (kind.hasPriority() ? MAX_PRIORITY_SERIES : MAX_SERIES)) {
        String label = kind.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        String count = "… %d more %s".formatted(end - first - 2, label);
        collapsed.add(lines.get(first));
        collapsed.add(new Line(kind, TextLog.indentToEventColumn(count)));
        collapsed.add(lines.get(end - 1));
      } else {
        collapsed.addAll(lines.subList(first, end));
      }
      first = end;
    }
    return collapsed;
  }

  // Keeps the newest lines, but reserves up to half of the room for priority lines of any age.
  private static List<String> select(Stream<Line> relevant, int maxLines) {
    List<Line> lines = collapseSeries(relevant.toList());
    long priorityLines = lines.stream().filter(it -> it.kind.hasPriority()).count();
    long reserved = Math.min(priorityLines, maxLines / 2);
    long unreserved = maxLines - reserved;
    Deque<String> newest = new ArrayDeque<>();
    for (Line line : lines.reversed()) {
      if (line.kind.hasPriority() && reserved > 0) {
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
