package labkit.timeline;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.RecordedEvent;
import labkit.events.ServerId;
import labkit.index.Rpc;
import labkit.messages.MessageFields;
import labkit.messages.ShardStep;
import labkit.messages.ShardStep.Kind;

/**
 * Infers which groups served each Lab 5 shard over time, from their replies to migration steps
 * (freeze, install and delete). The HTML timeline receives the public records as JSON.
 */
public final class ShardOwners {

  // In the first configuration, the first group serves every shard.
  private static final int FIRST_CONFIG = 1;
  private static final int FIRST_GROUP = 1;

  /** Longer than a migration should take. */
  private static final long STUCK_MICROS = 1_000_000;

  /**
   * A shard's ownership from some time on.
   *
   * @param serving the groups that serve it; more than one is a bug
   * @param frozen if none serves it, the groups that have frozen it
   * @param missing why no group has installed it, if it stays unserved for long; otherwise empty
   */
  public record Phase(long atMicros, List<Integer> serving, List<Integer> frozen, String missing) {}

  public record ConfirmedStep(long atMicros, String what) {}

  public record Shard(int number, List<Phase> phases, List<ConfirmedStep> steps) {}

  private final Timeline timeline;
  private final SortedMap<Integer, Shard> shards = new TreeMap<>();

  /** By shard and group, the last step that took effect. */
  private final Map<Integer, SortedMap<Integer, ShardStep>> latestSteps = new TreeMap<>();

  private ShardOwners(Timeline timeline) {
    this.timeline = timeline;
  }

  /** Each shard's history by shard number; empty if no step was confirmed. */
  public static SortedMap<Integer, Shard> of(Timeline timeline, int shardCount) {
    ShardOwners owners = new ShardOwners(timeline);
    List<ShardStep> confirmed =
        timeline.rpcs().stream().flatMap(it -> confirmedStep(it).stream()).toList();
    boolean hasOnlyKnownRpcs = UnrecognizedMessages.shardNote(timeline).isEmpty();
    if (!hasOnlyKnownRpcs && confirmed.stream().noneMatch(it -> it.kind() == Kind.INSTALL)) {
      return Collections.emptySortedMap(); // the solution moves shards with its own RPCs
    }
    IntStream.range(0, confirmed.isEmpty() ? 0 : shardCount).forEach(owners::getOrCreateShard);
    confirmed.forEach(step -> owners.getOrCreateShard(step.shard()));
    // If the event log has dropped old migration steps, the initial owner is unknown. It keeps them
    // if it has a listener (the monitors). Buffers with negative IDs hold no server's events.
    EventLog log = timeline.recording().log();
    boolean hasAllSteps =
        log.diagnosis().hasListener() || log.gaps().stream().allMatch(gap -> gap.bufferId() < 0);
    for (RecordedEvent entry : timeline.entries()) {
      switch (entry.event()) {
        case Event.GroupAdded(int group, int _) ->
            owners.resetGroup(entry, group, group == FIRST_GROUP && hasAllSteps);
        case Event.GroupRemoved(int group) -> owners.resetGroup(entry, group, false);
        case Event.Answered answered ->
            timeline
                .rpcOf(answered)
                .filter(it -> !it.isCopy())
                .ifPresent(it -> owners.onReply(entry, it));
        default -> {}
      }
    }
    if (hasOnlyKnownRpcs) {
      owners.shards.keySet().forEach(owners::explainUnserved);
    }
    return Collections.unmodifiableSortedMap(owners.shards);
  }

  /** The step of a shard's move that an RPC carries, if the group has replied OK to it. */
  public static Optional<ShardStep> confirmedStep(Rpc rpc) {
    return ShardStep.of(rpc.sent)
        .filter(
            _ -> rpc.replyJson().map(MessageFields::of).filter(ShardStep::isConfirmed).isPresent());
  }

  /** Adds the reason to each long phase in which no group serves the shard. */
  private void explainUnserved(int shard) {
    List<Phase> phases = getOrCreateShard(shard).phases;
    for (int i = 0; i < phases.size(); i++) {
      Phase phase = phases.get(i);
      long untilMicros = i + 1 < phases.size() ? phases.get(i + 1).atMicros : timeline.endMicros();
      if (phase.serving.isEmpty() && untilMicros - phase.atMicros >= STUCK_MICROS) {
        String reason = whyNotInstalled(shard, phase.atMicros, untilMicros);
        phases.set(i, new Phase(phase.atMicros, phase.serving, phase.frozen, reason));
      }
    }
  }

  private String whyNotInstalled(int shard, long fromMicros, long untilMicros) {
    return timeline.rpcs().reversed().stream()
        .filter(it -> fromMicros <= it.start.micros() && it.start.micros() < untilMicros)
        .filter(it ->
            ShardStep.of(it.sent)
                .filter(step -> step.kind() == Kind.INSTALL && step.shard() == shard)
                .isPresent())
        .findFirst()
        .map(last ->
            "group %d %s to the install request"
                .formatted(
                    ServerId.groupOf(last.to()),
                    last.replyField("outcome").map("replies "::concat).orElse("does not reply")))
        .orElse("no controller asks a group to install it");
  }

  private Shard getOrCreateShard(int number) {
    return shards.computeIfAbsent(
        number, _ -> new Shard(number, new ArrayList<>(), new ArrayList<>()));
  }

  private SortedMap<Integer, ShardStep> latestStepsOf(int shard) {
    return latestSteps.computeIfAbsent(shard, _ -> new TreeMap<>());
  }

  /** Forgets the steps of a group that was just added or removed. */
  private void resetGroup(RecordedEvent entry, int group, boolean startsWithAllShards) {
    for (int shard : shards.keySet()) {
      latestStepsOf(shard).remove(group);
      if (startsWithAllShards) {
        latestStepsOf(shard).put(group, new ShardStep(Kind.INSTALL, shard, group, FIRST_CONFIG));
      }
      recordPhase(entry, shard);
    }
  }

  private void onReply(RecordedEvent entry, Rpc rpc) {
    ShardStep step = confirmedStep(rpc).orElse(null);
    if (step == null) {
      return;
    }
    SortedMap<Integer, ShardStep> byGroup = latestStepsOf(step.shard());
    // A group without any step yet is treated as if it had deleted the shard.
    ShardStep before =
        byGroup.getOrDefault(
            step.group(), new ShardStep(Kind.DELETE, step.shard(), step.group(), 0));
    boolean isRepeat =
        step.kind() == Kind.DELETE
            ? before.kind() != Kind.FREEZE
            : step.configNum() <= before.configNum();
    if (!isRepeat) {
      byGroup.put(step.group(), step);
      recordPhase(entry, step.shard());
    }
    String what =
        "%s at group %d for configuration %d%s, by %s"
            .formatted(
                step.kind().label(),
                step.group(),
                step.configNum(),
                isRepeat ? " again" : "",
                rpc.from());
    getOrCreateShard(step.shard()).steps.add(new ConfirmedStep(entry.micros(), what));
  }

  private void recordPhase(RecordedEvent entry, int shard) {
    List<Phase> phases = getOrCreateShard(shard).phases;
    List<Integer> serving = groupsWithLastStep(shard, Kind.INSTALL);
    List<Integer> frozen = serving.isEmpty() ? groupsWithLastStep(shard, Kind.FREEZE) : List.of();
    boolean hasChanged =
        phases.isEmpty()
            ? !serving.isEmpty() || !frozen.isEmpty()
            : !phases.getLast().serving.equals(serving) || !phases.getLast().frozen.equals(frozen);
    if (hasChanged) {
      phases.add(new Phase(entry.micros(), serving, frozen, ""));
    }
  }

  private List<Integer> groupsWithLastStep(int shard, Kind kind) {
    return latestStepsOf(shard).values().stream()
        .filter(step -> step.kind() == kind)
        .map(ShardStep::group)
        .toList();
  }
}
