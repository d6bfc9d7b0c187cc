package labkit.monitors.clients;

import java.util.Optional;
import labkit.events.ViolationKind;
import labkit.monitors.clients.ShardFacts.ConfirmedPut;
import labkit.monitors.clients.ShardFacts.Moment;
import labkit.monitors.clients.ShardFacts.StepRecord;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Evidence;

/**
 * Explains why an operation on a Lab 5 shard did not see the latest Put to its key. A shard moves
 * in three steps: the old group freezes it, the new group installs it, and the old group deletes
 * it.
 *
 * @param latestPut the Put that the operation should have seen
 * @param answeredAt when and where the request was answered
 * @param value the value that the operation found if it is a Get; empty if it is a Put
 * @param version the version that the operation found
 */
record LostPut(
    ShardFacts shard,
    ConfirmedPut latestPut,
    ClientExchange request,
    Moment answeredAt,
    Optional<String> value,
    long version) {

  /**
   * Finds what lost the Put. Any explanation ({@code because}) in the result starts with "; ",
   * because the caller appends it to its own.
   *
   * @param restart the group's last restart since the Put
   * @param customRequests the solution's own RPCs, which may move shards unobserved
   */
  Evidence diagnose(Optional<Moment> restart, CustomShardRequests customRequests) {
    int group = request.group();
    String key = latestPut.put().key();
    Optional<StepRecord> install = shard.installThatDelivered(latestPut, group, value, version);
    Optional<Evidence> installBug = install.flatMap(this::diagnoseInstall);
    if (installBug.isPresent()) {
      return installBug.get();
    }
    Optional<String> duplicatedRpc =
        customRequests.methodOfRequestSpanning(group, latestPut.eventNumber(), key);
    if (duplicatedRpc.isPresent()) {
      return answeredAt
          .evidence(
              ViolationKind.SHARD_REVERTED_BY_DUPLICATE, group, shard.number, duplicatedRpc.get())
          .inferred();
    }
    if (latestPut.group() != group && customRequests.hasAny() && install.isEmpty()) {
      return answeredAt.evidence(
          ViolationKind.SHARD_SERVED_WITHOUT_PUT, group, shard.number, latestPut.group());
    }
    boolean isSameValue = value.filter(latestPut.put().value()::equals).isPresent();
    if (!isSameValue && latestPut.group() != group) {
      return diagnoseMove(install);
    }
    // The Put may only be temporarily missing, as when a restarted leader replays its log.
    // A restart cannot have damaged a shard that arrived after it.
    long arrival = install.map(step -> step.at().eventNumber()).orElse(0L);
    if (restart.isPresent() && restart.get().eventNumber() > arrival) {
      ViolationKind kind =
          isSameValue
              ? ViolationKind.SHARD_VERSIONS_RESET_BY_RESTART
              : ViolationKind.SHARD_REVERTED_BY_RESTART;
      return restart.get().evidence(kind, group, shard.number).inferred();
    }
    // Another replica, such as a deposed leader, may never have had the Put.
    if (!isSameValue && latestPut.server() != request.server) {
      return answeredAt.evidence(
          ViolationKind.SHARD_COPY_OUTDATED, request.server, shard.number, latestPut.server());
    }
    ViolationKind kind =
        isSameValue ? ViolationKind.SHARD_VERSIONS_RESET : ViolationKind.SHARD_REVERTED;
    return answeredAt.evidence(kind, group, shard.number);
  }

  /** What was wrong with the install that delivered the old version, if anything. */
  private Optional<Evidence> diagnoseInstall(StepRecord install) {
    if (shard.isStale(install)) {
      return Optional.of(install.evidence(ViolationKind.STALE_INSTALL));
    }
    if (!shard.isRepeated(install)) {
      return Optional.empty();
    }
    return Optional.of(
        shard
            .refreezeWithLessData(install)
            .map(freeze -> freeze.evidence(ViolationKind.SHARD_HANDED_OVER_AFTER_DELETE))
            .orElse(install.evidence(ViolationKind.INSTALL_NOT_IDEMPOTENT)));
  }

  private Evidence diagnoseMove(Optional<StepRecord> install) {
    if (install.filter(arrival -> shard.isAfterFreeze(latestPut, arrival)).isPresent()) {
      return answeredAt.evidence(
          ViolationKind.FROZEN_SHARD_WRITTEN, latestPut.group(), shard.number);
    }
    return install
        .map(StepRecord::at)
        .orElse(answeredAt)
        .evidence(ViolationKind.PUT_LOST_IN_MOVE, shard.number, latestPut.group(), request.group())
        .because(install.isPresent() ? "; the moved data lacked that Put" : "");
  }
}
