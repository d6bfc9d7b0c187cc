package labkit.cluster;

import static org.apiguardian.api.API.Status.STABLE;

import java.io.Serializable;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import labrpc.ClientEnd;
import labrpc.Service;
import org.apiguardian.api.API;
import raft.Persister;
import raft.RaftPeer;

/**
 * Starts one server's code. The cluster calls it again on every restart, and only the disk survives
 * in between. This factory starts a service that is built on {@link rsm.RsmPeer}:
 *
 * <pre>{@code
 * static Replica startServer(List<ClientEnd> peers, int me, Persister disk) {
 *   CounterServer server = new CounterServer(peers, me, disk);
 *   RaftPeer raft = server.raft();
 *   return new Replica(List.of(Service.of(server), Service.of("Raft", raft)), raft, server::kill);
 * }
 * }</pre>
 *
 * <p>With {@code PROCESS=1}, the factory is serialized and runs in the server's own process. It may
 * then capture only numbers and strings, and call only static methods. A factory that captures
 * anything else keeps its servers in the test's process, and the kit prints a note.
 */
@API(status = STABLE)
@FunctionalInterface
public interface ServerFactory extends Serializable {

  /**
   * Starts server {@code me} of a group.
   *
   * @param peers one RPC endpoint for each server in the group, including this one
   * @param me this server's index in {@code peers}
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
   * @param raft the server's Raft peer, if it has one, so that the timeline can show its role and
   *     term
   * @param program the server's main method, if it has one
   * @param kill stops the server's threads, and must return promptly; a crash may skip it
   */
  record Replica(
      List<Service> services, Optional<RaftPeer> raft, Optional<Program> program, Runnable kill) {

    /** Creates a server from all of its parts. */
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

    /** Creates a server without Raft, whose threads {@code kill} stops. */
    public Replica(List<Service> services, Runnable kill) {
      this(services, Optional.empty(), kill);
    }

    /**
     * Creates a server that runs Raft. The services must include {@code Service.of("Raft", raft)},
     * or else the peers cannot call each other.
     */
    public Replica(List<Service> services, RaftPeer raft, Runnable kill) {
      this(services, Optional.of(raft), kill);
    }

    /** Creates a server that may or may not run Raft. */
    public Replica(List<Service> services, Optional<RaftPeer> raft, Runnable kill) {
      this(services, raft, Optional.empty(), kill);
    }
  }
}
