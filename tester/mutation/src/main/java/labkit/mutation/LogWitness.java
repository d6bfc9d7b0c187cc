package labkit.mutation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import labkit.events.ContractEvent;
import labkit.events.Event;
import labkit.events.LogLine;
import labkit.events.RecordedEvent;
import labkit.events.ServerId;
import labkit.messages.RaftMessage;
import labkit.timeline.LogTable;
import labkit.timeline.ServerState;
import labkit.timeline.ServerStates;
import labkit.timeline.Timeline;

/** Checks that the cluster view draws no log entry before a server of its group has created it. */
public final class LogWitness {

  /** By group, the highest index that start(), a request or an applied entry has shown so far. */
  private final Map<Integer, Integer> lastIndexes = new HashMap<>();

  /** One claim for each state of a server that has a log. */
  static List<Claim> check(Timeline timeline) {
    LogWitness witness = new LogWitness();
    ServerStates states = timeline.states();
    List<Claim> claims = new ArrayList<>();
    for (int i = 0; i < timeline.entries().size(); i++) {
      RecordedEvent entry = timeline.entries().get(i);
      witness.onEvent(entry.event());
      for (int server : timeline.servers()) {
        ServerState state = states.historyOf(server).get(i);
        if (state != null && state.log() != LogTable.EMPTY) {
          claims.add(
              witness.check(server, states.logs.lastSegment(state.log()).last(), entry.nanos()));
        }
      }
    }
    return claims;
  }

  public void onEvent(Event event) {
    switch (event) {
      case ContractEvent.StartReturned it -> onIndex(it.server(), it.index());
      case Event.Accepted it -> onIndex(it.server(), it.index());
      case Event.Applied it -> onIndex(it.server(), it.index());
      case Event.SnapshotApplied it -> onIndex(it.server(), it.index());
      case Event.Sent it ->
          onIndex(it.to(), RaftMessage.of(it.method(), it.request()).lastCoveredIndex());
      default -> {}
    }
  }

  private void onIndex(int server, int index) {
    lastIndexes.merge(ServerId.groupOf(server), index, Math::max);
  }

  public Claim check(int server, int lastDrawn, long nanos) {
    return new Claim(
        Claim.Check.CLUSTER_LOGS,
        Claim.Verdict.of(lastDrawn <= lastIndexes.getOrDefault(ServerId.groupOf(server), 0)),
        "S%d's log has entry %d at %s".formatted(server, lastDrawn, LogLine.seconds(nanos)));
  }
}
