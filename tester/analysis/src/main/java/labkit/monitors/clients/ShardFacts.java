package labkit.monitors.clients;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import labkit.events.Event;
import labkit.events.ViolationKind;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.KvOperation;
import labkit.timeline.ShardStep;

/** What the requests to all groups have told about one shard. */
final class ShardFacts {

  /** {@link #refusedNanos} while a group serves the shard. */
  static final long NEVER = -1;

  /** A moment of the run, at a server. */
  record Moment(int server, long event, long nanos) {

    /** Evidence of what went wrong then and there. */
    Evidence shows(ViolationKind kind, Object... values) {
      return Evidence.of(kind, values).at(server).since(nanos);
    }
  }

  /** A step of a move that a group was asked for, or has confirmed with a reply of this size. */
  record Done(ShardStep step, Event.Sent request, Moment at, int replyBytes) {
    boolean is(ShardStep.Kind kind, int group) {
      return step.kind() == kind && step.group() == group;
    }
  }

  /** A Put that a group has confirmed. */
  record Stored(KvOperation put, int group, long event) {}

  final int number;

  /** The steps that groups have confirmed. */
  final List<Done> steps = new ArrayList<>();

  /** Installs that have arrived, also those that were refused. */
  final List<Done> installs = new ArrayList<>();

  /** By group: the newest change of which a request was sent to it. */
  final Map<Integer, Integer> newestAsked = new HashMap<>();

  /** By controller and group: the newest change for which it has asked to freeze the shard. */
  private final Map<Integer, Map<Integer, Integer>> newestFreezes = new TreeMap<>();

  /** By key. */
  final Map<String, Stored> newest = new HashMap<>();

  /** The group that has answered last; when it was asked, and when it has answered. */
  int servedBy = -1;

  long servedSince;
  long servedAt;

  /** Since when all groups refuse its keys. */
  long refusedNanos = NEVER;

  /** The group that has refused them last. */
  int refusedBy;

  /** Whether its server had executed nothing since its start. */
  boolean isRefusedByIdle;

  ShardFacts(int number) {
    this.number = number;
  }

  /** A controller has sent a request for this step. */
  void isAsked(ShardStep step, int controller) {
    newestAsked.merge(step.group(), step.num(), Math::max);
    if (step.kind() == ShardStep.Kind.FREEZE) {
      newestFreezes
          .computeIfAbsent(controller, _ -> new TreeMap<>())
          .merge(step.group(), step.num(), Math::max);
    }
  }

  /**
   * The group that a controller takes for the owner of the shard since a move, though it is not.
   */
  Optional<Integer> wrongOwner(ShardStep last) {
    return newestFreezes.values().stream()
        .filter(ofOne -> ofOne.getOrDefault(last.group(), 0) <= last.num())
        .flatMap(ofOne -> ofOne.entrySet().stream())
        .filter(freeze -> freeze.getValue() > last.num())
        .filter(freeze -> !wasInstalled(freeze.getKey(), last.num(), freeze.getValue()))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** Whether a group was asked to install the shard for a change between these two. */
  private boolean wasInstalled(int group, int after, int before) {
    return installs.stream()
        .map(Done::step)
        .anyMatch(step -> step.group() == group && step.num() > after && step.num() < before);
  }

  /** The step that decides who has the shard. */
  Optional<Done> lastMove() {
    return lastMove(steps.stream());
  }

  /** If no group serves the shard: the first confirmed freeze since one has. */
  Optional<Done> firstFreeze() {
    int served =
        steps.stream()
            .map(Done::step)
            .filter(step -> step.kind() == ShardStep.Kind.INSTALL)
            .mapToInt(ShardStep::num)
            .max()
            .orElse(0);
    return lastMove()
        .filter(last -> last.step.kind() == ShardStep.Kind.FREEZE)
        .flatMap(_ ->
            steps.stream()
                .filter(done -> done.step.kind() == ShardStep.Kind.FREEZE)
                .filter(done -> done.step.num() > served)
                .findFirst());
  }

  /** The step that decided who had the shard before a change. */
  Optional<ShardStep> lastMoveBefore(int num) {
    return lastMove(steps.stream().filter(done -> done.step.num() < num)).map(Done::step);
  }

  private static Optional<Done> lastMove(Stream<Done> steps) {
    return newest(steps.filter(done -> done.step.kind() != ShardStep.Kind.DELETE));
  }

  /** The last step of the newest change: a group may say OK to old ones, and do nothing. */
  private static Optional<Done> newest(Stream<Done> steps) {
    return steps.reduce((last, next) -> next.step.num() < last.step.num() ? last : next);
  }

  /** The newest step that a group has confirmed. */
  Optional<Done> lastStep(int group) {
    return newest(steps.stream().filter(done -> done.step.group() == group));
  }

  /** The freeze after which a group was asked at some event, unless the shard has come back. */
  Optional<Done> freezeBefore(int group, long event) {
    return lastMove(steps.stream().filter(done -> done.step.group() == group))
        .filter(last -> last.is(ShardStep.Kind.FREEZE, group) && last.at.event < event)
        .filter(last ->
            installs.stream()
                .noneMatch(
                    install -> install.step.group() == group && install.at.event > last.at.event));
  }

  /**
   * The step of an old change that has taken the shard from a group, which had installed it before
   * the client asked.
   */
  Optional<Done> oldStepSinceInstall(int group, long event) {
    Optional<Done> install =
        lastMove()
            .filter(last -> last.is(ShardStep.Kind.INSTALL, group) && last.at.event < event)
            .filter(last -> newestAsked.getOrDefault(group, 0) <= last.step.num())
            .map(this::firstOf);
    return install.flatMap(has ->
        steps.stream()
            .filter(done -> done.step.group() == group && done.at.event > has.at.event)
            .filter(done -> done.step.num() < has.step.num())
            .findFirst());
  }

  /** The first time that a step was confirmed: it may come again, and then changes nothing. */
  private Done firstOf(Done step) {
    return steps.stream().filter(done -> done.step.equals(step.step)).findFirst().orElse(step);
  }

  /** Whether the group had confirmed a step of a newer change before. */
  boolean isOld(Done install) {
    return steps.stream()
        .anyMatch(done ->
            done.step.group() == install.step.group()
                && done.step.num() > install.step.num()
                && done.at.event < install.at.event);
  }

  /** The freeze for an install that has returned fewer data than the same freeze before. */
  Optional<Done> emptyFreeze(Done install) {
    List<Done> freezes =
        steps.stream()
            .filter(done ->
                done.step.kind() == ShardStep.Kind.FREEZE
                    && done.step.num() == install.step.num()
                    && done.at.event < install.at.event)
            .toList();
    return freezes.stream()
        .filter(done -> done.replyBytes < freezes.getFirst().replyBytes)
        .findFirst();
  }

  /** Whether another group than this one has the shard. */
  boolean isElsewhere(int group) {
    return lastMove()
        .filter(last -> last.step.kind() == ShardStep.Kind.INSTALL && last.step.group() != group)
        .isPresent();
  }

  /** Whether a group has confirmed a Put only after it had frozen the shard. */
  boolean isAfterFreeze(Stored put, Done install) {
    return steps.stream()
        .anyMatch(done ->
            done.is(ShardStep.Kind.FREEZE, put.group)
                && done.step.num() == install.step.num()
                && done.at.event < put.event);
  }

  /** The install after some event that has brought a group what it has of a key now. */
  Optional<Done> installOf(String key, Optional<String> value, long version, long sinceEvent) {
    return installs.stream()
        .filter(install -> install.at.event > sinceEvent)
        .filter(install -> ShardStep.hasBrought(install.request, key, value, version))
        .findFirst();
  }

  /** Whether the group had confirmed the same step before. */
  boolean isRepeated(Done install) {
    return steps.stream()
        .anyMatch(done -> done.step.equals(install.step) && done.at.event < install.at.event);
  }
}
