package labkit.monitors.facts;

import java.util.HashMap;
import java.util.Map;
import labkit.events.Caller;
import labkit.events.Event;

/** The RPCs of each server that have not ended: they show who calls its peers one at a time. */
public final class OpenCalls {

  public static final int NOBODY = -1;

  private static final Calls NONE = new Calls(0, 0, 0, false);

  /**
   * The open RPCs of a server.
   *
   * @param open how many are open
   * @param last the number of the latest RPC
   * @param isLastAlone whether the latest RPC is open and began when no other was
   */
  private record Calls(int open, long last, int to, boolean isLastAlone) {
    Calls and(Event.Sent call) {
      return new Calls(open + 1, call.rpc(), call.to(), open == 0);
    }

    /** Nothing tells when the call ends, but the next one shows that it has. */
    Calls untilNext() {
      return new Calls(open - 1, last, to, isLastAlone);
    }

    Calls without(long rpc) {
      return new Calls(open - 1, last, to, isLastAlone && rpc != last);
    }
  }

  private final Map<Integer, Calls> calls = new HashMap<>();

  /**
   * Takes any event.
   *
   * @param isDelayed whether calls to servers that cannot be reached take seconds
   */
  public void take(Event event, boolean isDelayed) {
    switch (event) {
      case Event.Crashed(int server) -> calls.remove(server);
      case Event.Ended(int server) -> calls.remove(server);
      case Event.Sent sent when sent.from().kind() == Caller.Kind.SERVER ->
          calls.merge(sent.from().number(), NONE.and(sent), (known, _) -> known.and(sent));
      case Event.Arrived(long rpc, Caller at) -> ends(rpc, at);
      case Event.Lost(long rpc, Caller caller, Event.Loss why) -> {
        if (!isDelayed || why != Event.Loss.UNREACHABLE) {
          ends(rpc, caller);
        } else if (caller.kind() == Caller.Kind.SERVER) {
          calls.computeIfPresent(caller.number(), (_, known) -> known.untilNext());
        }
      }
      default -> {}
    }
  }

  private void ends(long rpc, Caller caller) {
    if (caller.kind() == Caller.Kind.SERVER) {
      calls.computeIfPresent(caller.number(), (_, known) -> known.without(rpc));
    }
  }

  /** The only server to which a server has sent a request that is open; or {@link #NOBODY}. */
  public int awaited(int server) {
    Calls its = calls.getOrDefault(server, NONE);
    return its.isLastAlone ? its.to : NOBODY;
  }
}
