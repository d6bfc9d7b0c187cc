package labkit.cluster.raft;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import labkit.cluster.Cluster;
import labkit.cluster.Cluster.Net;
import labkit.cluster.ServerFactory.Replica;
import labrpc.ClientEnd;
import labrpc.Service;
import org.apiguardian.api.API;
import raft.ApplyChannel;
import raft.ApplyMsg;
import raft.ApplyMsg.Command;
import raft.Persister;
import raft.RaftPeer;

/**
 * A service that has no state and keeps none of its commands. If a command is still in memory, Raft
 * must be holding on to it.
 */
@API(status = MAINTAINED)
public final class ForgetfulService {

  public static final int SERVERS = 3;

  private static final int SNAPSHOT_INTERVAL = 10;
  private static final byte[] SNAPSHOT = {1};

  private final RaftPeer.Factory factory;
  private final AtomicReferenceArray<RaftPeer> rafts = new AtomicReferenceArray<>(SERVERS);
  private final RetainedObjects appliedCommands = new RetainedObjects();
  private final Cluster cluster;

  /** Starts the servers, and prints the test's title. */
  public ForgetfulService(RaftPeer.Factory factory, String title) {
    this.factory = factory;
    cluster = new Cluster(SERVERS, Net.RELIABLE, this::startReplica);
    cluster.run().events().stopRetainingCommands();
    cluster.servers().startAll();
    cluster.begin(title);
  }

  private Replica startReplica(List<ClientEnd> peers, int me, Persister disk) {
    ApplyChannel channel = new ApplyChannel();
    RaftPeer raft = factory.make(peers, me, disk, channel);
    rafts.set(me, raft);
    Thread.ofVirtual().name("service-" + me).start(() -> applyAll(raft, channel));
    return new Replica(List.of(Service.of("Raft", raft)), raft, raft::kill);
  }

  private void applyAll(RaftPeer raft, ApplyChannel channel) {
    try {
      while (applyIfPresent(raft, channel.receive())) {
        // The condition does the work.
      }
    } catch (InterruptedException _) {
      // The server has crashed.
    }
  }

  /**
   * Returns false if the channel is closed. This is a separate method so that no local variable
   * retains a command while the service waits.
   */
  private boolean applyIfPresent(RaftPeer raft, Optional<ApplyMsg> next) {
    if (next.isPresent() && next.get() instanceof Command(Object command, int index)) {
      appliedCommands.add(index, command);
      if (index % SNAPSHOT_INTERVAL == 0) {
        raft.snapshot(index, SNAPSHOT);
      }
    }
    return next.isPresent();
  }

  public void end() {
    cluster.end();
  }

  /** Offers the string "command N" to every server. Only a leader accepts it. */
  public void start(int number) {
    for (int server : cluster.servers().all()) {
      cluster.servers().ask(server, () -> rafts.get(server).start("command " + number));
    }
  }

  /** The total number of commands applied, across all servers. */
  public int applied() {
    return appliedCommands.size();
  }

  /** How many commands up to an index are still in memory, across all servers. */
  public int inMemoryUpTo(int index) {
    return appliedCommands.countRetainedUpTo(index);
  }
}
