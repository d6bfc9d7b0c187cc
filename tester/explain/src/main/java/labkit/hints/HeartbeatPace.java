package labkit.hints;

import java.util.HashMap;
import java.util.Map;
import labkit.events.Harm;
import labkit.events.ViolationKind;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;

/**
 * A leader sends far more than the ten heartbeats per second that Lab 3A allows. A message that
 * carries entries or a new commit index restarts the count, and so does a rejection.
 */
final class HeartbeatPace extends Monitor {

  private static final int MAX_HEARTBEATS_PER_SECOND = 25;

  private record Series(int leaderCommit, int count, long sinceNanos) {}

  private final Map<Link, Series> series = new HashMap<>();

  @Override
  public void onReplyReceived(RaftExchange rpc, ServerFacts requester) {
    if (rpc.isRejectedForLogMismatch()) {
      series.remove(rpc.link());
    }
  }

  @Override
  public void onRequestSent(RaftExchange rpc, ServerFacts from) {
    if (!rpc.isAppend()) {
      return;
    }
    Series now =
        series.merge(
            rpc.link(),
            new Series(rpc.leaderCommit, 1, facts.nowNanos()),
            (old, fresh) ->
                rpc.entryCount() == 0
                        && old.leaderCommit == rpc.leaderCommit
                        && fresh.sinceNanos - old.sinceNanos <= Holdup.SECOND
                    ? new Series(old.leaderCommit, old.count + 1, old.sinceNanos)
                    : fresh);
    if (now.count == MAX_HEARTBEATS_PER_SECOND + 1) {
      reportSuspicion(from, ViolationKind.TOO_MANY_HEARTBEATS, rpc.to)
          .because(
              "%d heartbeats in %.3f s",
              MAX_HEARTBEATS_PER_SECOND, (facts.nowNanos() - now.sinceNanos) / 1e9)
          .harms(Harm.MESSAGES)
          .since(now.sinceNanos);
    }
  }
}
