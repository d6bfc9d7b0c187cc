package labkit.cluster.raft;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import labkit.cluster.RaftGroup;
import labkit.events.ServerId;
import raft.RaftState;

/**
 * Makes a chosen server the next candidate, or the leader, whatever timeouts the solution draws:
 * time passes for this server alone until it asks for votes. So the others notice nothing, and
 * terms stay small.
 */
final class Election {

  private static final Optional<String> DONE = Optional.empty();

  /** How far the server's clock goes ahead in a step. */
  private static final Duration STEP = Duration.ofMillis(10);

  /** How long a step takes, for more steps than most election timeouts need. */
  private static final Duration STEP_TAKES = Duration.ofNanos(10_000);

  private static final int QUICK_STEPS = 100;

  /** The same for later steps: the server's thread may have been held up. */
  private static final Duration SLOW_STEP_TAKES = Duration.ofMillis(1);

  /**
   * Until this step most steps stay quick. Otherwise the heartbeats of a live leader would reset a
   * long election timeout before it expires.
   */
  private static final int MOSTLY_QUICK_STEPS = 600;

  private static final int SLOW_STEP_EVERY = 25;
  private static final int MAX_STEPS = 1000;
  private static final int STEPS_TO_TERM = 10;

  /** Longer than it takes to get votes; shorter than election timeouts. */
  private static final Duration VOTES_TAKE = Duration.ofMillis(50);

  private static final Duration POLL = Duration.ofMillis(1);
  private static final Duration LIMIT = Duration.ofSeconds(5);

  /**
   * After so many elections the others probably refuse their votes because they have heard of a
   * leader (Ongaro's thesis, 4.2.3 and 9.6): then they must hear nothing for some time.
   */
  private static final int ELECTIONS_AMONG_OTHERS = 3;

  private final RaftGroup target;
  private final NetworkActions network;
  private final int id;
  private final int server;

  /**
   * @param id the {@link ServerId} of the chosen server
   */
  Election(RaftGroup target, NetworkActions network, int id) {
    this.target = target;
    this.network = network;
    this.id = id;
    server = ServerId.numberOf(id);
  }

  boolean leads() {
    return network.messageKinds.observeRole(target, server);
  }

  private int term() {
    return target.state(server).map(RaftState::term).orElse(0);
  }

  /** Returns what is wrong if the server does not ask for votes. */
  Optional<String> campaign() throws InterruptedException {
    if (!target.servers().isRunning(server)) {
      return Optional.of("S%d is not running".formatted(id));
    }
    if (leads()) {
      return Optional.of("S%d is already the leader".formatted(id));
    }
    int term = term();
    AtomicInteger asked = network.countVoteRequestsOf(id, term);
    for (int step = 1; step <= MAX_STEPS; step++) {
      target.servers().hasten(server, STEP);
      boolean isQuick =
          step <= QUICK_STEPS || (step <= MOSTLY_QUICK_STEPS && step % SLOW_STEP_EVERY != 0);
      Thread.sleep(isQuick ? STEP_TAKES : SLOW_STEP_TAKES);
      // The messages of some solutions do not tell what they are. And an election that was under
      // way may have made it the leader.
      if (asked.get() > 0 || (step % STEPS_TO_TERM == 0 && (term() > term || leads()))) {
        return DONE;
      }
    }
    return Optional.of(
        ("S%d has not started an election, although it has not heard from a leader for"
                + " %d s by its own clock")
            .formatted(id, STEP.multipliedBy(MAX_STEPS).toSeconds()));
  }

  /** Returns what is wrong if the server does not become the leader. */
  Optional<String> elect() throws InterruptedException {
    long limit = System.nanoTime() + LIMIT.toNanos();
    int elections = 0;
    try {
      while (!leads()) {
        if (System.nanoTime() > limit) {
          return Optional.of(
              ("S%d is not the leader after %d elections; either its log is behind or"
                      + " it cannot reach enough servers")
                  .formatted(id, elections));
        }
        if (elections == ELECTIONS_AMONG_OTHERS) {
          network.loseAllBut(id);
        }
        Optional<String> problem = campaign();
        if (problem.isPresent() && !leads()) {
          return problem;
        }
        elections++;
        awaitVotes();
      }
      return DONE;
    } finally {
      network.loseNone();
    }
  }

  /**
   * Returns as soon as the server leads, or has heard of a newer term. After a pre-vote, its own
   * election begins a newer term, too.
   */
  private void awaitVotes() throws InterruptedException {
    int term = term();
    AtomicInteger asked = network.countVoteRequestsOf(id, term);
    long limit = System.nanoTime() + votesTake();
    while (System.nanoTime() < limit && !leads()) {
      if (asked.get() > 0) {
        term = term();
        asked = network.countVoteRequestsOf(id, term);
        limit = System.nanoTime() + votesTake();
      } else if (term() > term) {
        return;
      }
      Thread.sleep(POLL);
    }
  }

  private long votesTake() {
    return VOTES_TAKE.plus(network.roundTrip()).toNanos();
  }
}
