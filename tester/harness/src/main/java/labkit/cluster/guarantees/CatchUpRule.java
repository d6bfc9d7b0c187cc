package labkit.cluster.guarantees;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import labkit.Requirement;
import labkit.cluster.CheckFailedError;
import labkit.cluster.environment.CalmPeriod;
import labkit.cluster.guarantees.ObservedGroup.Server;

/**
 * Once the faults have ended, every voter applies whatever a stable leader has applied, or has
 * accepted in its term, without the help of a new command.
 *
 * <p>Nothing more can be demanded: a new leader may not commit older entries until it has one of
 * its own (§5.4.2), even if a follower has already applied them.
 *
 * @param among the servers to check, which must all be able to reach each other
 */
record CatchUpRule(ObservedGroup group, SafetyRules safety, Collection<Integer> among) {

  private static final Duration DEADLINE = Requirement.AGREEMENT.limit();

  /**
   * Servers that are still electing or advancing after this long are left to the test's final
   * agreement, whose own deadline a longer wait would extend.
   */
  private static final Duration SETTLING_TIME = Duration.ofSeconds(3);

  private static final Duration POLL = Duration.ofMillis(10);

  /** A server that has applied less than {@code goal}, which the leader of a term has reached. */
  private record Lag(int leader, int term, int goal, int server, int applied) {}

  void check() throws InterruptedException {
    if (isCaughtUp() || !group.hasTimeToWait()) {
      return;
    }
    group.cluster.run().step("waiting for the servers to catch up without a new command");
    try (CalmPeriod _ = CalmPeriod.begin()) {
      long settledNanos = group.nowNanos() + SETTLING_TIME.toNanos();
      Optional<Lag> lag = Optional.empty();
      long sinceNanos = 0;
      while (!isCaughtUp()) {
        Optional<Lag> latest = leader().flatMap(this::lagBehind);
        if (latest.isEmpty() || !latest.equals(lag)) {
          if (group.nowNanos() > settledNanos) {
            return;
          }
          lag = latest;
          sinceNanos = group.nowNanos();
        } else if (group.nowNanos() - sinceNanos > deadline(latest.get()).toNanos()) {
          throw fail(latest.get());
        }
        Thread.sleep(POLL);
      }
    }
  }

  private Duration deadline(Lag lag) {
    return group.cluster.run().backtracking().extend(DEADLINE, lag.term, lag.goal, lag.applied);
  }

  private boolean isCaughtUp() {
    // Without a leader, there is no need to wait for one if it could have nothing to pass on.
    return !safety.isStartInProgress()
        && leader()
            .map(leader -> lagBehind(leader).isEmpty())
            .orElseGet(() -> {
              int highest = voters().stream().mapToInt(it -> it.lastCommand).max().orElse(0);
              return voters().stream().allMatch(it -> it.applied >= highest);
            });
  }

  private List<Server> voters() {
    return group.voters.stream()
        .filter(number -> among.contains(number) && !group.possiblyRemoved.contains(number))
        .map(group::server)
        .filter(server -> server.isRunning)
        .toList();
  }

  /** The leader of the highest term that any voter knows. */
  private Optional<Server> leader() {
    int term = voters().stream().mapToInt(it -> it.state.term()).max().orElse(0);
    return group.servers.stream()
        .filter(it -> among.contains(it.number))
        .filter(it -> it.isRunning && it.state.isLeader() && it.state.term() >= term)
        .max(Comparator.comparingInt(it -> it.state.term()));
  }

  private Optional<Lag> lagBehind(Server leader) {
    int term = leader.state.term();
    int goal = Math.max(leader.lastCommand, leader.acceptedInTerm());
    return voters().stream()
        .filter(it -> it.applied < goal)
        .min(Comparator.comparingInt(it -> it.applied))
        .map(it -> new Lag(leader.number, term, goal, it.number, it.applied));
  }

  private CheckFailedError fail(Lag lag) {
    return CheckFailedError.fatal(
        "S%d, the leader of term %d, has %s index %d, but after %d s without faults or new"
            + " commands, S%d has applied %s",
        lag.leader,
        lag.term,
        group.server(lag.leader).lastCommand < lag.goal ? "accepted a command at" : "applied",
        lag.goal,
        deadline(lag).toSeconds(),
        lag.server,
        lag.applied == 0 ? "nothing since it started" : "nothing beyond index " + lag.applied);
  }
}
