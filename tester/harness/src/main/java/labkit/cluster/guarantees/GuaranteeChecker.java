package labkit.cluster.guarantees;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import labkit.cluster.Cluster;
import labkit.cluster.ServerGroup;
import labkit.cluster.ServerObserver;
import raft.Persister;
import raft.RaftPeer;
import raft.RaftState;

/**
 * Observes one group of servers, and applies the rules of this package to it.
 *
 * <p>Threading: needs no lock, because the simulator never preempts the kit's code.
 */
public final class GuaranteeChecker implements ServerObserver {
  private static final List<Duration> CLOSE_POLLS =
      List.of(Duration.ZERO, Duration.ofNanos(100_000), Duration.ofNanos(400_000));

  public final ObservedGroup group;
  public final SafetyRules safety;
  public final SizeRule size;
  private final DurabilityRule durability;

  public GuaranteeChecker(Cluster cluster) {
    group = new ObservedGroup(cluster);
    safety = new SafetyRules(group);
    durability = new DurabilityRule(group);
    size = new SizeRule(group);
  }

  public void checkCatchUp(Collection<Integer> among) throws InterruptedException {
    new CatchUpRule(group, safety, among).check();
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
    group.cluster.run().requirements().ifPresent(it -> it.onStopped(server));
    group.server(server).isRunning = false;
  }

  @Override
  public void onStart(int server, Persister disk) {
    group.onStart(server, disk);
    size.onStart(group.server(server));
  }

  @Override
  public void onStop(int server) {
    group.server(server).isRunning = false;
  }

  @Override
  public RaftState readState(int server, RaftPeer raft) {
    return safety.readState(group.server(server), raft);
  }

  @Override
  public void onCommand(int server, int index, Object command) {
    durability.onCommand(server, index, command);
    safety.onCommand(server, index, command);
    size.onCommand(group.server(server));
    group.onCommand(group.server(server), index);
  }

  @Override
  public void onSnapshot(int server, int index) {
    group.onApplied(group.server(server), index);
  }

  @Override
  public void onEnd() throws InterruptedException {
    safety.check();
    size.check();
    durability.check(); // last, because it may crash the servers
  }
}
