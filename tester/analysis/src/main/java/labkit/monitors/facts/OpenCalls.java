package labkit.monitors.facts;

import java.util.HashMap;
import java.util.Map;
import labkit.events.Caller;
import labkit.events.Event;

/** Tracks each server's outstanding RPCs, to detect one that calls its peers sequentially. */
public final class OpenCalls {

  public static final int NOBODY = -1;

  /** One server's RPCs. */
  private static final class Calls {
    int openCount;
    long lastRpc;
    int onlyAwaitedPeer = NOBODY;
  }

  private final Map<Integer, Calls> callsByServer = new HashMap<>();

  public void onEvent(Event event, boolean hasLongDelays) {
    switch (event) {
      case Event.Crashed(int server) -> callsByServer.remove(server);
      case Event.Exited(int server) -> callsByServer.remove(server);
      case Event.Sent sent when sent.from().kind() == Caller.Kind.SERVER -> {
        Calls calls = callsByServer.computeIfAbsent(sent.from().number(), _ -> new Calls());
        calls.onlyAwaitedPeer = calls.openCount == 0 ? sent.to() : NOBODY;
        calls.openCount++;
        calls.lastRpc = sent.rpc();
      }
      case Event.Arrived(long rpc, Caller caller) -> onEnded(rpc, caller, /* mayBlock= */ false);
      // With long delays, a call to an unreachable server is recorded as lost at once, but its
      // caller may block for seconds. So it still counts as awaited until the next call.
      case Event.Lost(long rpc, Caller caller, Event.Loss reason) ->
          onEnded(rpc, caller, hasLongDelays && reason == Event.Loss.UNREACHABLE);
      default -> {}
    }
  }

  private void onEnded(long rpc, Caller caller, boolean mayBlock) {
    Calls calls = caller.server().map(callsByServer::get).orElse(null);
    if (calls != null) {
      calls.openCount--;
      if (rpc == calls.lastRpc && !mayBlock) {
        calls.onlyAwaitedPeer = NOBODY;
      }
    }
  }

  /** The peer of the server's latest RPC, if that alone is outstanding, or {@link #NOBODY}. */
  public int onlyAwaitedPeer(int server) {
    Calls calls = callsByServer.get(server);
    return calls == null ? NOBODY : calls.onlyAwaitedPeer;
  }
}
