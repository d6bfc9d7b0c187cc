package labkit.cluster.raft;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import labkit.Requirement;
import labkit.cluster.RaftGroup;
import labkit.events.Plurals;
import raft.RaftState;

/**
 * The servers of a group that have to carry on while the others are away.
 *
 * @param present their numbers within the group
 */
record Majority(RaftGroup group, List<Integer> present) {

  /** Twice what Lab 3 allows, because one of many randomized elections may be unlucky. */
  private static final Duration ELECTION_LIMIT = Requirement.ELECTION.limit().multipliedBy(2);

  private static final Duration POLL = Duration.ofMillis(20);

  static Majority without(RaftGroup group, List<Integer> awayIds) {
    return new Majority(
        group,
        group.servers().all().stream()
            .filter(it -> !awayIds.contains(group.servers().id(it)))
            .toList());
  }

  /** Such as {@code S0 and S1}. */
  String names() {
    return Plurals.list(present.stream().map(it -> "S" + group.servers().id(it)).toList());
  }

  /** Says what is wrong if none of them becomes the leader in time. */
  Optional<String> awaitLeader() throws InterruptedException {
    if (present.size() <= group.servers().size() / 2) {
      return Optional.of("that leaves no majority");
    }
    for (long deadline = System.nanoTime() + ELECTION_LIMIT.toNanos(); !hasLeader(); ) {
      if (System.nanoTime() > deadline) {
        return Optional.of(
            "%s are a connected majority, but have no leader after %d s"
                .formatted(names(), ELECTION_LIMIT.toSeconds()));
      }
      Thread.sleep(POLL);
    }
    return Optional.empty();
  }

  private boolean hasLeader() {
    List<RaftState> states = present.stream().flatMap(it -> group.state(it).stream()).toList();
    int term = states.stream().mapToInt(RaftState::term).max().orElse(0);
    return states.stream().anyMatch(it -> it.isLeader() && it.term() == term);
  }

  /** Catching up comes first, because a new command could wake a thread that missed a signal. */
  void catchUpAndAgree() throws InterruptedException {
    Optional<Guarantees> guarantees = Guarantees.of(group.servers());
    if (guarantees.isPresent()) {
      guarantees.get().checker.checkCatchUp(present);
    }
    group.agreeAmong(present);
  }

  /**
   * The IDs of the servers that owe a client an answer. One that is paused does not, and neither
   * does a leader in the minority.
   */
  List<Integer> responsiveIds() {
    return group.servers().all().stream()
        .filter(it ->
            present.contains(it)
                || !group.servers().isRunning(it)
                || group.state(it).filter(state -> !state.isLeader()).isPresent())
        .map(group.servers()::id)
        .toList();
  }
}
