package labkit.cluster;

import java.io.Serializable;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import labrpc.ClientEnd;
import labrpc.Service;
import raft.Persister;
import raft.RaftPeer;

/** Starts the code of one server; called again for each restart. */
@FunctionalInterface
public interface ServerFactory extends Serializable {

  /**
   * Starts server {@code me} of a group.
   *
   * @param peers one end for each server of the group, this one included
   * @param disk what the server had saved before it crashed
   */
  Replica start(List<ClientEnd> peers, int me, Persister disk);

  /** The main method of a server: when it returns, the server ends, as a process does. */
  @FunctionalInterface
  interface Program {

    /** Begins when the server is on the network. */
    void run() throws InterruptedException;
  }

  /**
   * A running server.
   *
   * @param services what other servers and clerks may call
   * @param raft its Raft, if it has one, to ask for its state
   * @param program what it does by itself, if anything
   * @param kill stops it
   */
  record Replica(
      List<Service> services, Optional<RaftPeer> raft, Optional<Program> program, Runnable kill) {

    public Replica {
      services = List.copyOf(services);
    }

    /**
     * A server without threads of its own, which needs no kill().
     *
     * @param services objects with RPC handlers; each service has the name of its class
     */
    public static Replica of(Object... services) {
      return new Replica(Arrays.stream(services).map(Service::of).toList(), () -> {});
    }

    /** The same server, which also runs a program. */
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
