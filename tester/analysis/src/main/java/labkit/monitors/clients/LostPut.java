package labkit.monitors.clients;

import java.util.Optional;
import labkit.monitors.clients.ShardFacts.Done;
import labkit.monitors.clients.ShardFacts.Moment;
import labkit.monitors.clients.ShardFacts.Stored;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Evidence;

/**
 * Explains why an operation does not find the newest Put of its key.
 *
 * @param request that of the operation, which was answered {@code at} that moment
 * @param value what it has found; empty if it was a Put
 */
record LostPut(
    ShardFacts shard,
    Stored newest,
    ClientExchange request,
    Moment at,
    Optional<String> value,
    long version) {

  /**
   * Finds what has lost the Put. The details, if there are any, say what a student should look at.
   *
   * @param restart the last restart of the group since the Put
   * @param unread may have moved the shard, too
   */
  Evidence cause(Optional<Moment> restart, UnreadRequests unread) {
    int number = shard.number;
    int group = request.group();
    String key = newest.put().key();
    if (!unread.areThere() && shard.freezeBefore(group, request.deliveredAt()).isPresent()) {
      return at.shows("group %d answers a Get after it has frozen the shard", group);
    }
    Optional<Done> install = shard.installOf(key, value, version, newest.event());
    Optional<Evidence> ofInstall = install.flatMap(this::ofInstall);
    if (ofInstall.isPresent()) {
      return ofInstall.get();
    }
    Optional<String> repeated = unread.repeatedSince(group, newest.event(), key);
    if (repeated.isPresent()) {
      return at.shows(
          "group %d goes back to an old version of shard %d after %s has come again",
          group, number, repeated.get());
    }
    if (newest.group() != group && unread.areThere() && install.isEmpty()) {
      return at.shows(
              "group %d serves shard %d without a Put that group %d has executed",
              group, number, newest.group())
          .because(
              "; was it executed after the data were copied, or is the shard still group %d's?",
              newest.group());
    }
    boolean isSameValue = value.filter(newest.put().value()::equals).isPresent();
    if (!isSameValue && newest.group() != group) {
      return inMove(install);
    }
    // The Put need not be lost: the group may find it again, as a leader does that has restarted.
    String what =
        isSameValue
            ? "group %d counts the versions of shard %d anew%s"
            : "group %d goes back to an old version of shard %d%s";
    return restart
        .orElse(at)
        .shows(what, group, number, restart.isPresent() ? " after a restart" : "");
  }

  /** What is wrong with the install that has brought the old version; empty if nothing is. */
  private Optional<Evidence> ofInstall(Done install) {
    if (shard.isOld(install)) {
      return Optional.of(of(install, "group %d installs shard %d for an old configuration"));
    }
    if (!shard.isRepeated(install)) {
      return Optional.empty();
    }
    return Optional.of(
        shard
            .emptyFreeze(install)
            .map(empty ->
                of(empty, "group %d gives shard %d away again after it has deleted the data"))
            .orElse(of(install, "group %d installs shard %d twice, and loses newer values")));
  }

  private Evidence of(Done done, String ofGroupAndShard) {
    return done.at().shows(ofGroupAndShard, done.step().group(), shard.number);
  }

  private Evidence inMove(Optional<Done> install) {
    if (install.filter(arrival -> shard.isAfterFreeze(newest, arrival)).isPresent()) {
      return at.shows("group %d executes a Put after it has frozen the shard", newest.group());
    }
    return install
        .map(Done::at)
        .orElse(at)
        .shows(
            "shard %d loses a Put on its way from group %d to group %d",
            shard.number, newest.group(), request.group())
        .because(
            install.isPresent()
                ? "; the move was without it: was it executed after the freeze?"
                : "");
  }
}
