package labkit.cluster.scripts;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import labkit.cluster.RaftGroup;
import labkit.events.Plurals;
import labkit.events.ServerId;
import labkit.simulator.ThreadStall;
import raft.RaftState;

/**
 * Makes a chosen server the next candidate or the leader, whatever random timeouts the solution
 * picks. It advances that server's clock until the server requests votes. The other clocks are left
 * alone, so no other server times out because of this, and terms stay low.
 *
 * @param serverId unique across groups; see {@link ServerId}
 */
record Election(RaftGroup group, ScriptedNetwork network, int serverId) {

  private static final Optional<String> NO_ERROR = Optional.empty();

  /** Each step advances the server's clock by this much and then sleeps. */
  private static final Duration CLOCK_STEP = Duration.ofMillis(10);

  /** How long a quick step sleeps: so briefly that almost no time passes for the others. */
  private static final Duration QUICK_STEP_SLEEP = Duration.ofNanos(10_000);

  /** The first steps are all quick, and cover most election timeouts (1 s of server time). */
  private static final int QUICK_STEPS = 100;

  /** How long a slow step sleeps: long enough for a delayed thread of the server to run. */
  private static final Duration SLOW_STEP_SLEEP = Duration.ofMillis(1);

  /**
   * Up to this step, only one step in {@link #SLOW_STEP_EVERY} is slow. Otherwise the heartbeats of
   * a live leader would reset a long election timeout before it expires.
   */
  private static final int MOSTLY_QUICK_STEPS = 600;

  private static final int SLOW_STEP_EVERY = 25;
  private static final int MAX_STEPS = 1000;

  /** More than the longest election timeout that Lab 3 allows. */
  private static final int STEPS_PER_TIMEOUT = 200;

  private static final int CHECK_TERM_EVERY = 10;

  /** Longer than it takes to collect votes, but shorter than any election timeout. */
  private static final Duration VOTE_WAIT = Duration.ofMillis(50);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(1);
  private static final Duration ELECT_TIMEOUT = Duration.ofSeconds(5);

  /**
   * After this many failed elections, the others are probably denying their votes because they have
   * a live leader (Ongaro's thesis, §4.2.3 and §9.6). This class then drops the other servers'
   * requests until the election is over.
   */
  private static final int ELECTIONS_BEFORE_SILENCING = 3;

  private int numberInGroup() {
    return ServerId.numberOf(serverId);
  }

  boolean isLeader() {
    return network.messageKinds.pollIsLeader(group, numberInGroup());
  }

  private int term() {
    return group.state(numberInGroup()).map(RaftState::term).orElse(0);
  }

  /** Makes the server request votes, or returns an error message. */
  Optional<String> campaign() throws InterruptedException {
    if (!group.servers().isRunning(numberInGroup())) {
      return Optional.of("S%d is not running".formatted(serverId));
    }
    if (isLeader()) {
      return Optional.of("S%d is already the leader".formatted(serverId));
    }
    int term = term();
    AtomicInteger newVoteRequests = network.countVoteRequestsOf(serverId, term);
    for (int step = 1; step <= MAX_STEPS; step++) {
      group.servers().hasten(numberInGroup(), CLOCK_STEP); // advances its clock
      boolean isQuick =
          step <= QUICK_STEPS || (step <= MOSTLY_QUICK_STEPS && step % SLOW_STEP_EVERY != 0);
      Thread.sleep(isQuick ? QUICK_STEP_SLEEP : SLOW_STEP_SLEEP);
      // Also check the term, since some solutions' messages are unrecognizable, and the role, since
      // an election that was already under way may have succeeded.
      if (newVoteRequests.get() > 0
          || (step % CHECK_TERM_EVERY == 0 && (term() > term || isLeader()))) {
        return NO_ERROR;
      }
      if (step == STEPS_PER_TIMEOUT && ThreadStall.isInProgress()) {
        return NO_ERROR; // the stalled thread may be about to start the election
      }
    }
    return Optional.of(
        "S%d has not started an election, although its clock was advanced by %d s"
            .formatted(serverId, CLOCK_STEP.multipliedBy(MAX_STEPS).toSeconds()));
  }

  /**
   * Like {@link #elect}, but drops all the other servers' requests, so no log changes meanwhile.
   */
  Optional<String> electUnopposed() throws InterruptedException {
    network.silenceAllBut(serverId);
    return elect();
  }

  /** Makes the server the leader, or returns an error message. */
  Optional<String> elect() throws InterruptedException {
    long deadline = System.nanoTime() + ELECT_TIMEOUT.toNanos();
    int elections = 0;
    try {
      while (!isLeader()) {
        if (System.nanoTime() > deadline) {
          return Optional.of(
              "S%d is not the leader after %s"
                  .formatted(serverId, Plurals.of(elections, "attempt", "attempts")));
        }
        if (elections == ELECTIONS_BEFORE_SILENCING) {
          network.silenceAllBut(serverId);
        }
        Optional<String> problem = campaign();
        if (problem.isPresent() && !isLeader()) {
          return problem;
        }
        elections++;
        awaitVotes();
      }
      return NO_ERROR;
    } finally {
      network.stopSilencing();
    }
  }

  /**
   * Waits until the server leads, learns of a later term or runs out of time. After a pre-vote, its
   * own election also raises the term, which restarts the wait.
   */
  private void awaitVotes() throws InterruptedException {
    int term = term();
    AtomicInteger newVoteRequests = network.countVoteRequestsOf(serverId, term);
    long deadline = System.nanoTime() + voteWaitNanos();
    while (System.nanoTime() < deadline && !isLeader()) {
      if (newVoteRequests.get() > 0) {
        term = term();
        newVoteRequests = network.countVoteRequestsOf(serverId, term);
        deadline = System.nanoTime() + voteWaitNanos();
      } else if (term() > term) {
        return;
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  private long voteWaitNanos() {
    return VOTE_WAIT.plus(network.roundTrip()).toNanos();
  }
}
