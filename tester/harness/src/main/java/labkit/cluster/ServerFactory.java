package labkit.cluster;

import java.io.Serializable;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import labrpc.ClientEnd;
import labrpc.Service;
import raft.Persister;
import raft.RaftPeer;

/**
 * Starts one server's code. The cluster calls it again on every restart. It is serializable so that
 * the server can run in a separate process.
 */
@FunctionalInterface
public interface ServerFactory extends Serializable {

  /**
   * Starts server {@code me} of a group.
   *
   * @param peers one RPC endpoint for each server in the group, including this one
   * @param disk whatever the server persisted before it last crashed
   */
  Replica start(List<ClientEnd> peers, int me, Persister disk);

  /** A server's main method. When it returns, the server exits, as a process would. */
  @FunctionalInterface
  interface Program {

    /** Runs once the server is on the network. */
    void run() throws InterruptedException;
  }

  /**
   * A running server.
   *
   * @param services the RPC services that other servers and clients can call
   * @param raft the server's Raft peer, if it has one, so that the test can query its state
   */
  record Replica(
      List<Service> services, Optional<RaftPeer> raft, Optional<Program> program, Runnable kill) {

    public Replica {
      services = List.copyOf(services);
    }

    /**
     * Creates a server that has no threads of its own, and so needs no kill(). Each argument is an
     * object with RPC handlers, and becomes a service named after its class.
     */
    public static Replica of(Object... services) {
      return new Replica(Arrays.stream(services).map(Service::of).toList(), () -> {});
    }

    /** Returns a copy of this server that also runs a program. */
    public Replica running(Program main) {
      return new Replica(services, raft, Optional.of(main), kill);
    }

    public Replica(List<Service> services, Runnable kill) {
      this(services, Optional.empty(), kill);
    }

    public Replica(List<Service> services, RaftPeer raft, Runnable kill) {
      this(services, Optional.of(raft), kill);
    }

    public Replica(List<Service> services, Optional<RaftPeer> raft, Runnable kill) {
      this(services, raft, Optional.empty(), kill);
    }
  }
}
