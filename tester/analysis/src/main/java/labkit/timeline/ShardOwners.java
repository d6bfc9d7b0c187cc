package labkit.timeline;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.RecordedEvent;
import labkit.timeline.ShardStep.Kind;

/**
 * Which groups have served each shard of Lab 5, as far as their answers to the steps of the moves
 * tell.
 */
public final class ShardOwners {

  private static final int FIRST_GROUP = 1;

  /** A move takes less. */
  private static final long LONG_MICROS = 1_000_000;

  /**
   * Who has the shard from some time on.
   *
   * @param serving the groups that serve it; more than one is a mistake
   * @param frozen if none serves it, the groups that have frozen it
   * @param missing if none serves it for long, the step that is missing; else empty
   */
  public record Phase(long atMicros, List<Integer> serving, List<Integer> frozen, String missing) {}

  /** A step of a move that a group has confirmed. */
  public record Done(long atMicros, String what) {}

  /** What is known of one shard. */
  public record Shard(List<Phase> phases, List<Done> steps) {}

  /** A request for a step. */
  private record Asked(ShardStep step, RecordedRpc rpc) {

    /** What the group has answered; empty if it has not. */
    Optional<String> outcome() {
      return rpc.replyPayload().flatMap(reply -> MessageFields.of(reply).text("outcome"));
    }

    boolean isInstall() {
      return step.kind() == Kind.INSTALL;
    }
  }

  private final List<Asked> asked = new ArrayList<>();

  private final SortedMap<Integer, Shard> shards = new TreeMap<>();

  /** By shard and group: the step of the newest change. */
  private final Map<Integer, SortedMap<Integer, ShardStep>> changes = new TreeMap<>();

  private ShardOwners() {}

  /**
   * By the number of the shard, from 0 on; empty if the run has no moves.
   *
   * @param count the number of shards, of which some may never have moved
   */
  public static SortedMap<Integer, Shard> of(Timeline timeline, int count) {
    ShardOwners owners = new ShardOwners();
    for (RecordedRpc rpc : timeline.rpcs().all()) {
      ShardStep.of(rpc.sent()).ifPresent(step -> owners.asked.add(new Asked(step, rpc)));
    }
    Map<Long, Asked> answers = owners.confirmed();
    boolean areAllRead = UnreadMessages.ofMoves(timeline).isEmpty();
    if (!areAllRead && answers.values().stream().noneMatch(Asked::isInstall)) {
      return Collections.emptySortedMap(); // the groups get their shards in another way
    }
    IntStream.range(0, answers.isEmpty() ? 0 : count).forEach(owners::shard);
    answers.values().forEach(answer -> owners.shard(answer.step.shard()));
    // If events are missing, nobody knows who had the shards before the first steps.
    EventLog log = timeline.recording().log();
    boolean isComplete = log.isWatched() || log.gaps().stream().allMatch(gap -> gap.lane() < 0);
    for (RecordedEvent entry : timeline.entries()) {
      switch (entry.event()) {
        case Event.GroupAdded(int group, int _) -> owners.begin(entry, group, isComplete);
        case Event.GroupRemoved(int group) -> owners.end(entry, group);
        case Event.Answered _ when answers.containsKey(entry.number()) ->
            owners.take(entry, answers.get(entry.number()));
        default -> {}
      }
    }
    if (areAllRead) {
      owners.shards.keySet().forEach(shard -> owners.addMissingSteps(shard, timeline.endMicros()));
    }
    return Collections.unmodifiableSortedMap(owners.shards);
  }

  /** The steps that groups have confirmed, by the number of the event of the answer. */
  private Map<Long, Asked> confirmed() {
    return asked.stream()
        .filter(it ->
            it.rpc.replyPayload().map(MessageFields::of).filter(ShardStep::isDone).isPresent())
        .collect(Collectors.toMap(it -> it.rpc.answered().orElseThrow().number(), it -> it));
  }

  /** Finds the step for which a shard waits that no group serves for long. */
  private void addMissingSteps(int shard, long endMicros) {
    List<Phase> phases = shard(shard).phases;
    for (int i = 0; i < phases.size(); i++) {
      Phase phase = phases.get(i);
      long untilMicros = i + 1 < phases.size() ? phases.get(i + 1).atMicros : endMicros;
      if (phase.serving.isEmpty() && untilMicros - phase.atMicros >= LONG_MICROS) {
        String missing = missing(shard, phase.atMicros, untilMicros);
        phases.set(i, new Phase(phase.atMicros, phase.serving, phase.frozen, missing));
      }
    }
  }

  private String missing(int shard, long fromMicros, long untilMicros) {
    return asked.reversed().stream()
        .filter(it -> it.isInstall() && it.step.shard() == shard)
        .filter(it -> fromMicros <= it.rpc.sentMicros() && it.rpc.sentMicros() < untilMicros)
        .findFirst()
        .map(last ->
            "group %d %s to the install request"
                .formatted(
                    last.step.group(),
                    last.outcome().map("replies "::concat).orElse("does not reply")))
        .orElse("no controller asks a group to install it");
  }

  private Shard shard(int number) {
    return shards.computeIfAbsent(number, _ -> new Shard(new ArrayList<>(), new ArrayList<>()));
  }

  private SortedMap<Integer, ShardStep> changesOf(int shard) {
    return changes.computeIfAbsent(shard, _ -> new TreeMap<>());
  }

  /** Group 1 serves all shards when it is new, and other groups none. */
  private void begin(RecordedEvent entry, int group, boolean isKnown) {
    for (int shard : shards.keySet()) {
      changesOf(shard).remove(group);
      if (group == FIRST_GROUP && isKnown) {
        changesOf(shard).put(group, new ShardStep(Kind.INSTALL, shard, group, 1));
      }
      note(entry, shard);
    }
  }

  private void end(RecordedEvent entry, int group) {
    for (int shard : shards.keySet()) {
      changesOf(shard).remove(group);
      note(entry, shard);
    }
  }

  private void take(RecordedEvent entry, Asked answer) {
    ShardStep step = answer.step;
    SortedMap<Integer, ShardStep> ofGroups = changesOf(step.shard());
    ShardStep before =
        ofGroups.getOrDefault(
            step.group(), new ShardStep(Kind.DELETE, step.shard(), step.group(), 0));
    boolean isAgain =
        step.kind() == Kind.DELETE ? before.kind() != Kind.FREEZE : step.num() <= before.num();
    if (!isAgain) {
      ofGroups.put(step.group(), step);
      note(entry, step.shard());
    }
    String what =
        "%s at group %d for configuration %d%s, by %s"
            .formatted(
                step.kind().label(),
                step.group(),
                step.num(),
                isAgain ? " again" : "",
                answer.rpc.sent().from());
    shard(step.shard()).steps.add(new Done(entry.micros(), what));
  }

  private void note(RecordedEvent entry, int shard) {
    List<Phase> phases = shard(shard).phases;
    List<Integer> serving = with(shard, Kind.INSTALL);
    List<Integer> frozen = serving.isEmpty() ? with(shard, Kind.FREEZE) : List.of();
    boolean isNews =
        phases.isEmpty()
            ? !serving.isEmpty() || !frozen.isEmpty()
            : !phases.getLast().serving.equals(serving) || !phases.getLast().frozen.equals(frozen);
    if (isNews) {
      phases.add(new Phase(entry.micros(), serving, frozen, ""));
    }
  }

  /** The groups whose last step for a shard was of this kind. */
  private List<Integer> with(int shard, Kind kind) {
    return changesOf(shard).values().stream()
        .filter(step -> step.kind() == kind)
        .map(ShardStep::group)
        .toList();
  }
}
