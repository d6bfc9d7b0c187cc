package labkit.monitors.facts;

import java.util.HashMap;
import java.util.Map;
import labkit.events.Caller;
import labkit.events.Event;

/** Tracks each server's outstanding RPCs, to detect one that calls its peers sequentially. */
public final class OpenCalls {

  public static final int NOBODY = -1;

  private static final Calls NONE = new Calls(0, 0, 0, false);

  /**
   * A server's outstanding RPCs.
   *
   * @param last the ID of the latest RPC
   * @param isLastAlone whether the latest RPC is outstanding and began when no other was
   */
  private record Calls(int open, long last, int to, boolean isLastAlone) {
    Calls plus(Event.Sent call) {
      return new Calls(open + 1, call.rpc(), call.to(), open == 0);
    }

    /**
     * A call to an unreachable server has no end event, so it stays awaited until the next call.
     */
    Calls withoutUnreachable() {
      return new Calls(open - 1, last, to, isLastAlone);
    }

    Calls without(long rpc) {
      return new Calls(open - 1, last, to, isLastAlone && rpc != last);
    }
  }

  private final Map<Integer, Calls> calls = new HashMap<>();

  /** With long delays, calls to unreachable servers take seconds to fail. */
  public void onEvent(Event event, boolean hasLongDelays) {
    switch (event) {
      case Event.Crashed(int server) -> calls.remove(server);
      case Event.Exited(int server) -> calls.remove(server);
      case Event.Sent sent when sent.from().kind() == Caller.Kind.SERVER ->
          calls.merge(sent.from().number(), NONE.plus(sent), (known, _) -> known.plus(sent));
      case Event.Arrived(long rpc, Caller at) -> onCallEnded(rpc, at);
      case Event.Lost(long rpc, Caller caller, Event.Loss why) -> {
        if (!hasLongDelays || why != Event.Loss.UNREACHABLE) {
          onCallEnded(rpc, caller);
        } else if (caller.kind() == Caller.Kind.SERVER) {
          calls.computeIfPresent(caller.number(), (_, known) -> known.withoutUnreachable());
        }
      }
      default -> {}
    }
  }

  private void onCallEnded(long rpc, Caller caller) {
    if (caller.kind() == Caller.Kind.SERVER) {
      calls.computeIfPresent(caller.number(), (_, known) -> known.without(rpc));
    }
  }

  /** The peer of the server's only outstanding RPC, or {@link #NOBODY}. */
  public int onlyAwaitedPeer(int server) {
    Calls open = calls.getOrDefault(server, NONE);
    return open.isLastAlone ? open.to : NOBODY;
  }
}
