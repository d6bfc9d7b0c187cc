package labkit.cluster.guarantees;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import labkit.cluster.Cluster;
import labkit.cluster.ServerGroup;
import labkit.cluster.ServerObserver;
import labkit.cluster.TestRun;
import org.apache.commons.lang3.function.FailableRunnable;
import raft.Persister;
import raft.RaftPeer;
import raft.RaftState;
import raft.StartResult;

/**
 * Observes one group of servers, and applies the rules of this package to it.
 *
 * <p>If a rule crashes, the checks stop and the run is undecided. The exception would otherwise
 * reach the solution's thread or the test's, and fail the run.
 *
 * <p>Threading: needs no lock, because the simulator never preempts the kit's code.
 */
public final class GuaranteeChecker implements ServerObserver {
  private static final List<Duration> CLOSE_POLLS =
      List.of(Duration.ZERO, Duration.ofNanos(100_000), Duration.ofNanos(400_000));

  public final ObservedGroup group;
  public final SizeRule size;
  private final SafetyRules safety;
  private final DurabilityRule durability;
  private boolean hasCrashed;

  /** Carries an exception of the solution's own past the guard, because it is not our crash. */
  static final class SolutionException extends RuntimeException {
    private final RuntimeException thrown;

    SolutionException(RuntimeException thrown) {
      this.thrown = thrown;
    }
  }

  public GuaranteeChecker(Cluster cluster) {
    group = new ObservedGroup(cluster);
    safety = new SafetyRules(group);
    durability = new DurabilityRule(group);
    size = new SizeRule(group);
  }

  public void checkCatchUp(Collection<Integer> among) throws InterruptedException {
    guard(() -> {
      new CatchUpRule(group, safety, among).check();
      size.check(among);
    });
  }

  /**
   * Polls a server's state closely for a moment, because its stalled thread is about to resume. A
   * term that the thread writes back may last only until the next message arrives.
   */
  public void watchClosely(int server) {
    ServerGroup servers = group.cluster.servers();
    var _ =
        group
            .cluster
            .run()
            .fork(
                "state poller",
                () -> {
                  for (Duration pause : CLOSE_POLLS) {
                    Thread.sleep(pause);
                    Optional<RaftState> _ = servers.raftState(server);
                  }
                  return server; // unused, but fork() needs a result
                });
  }

  public void onKill(int server) {
    group.cluster.run().requirements().ifPresent(it -> it.onKill(server));
    group.server(server).isRunning = false;
  }

  public void onStartCalled(Object command) {
    guard(() -> safety.onStartCalled(command));
  }

  /** The result is empty if the server was not running, or crashed during the call. */
  public void onStartEnded(int server, Object command, Optional<StartResult> result) {
    guard(() -> safety.onStartEnded(server, command, result));
  }

  /** Raft has delivered a snapshot, and claims that its last entry has this term. */
  public void onSnapshotTerm(int server, int index, int term) {
    guard(() -> safety.onSnapshotTerm(server, index, term));
  }

  @Override
  public void onStart(int server, Persister disk) {
    guard(() -> {
      group.onStart(server, disk);
      size.onStart(group.server(server));
    });
  }

  @Override
  public void onStop(int server) {
    guard(() -> group.server(server).isRunning = false);
  }

  @Override
  public RaftState readState(int server, RaftPeer raft) {
    // Calls may overlap, so this one is ordered only after those that have already returned.
    ObservedGroup.Server observed = group.server(server);
    int earlierTerm = observed.state.term();
    RaftState state = raft.getState();
    if (state != null && observed.isRunning) {
      guard(() -> safety.onState(observed, raft, state, earlierTerm));
    } else if (state != null && state.term() < earlierTerm) {
      // After kill(), the result is meaningless, and the monitors would take it for a lost term.
      return new RaftState(earlierTerm, false);
    }
    return state;
  }

  @Override
  public void onCommand(int server, int index, Object command) {
    guard(() -> {
      durability.onCommand(server, index, command);
      safety.onCommand(server, index, command);
      size.onCommand(group.server(server));
      group.onCommand(group.server(server), index);
    });
    if (hasCrashed) {
      durability.endExperiment();
    }
  }

  @Override
  public void onSnapshot(int server, int index) {
    guard(() -> group.onApplied(group.server(server), index));
  }

  @Override
  public void onEnd() throws InterruptedException {
    safety.checkViolations(); // one that was found before a crash still counts
    guard(() -> {
      safety.checkPromises();
      size.check(group.cluster.servers().all());
      durability.check(); // last, because it may crash the servers
    });
  }

  private <E extends Exception> void guard(FailableRunnable<E> check) throws E {
    if (hasCrashed) {
      return; // what the rules know is incomplete, so they could blame correct code
    }
    try {
      check.run();
    } catch (SolutionException e) {
      throw e.thrown;
    } catch (RuntimeException thrown) {
      TestRun run = group.cluster.run();
      if (run.isDecided()) {
        throw thrown; // this is how a thread learns that the test is over
      }
      hasCrashed = true;
      run.events().details().markCheckCrashed("checks of Raft's guarantees", thrown);
    }
  }
}
