package labkit.monitors.facts;

import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import labkit.events.Caller;
import labkit.events.Event;

/** Tracks each server's outstanding RPCs, to detect one that calls its peers sequentially. */
public final class OpenCalls {

  public static final int NOBODY = -1;

  private static final Calls NONE = new Calls(0, 0, 0, false);

  /** {@code isLastAlone}: the latest RPC is outstanding, and no other was when it began. */
  private record Calls(int openCount, long lastRpc, int lastPeer, boolean isLastAlone) {
    Calls plus(Event.Sent call) {
      return new Calls(openCount + 1, call.rpc(), call.to(), openCount == 0);
    }

    /**
     * If the network has long delays, a call to an unreachable server is recorded as lost at once,
     * but its caller may block for seconds. So it still counts as awaited until the next call.
     */
    Calls withoutUnreachable() {
      return new Calls(openCount - 1, lastRpc, lastPeer, isLastAlone);
    }

    Calls without(long rpc) {
      return new Calls(openCount - 1, lastRpc, lastPeer, isLastAlone && rpc != lastRpc);
    }
  }

  private final Map<Integer, Calls> callsByServer = new HashMap<>();

  public void onEvent(Event event, boolean hasLongDelays) {
    switch (event) {
      case Event.Crashed(int server) -> callsByServer.remove(server);
      case Event.Exited(int server) -> callsByServer.remove(server);
      case Event.Sent sent when sent.from().kind() == Caller.Kind.SERVER ->
          callsByServer.merge(
              sent.from().number(), NONE.plus(sent), (calls, _) -> calls.plus(sent));
      case Event.Arrived(long rpc, Caller caller) -> update(caller, calls -> calls.without(rpc));
      case Event.Lost lost when hasLongDelays && lost.reason() == Event.Loss.UNREACHABLE ->
          update(lost.caller(), Calls::withoutUnreachable);
      case Event.Lost lost -> update(lost.caller(), calls -> calls.without(lost.rpc()));
      default -> {}
    }
  }

  private void update(Caller caller, UnaryOperator<Calls> change) {
    if (caller.kind() == Caller.Kind.SERVER) {
      callsByServer.computeIfPresent(caller.number(), (_, calls) -> change.apply(calls));
    }
  }

  /** The peer of the server's latest RPC, if that alone is outstanding, or {@link #NOBODY}. */
  public int onlyAwaitedPeer(int server) {
    Calls calls = callsByServer.getOrDefault(server, NONE);
    return calls.isLastAlone ? calls.lastPeer : NOBODY;
  }
}
