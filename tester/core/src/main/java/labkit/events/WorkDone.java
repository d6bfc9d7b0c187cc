package labkit.events;

import java.util.Map;
import java.util.TreeMap;

/**
 * What a test's clusters did during a whole run, and whether they were set up to use the network.
 *
 * @param hasPeers whether a cluster had more than one server
 * @param hasClients whether the test connected a client
 * @param conditionsMet how many runs met a requirement's condition in a phase, keyed by both names
 */
public record WorkDone(
    long rpcs,
    long operations,
    boolean hasPeers,
    boolean hasClients,
    Map<String, Integer> conditionsMet) {

  public static final WorkDone NONE = new WorkDone(0, 0);
  public static final WorkDone ONE_RPC = new WorkDone(1, 0);
  public static final WorkDone ONE_OPERATION = new WorkDone(0, 1);
  public static final WorkDone PEERS_ADDED = new WorkDone(0, 0, true, false);
  public static final WorkDone CLIENT_CONNECTED = new WorkDone(0, 0, false, true);

  public WorkDone(long rpcs, long operations) {
    this(rpcs, operations, false, false);
  }

  public WorkDone(long rpcs, long operations, boolean hasPeers, boolean hasClients) {
    this(rpcs, operations, hasPeers, hasClients, Map.of());
  }

  public static WorkDone ofCondition(String key) {
    return new WorkDone(0, 0, false, false, Map.of(key, 1));
  }

  public WorkDone plus(WorkDone other) {
    Map<String, Integer> conditions = conditionsMet;
    if (!other.conditionsMet.isEmpty()) {
      conditions = new TreeMap<>(conditionsMet);
      for (Map.Entry<String, Integer> count : other.conditionsMet.entrySet()) {
        conditions.merge(count.getKey(), count.getValue(), Integer::sum);
      }
    }
    return new WorkDone(
        rpcs + other.rpcs,
        operations + other.operations,
        hasPeers || other.hasPeers,
        hasClients || other.hasClients,
        conditions);
  }
}
