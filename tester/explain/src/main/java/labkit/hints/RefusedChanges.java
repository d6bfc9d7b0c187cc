package labkit.hints;

import java.util.Optional;
import labkit.events.Event;
import labkit.events.ViolationKind;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.Monitor;
import org.jspecify.annotations.Nullable;

/** Finds a Lab 6 leader that keeps refusing a membership change for the same reason. */
final class RefusedChanges extends Monitor {

  private record Refusals(int leader, Event.Sent request, String outcome, long sinceNanos) {}

  private final RaftProgress raft;
  private @Nullable Refusals refusals;
  private long lastNanos;

  RefusedChanges(RaftProgress raft) {
    this.raft = raft;
  }

  @Override
  public void onClientReplySent(ClientExchange request) {
    String outcome = request.replyFields().text("outcome").orElse("");
    if (outcome.equals("OK")) {
      refusals = null;
    } else if (!outcome.isEmpty() && raft.termLedBy(request.server).isPresent()) {
      Refusals before = refusals;
      boolean isSame =
          before != null
              && before.leader == request.server
              && before.outcome.equals(outcome)
              && before.request.method().equals(request.sent.method());
      refusals =
          isSame ? before : new Refusals(request.server, request.sent, outcome, facts.nowNanos());
      lastNanos = facts.nowNanos();
    }
  }

  Optional<Holdup> find(long nowNanos) {
    return Optional.ofNullable(refusals)
        .filter(it -> raft.isOverdue(it.sinceNanos, lastNanos))
        .filter(_ -> nowNanos - lastNanos < Holdup.SECOND)
        .map(it ->
            Holdup.inService(
                it.leader,
                Evidence.of(
                        ViolationKind.CHANGE_REFUSED, it.leader, it.outcome, it.request.method())
                    .since(it.sinceNanos)
                    .because("it has done so for %s", Holdup.seconds(lastNanos - it.sinceNanos))));
  }
}
