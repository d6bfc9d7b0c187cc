package labkit.report;

import java.util.List;
import java.util.Optional;
import labkit.events.Event;
import labkit.timeline.RecordedRpc;
import labkit.timeline.Timeline;

/**
 * Turns a run's lost messages into playground script lines that drop the same messages. If many
 * were lost, no single loss matters, so the script relies on an unreliable network instead.
 */
final class LostMessages {

  private static final int MAX_LOSSES = 20;

  private final ScriptNames names;
  private final List<RecordedRpc> lost; // empty if there are more than MAX_LOSSES

  LostMessages(Timeline timeline, ScriptNames names) {
    this.names = names;
    List<RecordedRpc> all =
        timeline.rpcs().all().stream().filter(rpc -> lossOf(rpc).isPresent()).toList();
    lost = all.size() > MAX_LOSSES ? List.of() : all;
  }

  private static Optional<Event.Loss> lossOf(RecordedRpc rpc) {
    return rpc.lost()
        .map(entry -> ((Event.Lost) entry.event()).reason())
        .filter(loss -> loss == Event.Loss.REQUEST_LOST || loss == Event.Loss.REPLY_LOST);
  }

  List<String> dropLinesFor(Event.Called called, String clientName) {
    return lost.stream()
        .filter(rpc -> rpc.call().filter(it -> it.called.equals(called)).isPresent())
        .flatMap(rpc -> dropLine(rpc, clientName).stream())
        .toList();
  }

  /** The line that drops this request or its reply, or empty if the script drops neither. */
  Optional<String> dropLineFor(Event.Sent sent) {
    return lost.stream()
        .filter(rpc -> rpc.number() == sent.rpc())
        .findFirst()
        .flatMap(rpc -> names.server(sent.from().number()).flatMap(from -> dropLine(rpc, from)));
  }

  private Optional<String> dropLine(RecordedRpc rpc, String from) {
    String method = rpc.request().methodName();
    String what = (lossOf(rpc).orElseThrow() == Event.Loss.REPLY_LOST ? "reply to " : "") + method;
    return names
        .server(rpc.sent().to())
        .map(to -> "try lose " + what + " from " + from + " to " + to);
  }
}
