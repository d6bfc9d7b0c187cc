package labkit.events;

import java.util.HashSet;
import java.util.Set;

/**
 * What a test's clusters did during a whole run, and whether they were set up to use the network.
 *
 * @param hasPeers whether a cluster had more than one server
 * @param hasClients whether the test connected a client
 * @param cells the requirements that were at stake, each with a pair of circumstances; empty unless
 *     {@code make circumstances} has asked for them
 */
public record WorkDone(
    long rpcs, long operations, boolean hasPeers, boolean hasClients, Set<String> cells) {

  public static final WorkDone NONE = new WorkDone(0, 0);
  public static final WorkDone ONE_RPC = new WorkDone(1, 0);
  public static final WorkDone ONE_OPERATION = new WorkDone(0, 1);
  public static final WorkDone PEERS_ADDED = new WorkDone(0, 0, true, false);
  public static final WorkDone CLIENT_CONNECTED = new WorkDone(0, 0, false, true);

  public WorkDone(long rpcs, long operations) {
    this(rpcs, operations, false, false);
  }

  public WorkDone(long rpcs, long operations, boolean hasPeers, boolean hasClients) {
    this(rpcs, operations, hasPeers, hasClients, Set.of());
  }

  public static WorkDone ofCell(String cell) {
    return new WorkDone(0, 0, false, false, Set.of(cell));
  }

  public WorkDone plus(WorkDone other) {
    Set<String> allCells = cells;
    if (!other.cells.isEmpty()) {
      allCells = new HashSet<>(cells);
      allCells.addAll(other.cells);
    }
    return new WorkDone(
        rpcs + other.rpcs,
        operations + other.operations,
        hasPeers || other.hasPeers,
        hasClients || other.hasClients,
        allCells);
  }
}
