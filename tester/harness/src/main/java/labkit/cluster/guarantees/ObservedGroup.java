package labkit.cluster.guarantees;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import labkit.cluster.Cluster;
import labkit.cluster.requirements.GroupProgress;
import labkit.cluster.requirements.ServerProgress;
import labkit.events.LogLine;
import labkit.simulator.Simulation;
import org.jspecify.annotations.Nullable;
import raft.Persister;
import raft.RaftPeer;

/** What {@link GuaranteeChecker} knows about the servers. Reading it runs none of their code. */
public final class ObservedGroup extends GroupProgress {

  /** Enough for any rule, unless a follower has to backtrack over a long log. */
  private static final Duration TIME_FOR_A_CHECK = Duration.ofSeconds(20);

  /** One server, from its start to its next start. */
  static final class Server extends ServerProgress {
    final int number;
    final Persister disk;

    /** Null until the first getState(). */
    @Nullable RaftPeer raft;

    int maxRaftState = -1;

    // How many commands it has applied since its Raft state last shrank or was small enough.
    int commandsOverLimit;
    int stateBytes;

    private Server(int number, Persister disk) {
      this.number = number;
      this.disk = disk;
    }

    int raftStateSize() {
      return Simulation.withoutSynchronizing(disk::raftStateSize);
    }

    byte[] readRaftState() {
      return Simulation.withoutSynchronizing(disk::readRaftState);
    }
  }

  final Cluster cluster;
  final List<Server> servers = new ArrayList<>();

  /** The voters after the last change that is known to be committed. */
  public final Set<Integer> voters;

  public final Set<Integer> possiblyRemoved = new TreeSet<>();

  /** Whether any server has started for a second time. */
  boolean hasRestarted;

  private final Set<Integer> started = new TreeSet<>();

  ObservedGroup(Cluster cluster) {
    this.cluster = cluster;
    voters = new TreeSet<>(cluster.servers().all());
    voters.forEach(number -> servers.add(new Server(number, new Persister())));
  }

  Server server(int number) {
    return servers.get(number);
  }

  void onStart(int number, Persister disk) {
    hasRestarted |= !started.add(number);
    Server server = new Server(number, disk);
    server.isRunning = true;
    if (disk.snapshotSize() > 0) {
      onStartFromSnapshot(server);
    }
    servers.set(number, server);
  }

  long nowNanos() {
    return cluster.run().events().nowNanos();
  }

  /** The time as failure reports show it, such as {@code 1.250 s}. */
  String now() {
    return LogLine.shortSeconds(nowNanos());
  }

  /** A rule that waits must not be the reason why a test runs out of time. */
  boolean hasTimeToWait() {
    return nowNanos() < cluster.run().settings().limit().minus(TIME_FOR_A_CHECK).toNanos();
  }
}
