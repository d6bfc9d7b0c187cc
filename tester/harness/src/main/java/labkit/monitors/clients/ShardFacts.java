package labkit.monitors.clients;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import labkit.events.Event;
import labkit.events.KvOperation;
import labkit.events.ServerId;
import labkit.events.ViolationKind;
import labkit.messages.ShardStep;
import labkit.monitors.facts.Evidence;

/**
 * What the requests to all of Lab 5's groups reveal about one shard. A shard moves in three steps:
 * the old group freezes it, the new group installs it, and the old group deletes it. A group
 * confirms a step by replying OK. A "num" is a configuration number.
 */
final class ShardFacts {

  /** The value of {@link #refusedSinceNanos} while some group serves the shard. */
  static final long NOT_REFUSED = -1;

  record Moment(int server, long eventNumber, long nanos) {

    /** Creates evidence located at this server and time. */
    Evidence evidence(ViolationKind kind, Object... headlineArgs) {
      return Evidence.of(kind, headlineArgs).involving(server).since(nanos);
    }
  }

  /** A migration step that a group has received or confirmed. */
  record StepRecord(ShardStep step, Event.Sent request, Moment at, int replyBytes) {
    boolean is(ShardStep.Kind kind, int group) {
      return step.kind() == kind && step.group() == group;
    }

    /** Creates evidence against this step, whose headline names its group and its shard. */
    Evidence evidence(ViolationKind kind) {
      return at.evidence(kind, step.group(), step.shard());
    }
  }

  record ConfirmedPut(KvOperation put, int server, long eventNumber) {

    int group() {
      return ServerId.groupOf(server);
    }
  }

  final int number; // of the shard

  final List<StepRecord> confirmedSteps = new ArrayList<>();

  /** Every install that arrived, including rejected ones. */
  final List<StepRecord> deliveredInstalls = new ArrayList<>();

  /** By group, the newest configuration for which it was sent a step. */
  final Map<Integer, Integer> newestRequestedNums = new HashMap<>();

  /** The RPC numbers of the steps that a group has rejected as stale. */
  final Set<Long> rejectedRpcs = new HashSet<>();

  final Map<String, ConfirmedPut> latestPuts = new HashMap<>(); // by key

  /** The last group to serve the shard, or -1. */
  int servingGroup = -1;

  // The events that delivered and answered the last request that was served.
  long lastServedRequestEventNumber;
  long lastServedReplyEventNumber;

  /** When groups began refusing the shard's keys, by replying ErrWrongGroup. */
  long refusedSinceNanos = NOT_REFUSED;

  int refusingGroup; // the last group to refuse a key

  /** Whether the last server to refuse a key had applied nothing since a restart. */
  boolean isRefusedBeforeFirstApply;

  ShardFacts(int number) {
    this.number = number;
  }

  void onStepRequested(ShardStep step) {
    newestRequestedNums.merge(step.group(), step.configNum(), Math::max);
  }

  /** The confirmed steps of this kind, in the order of their confirmation. */
  Stream<StepRecord> confirmed(ShardStep.Kind kind) {
    return confirmedSteps.stream().filter(it -> it.step.kind() == kind);
  }

  private Stream<StepRecord> confirmedBy(int group) {
    return confirmedSteps.stream().filter(it -> it.step.group() == group);
  }

  /** The newest configuration's last confirmed freeze or install. */
  Optional<StepRecord> lastMove() {
    return lastMove(confirmedSteps.stream());
  }

  /** If the shard is frozen, the first freeze that was confirmed since its last install. */
  Optional<StepRecord> firstFreeze() {
    if (lastMove().filter(last -> last.step.kind() == ShardStep.Kind.FREEZE).isEmpty()) {
      return Optional.empty();
    }
    int installedNum =
        confirmed(ShardStep.Kind.INSTALL).mapToInt(it -> it.step.configNum()).max().orElse(0);
    return confirmed(ShardStep.Kind.FREEZE)
        .filter(it -> it.step.configNum() > installedNum)
        .findFirst();
  }

  /** The freeze or install that determined the owner before this configuration. */
  Optional<ShardStep> lastMoveBefore(int num) {
    return lastMove(confirmedSteps.stream().filter(confirmed -> confirmed.step.configNum() < num))
        .map(StepRecord::step);
  }

  private static Optional<StepRecord> lastMove(Stream<StepRecord> steps) {
    return newest(steps.filter(confirmed -> confirmed.step.kind() != ShardStep.Kind.DELETE));
  }

  /** The newest configuration's last step. A later stale step gets an OK but has no effect. */
  private static Optional<StepRecord> newest(Stream<StepRecord> steps) {
    return steps.reduce(
        (last, next) -> next.step.configNum() < last.step.configNum() ? last : next);
  }

  Optional<StepRecord> lastStep(int group) {
    return newest(confirmedBy(group));
  }

  /** The freeze that the group confirmed before this event, unless the shard has since returned. */
  Optional<StepRecord> freezeBefore(int group, long eventNumber) {
    return lastMove(confirmedBy(group))
        .filter(last -> last.is(ShardStep.Kind.FREEZE, group) && last.at.eventNumber < eventNumber)
        .filter(last ->
            deliveredInstalls.stream()
                .noneMatch(install ->
                    install.step.group() == group && install.at.eventNumber > last.at.eventNumber));
  }

  /**
   * A step for an older configuration that the group confirmed after it installed the shard, and
   * after it last served it. Empty unless the group has owned the shard since before this event.
   */
  Optional<StepRecord> staleStepSinceInstall(int group, long eventNumber) {
    return lastMove()
        .filter(last -> last.is(ShardStep.Kind.INSTALL, group) && last.at.eventNumber < eventNumber)
        .filter(last -> newestRequestedNums.getOrDefault(group, 0) <= last.step.configNum())
        .map(this::firstConfirmation)
        .flatMap(install ->
            confirmedBy(group)
                .filter(it -> it.at.eventNumber > install.at.eventNumber)
                .filter(it -> it.at.eventNumber > lastServedRequestEventNumber)
                .filter(it -> it.step.configNum() < install.step.configNum())
                // An install is the least likely step to take a shard away.
                .min(Comparator.comparing(it -> it.step.kind() == ShardStep.Kind.INSTALL)));
  }

  /** Repeating a step changes nothing, so only its first confirmation matters. */
  private StepRecord firstConfirmation(StepRecord known) {
    return confirmedSteps.stream()
        .filter(it -> it.step.equals(known.step))
        .findFirst()
        .orElse(known);
  }

  /** Whether the group had already confirmed a step for a newer configuration. */
  boolean isStale(StepRecord install) {
    return confirmedBy(install.step.group())
        .filter(it -> it.step.configNum() > install.step.configNum())
        .anyMatch(it -> it.at.eventNumber < install.at.eventNumber);
  }

  /** The repeated freeze that gave this install less data than an earlier install had. */
  Optional<StepRecord> refreezeWithLessData(StepRecord install) {
    List<StepRecord> freezes =
        freezesFor(install).filter(it -> it.at.eventNumber < install.at.eventNumber).toList();
    boolean hasLessData =
        install.request.request().size() < firstConfirmation(install).request.request().size();
    return freezes.stream()
        .filter(it -> hasLessData && it.replyBytes < freezes.getFirst().replyBytes)
        .findFirst();
  }

  /** The confirmed freezes for the same configuration, one of which supplied the data. */
  Stream<StepRecord> freezesFor(StepRecord install) {
    int num = install.step.configNum();
    return confirmed(ShardStep.Kind.FREEZE).filter(it -> it.step.configNum() == num);
  }

  boolean isOwnedByOtherThan(int group) {
    return lastMove()
        .filter(last -> last.step.kind() == ShardStep.Kind.INSTALL && last.step.group() != group)
        .isPresent();
  }

  /** Whether the group that confirmed the Put had already frozen the shard for this install. */
  boolean isAfterFreeze(ConfirmedPut put, StepRecord install) {
    return freezesFor(install)
        .anyMatch(it -> it.step.group() == put.group() && it.at.eventNumber < put.eventNumber);
  }

  /**
   * The install that replaced a Put with the value and version that {@code reader}, a group, later
   * found. An install without a reply may still have been executed, but a confirmed one is
   * likelier.
   */
  Optional<StepRecord> installThatDelivered(
      ConfirmedPut lost, int reader, Optional<String> value, long version) {
    return deliveredInstalls.stream()
        .filter(it -> it.at.eventNumber > lost.eventNumber)
        .filter(it -> !rejectedRpcs.contains(it.request.rpc()))
        // A late install at a third group cannot have touched the Put.
        .filter(it ->
            it.step.group() == reader
                || it.step.group() == lost.group()
                || !(isStale(it) || isRepeated(it)))
        .filter(it -> ShardStep.containsKeyVersion(it.request, lost.put.key(), value, version))
        .min(Comparator.comparing(it -> !isConfirmed(it)));
  }

  private boolean isConfirmed(StepRecord delivered) {
    return confirmedSteps.stream().anyMatch(it -> it.request.rpc() == delivered.request.rpc());
  }

  /** Whether the group had confirmed the same step before. */
  boolean isRepeated(StepRecord later) {
    return confirmedSteps.stream()
        .anyMatch(it -> it.step.equals(later.step) && it.at.eventNumber < later.at.eventNumber);
  }
}
