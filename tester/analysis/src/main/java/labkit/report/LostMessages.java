package labkit.report;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.timeline.RecordedRpc;
import labkit.timeline.Timeline;

/**
 * The messages that the network has lost, as lines of a script. If there are many, no single one
 * matters, and the script says only that the network is unreliable.
 */
final class LostMessages {

  private static final int MOST_LOSSES = 20;

  private final ScriptNames names;
  private final List<RecordedRpc> lost;

  /** By a lost request or reply of a client: the call of its operation. */
  private final Map<RecordedRpc, Event.Called> calls = new HashMap<>();

  LostMessages(Timeline timeline, ScriptNames names) {
    this.names = names;
    List<RecordedRpc> all =
        timeline.rpcs().all().stream().filter(rpc -> why(rpc).isPresent()).toList();
    lost = all.size() > MOST_LOSSES ? List.of() : all;
    for (RecordedRpc rpc : lost) {
      timeline.operations().values().stream()
          .filter(call -> rpc.sent().from().equals(Caller.client(call.called().client())))
          .filter(call -> call.isPendingAt(rpc.sentNanos()))
          .findFirst()
          .ifPresent(call -> calls.put(rpc, call.called()));
    }
  }

  private static Optional<Event.Loss> why(RecordedRpc rpc) {
    return rpc.lost()
        .map(entry -> ((Event.Lost) entry.event()).why())
        .filter(why -> why == Event.Loss.REQUEST_LOST || why == Event.Loss.REPLY_LOST);
  }

  /** The lines before the call of an operation. */
  List<String> before(Event.Called called, String client) {
    return lost.stream()
        .filter(rpc -> called.equals(calls.get(rpc)))
        .flatMap(rpc -> line(rpc, client).stream())
        .toList();
  }

  /** The line before a server sends a request; empty if it arrives and is answered. */
  Optional<String> before(Event.Sent sent) {
    return lost.stream()
        .filter(rpc -> rpc.number() == sent.rpc())
        .findFirst()
        .flatMap(rpc -> names.server(sent.from().number()).flatMap(server -> line(rpc, server)));
  }

  private Optional<String> line(RecordedRpc rpc, String from) {
    String method = rpc.sent().method();
    return names
        .server(rpc.sent().to())
        .map(to ->
            "try lose %s%s from %s to %s"
                .formatted(
                    why(rpc).orElseThrow() == Event.Loss.REPLY_LOST ? "reply to " : "",
                    method.substring(method.lastIndexOf('.') + 1),
                    from,
                    to));
  }
}
