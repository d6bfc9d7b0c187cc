package labkit.timeline;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import labkit.events.Caller;
import labkit.timeline.Timeline.ClientCall;

/**
 * Matches each client RPC to the operation that sent it: the client's latest operation that was
 * pending at the time and is not for a different key. Operations are identified by their index in
 * call order.
 */
public final class ClientRequests {

  /** A client may retry many times, so {@link #relevantRpcs} returns only the latest ones. */
  private static final int MAX_RELEVANT_RPCS = 30;

  /** How far back among a client's operations to search for one that is still pending. */
  private static final int MAX_LOOKBACK = 50;

  private final List<ClientCall> calls;
  private final IdentityHashMap<RecordedRpc, Integer> operationByRpc = new IdentityHashMap<>();
  private final Map<Integer, List<RecordedRpc>> rpcsByOperation = new HashMap<>();

  public ClientRequests(Timeline timeline) {
    calls = List.copyOf(timeline.operations().values());
    Map<Integer, List<Integer>> callsByClient = new HashMap<>();
    for (int i = 0; i < calls.size(); i++) {
      callsByClient.computeIfAbsent(calls.get(i).called().client(), _ -> new ArrayList<>()).add(i);
    }
    for (RecordedRpc rpc : timeline.rpcs().all()) {
      Caller from = rpc.sent().from();
      if (from.server().isEmpty() && callsByClient.containsKey(from.number())) {
        assign(rpc, callsByClient.get(from.number()));
      }
    }
  }

  /** The index of the RPC's operation, or -1 if it has none. */
  public int operationIndexOf(RecordedRpc rpc) {
    return operationByRpc.getOrDefault(rpc, -1);
  }

  /**
   * The RPCs that probably executed an operation, and the last one that got a reply. An RPC that
   * was rejected, as by a server that is not the leader, rarely did.
   */
  public List<RecordedRpc> relevantRpcs(int operation) {
    List<RecordedRpc> all = rpcsByOperation.getOrDefault(operation, List.of());
    Optional<RecordedRpc> lastWithReply =
        all.reversed().stream().filter(rpc -> rpc.arrived().isPresent()).findFirst();
    List<RecordedRpc> relevant =
        all.stream()
            .filter(rpc -> lastWithReply.equals(Optional.of(rpc)) || mayHaveBeenExecuted(rpc))
            .toList();
    return relevant.subList(Math.max(0, relevant.size() - MAX_RELEVANT_RPCS), relevant.size());
  }

  private static boolean mayHaveBeenExecuted(RecordedRpc rpc) {
    return rpc.delivered().isPresent() && !rpc.isRejected();
  }

  private void assign(RecordedRpc rpc, List<Integer> callIndexes) {
    Optional<String> key = MessageFields.of(rpc.sent().request()).text("key");
    int last = lastCalledAtOrBefore(callIndexes, rpc.sentNanos());
    for (int i = last; i >= Math.max(0, last - MAX_LOOKBACK); i--) {
      ClientCall call = calls.get(callIndexes.get(i));
      boolean isOtherKey =
          key.isPresent()
              && !call.called().key().isEmpty()
              && !key.get().equals(call.called().key());
      if (call.isPendingAt(rpc.sentNanos()) && !isOtherKey) {
        operationByRpc.put(rpc, callIndexes.get(i));
        rpcsByOperation.computeIfAbsent(callIndexes.get(i), _ -> new ArrayList<>()).add(rpc);
        return;
      }
    }
  }

  /** Binary search for a position in {@code callIndexes}; -1 if all were called later. */
  private int lastCalledAtOrBefore(List<Integer> callIndexes, long nanos) {
    int low = 0;
    int high = callIndexes.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (calls.get(callIndexes.get(middle)).entry().nanos() <= nanos) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low - 1;
  }
}
