package labkit.hints;

import static labkit.events.Assumption.FIXED_MEMBERSHIP;
import static labkit.events.Assumption.RAFT;
import static labkit.events.Assumption.REGULAR_TIMING;
import static labkit.hints.Holdup.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.events.ThreadPosition;
import labkit.hints.ServiceStages.Unanswered;
import labkit.index.RunIndex;
import labkit.monitors.Pace;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.ServerFacts;

/** The notes about one group of servers, and the order in which its stages are examined. */
final class GroupHints {

  /** An older election is unlikely to be what a test has just failed for. */
  private static final long RECENT_NANOS = 3 * SECOND;

  final StageTimes times = new StageTimes();
  final RaftProgress raft;
  private final Elections elections;
  private final PreVotes preVotes;
  private final Transfers transfers;
  private final RefusedChanges changes;
  private final RsmDuties duties;
  private final Operations operations;
  private final List<Monitor> monitors;

  GroupHints(Pace pace, RunIndex index, HintLog hints) {
    raft = new RaftProgress(pace);
    elections = new Elections(raft);
    preVotes = new PreVotes(raft, index);
    transfers = new Transfers(raft);
    changes = new RefusedChanges(raft);
    duties = new RsmDuties(raft);
    operations = new Operations(raft, index, times);
    monitors =
        new ArrayList<>(
            List.of(
                elections,
                raft,
                operations,
                preVotes,
                transfers,
                changes,
                duties,
                new StaleReads(raft, index, hints).assuming(RAFT),
                new StaleRequests(hints).assuming(RAFT),
                new UnwonTerms(hints).assuming(RAFT, FIXED_MEMBERSHIP),
                new SnapshotLabels(hints).assuming(RAFT),
                new ReplicaResults(hints),
                new ServerHints.RepeatedTasks(),
                new HeartbeatPace().assuming(RAFT, REGULAR_TIMING),
                new ServerHints.FailedLookups().assuming(RAFT),
                new ServerHints.KeptOverRestarts().assuming(RAFT)));
    if (pace == Pace.STEADY) {
      monitors.add(new UnluckyElections().assuming(RAFT, FIXED_MEMBERSHIP, REGULAR_TIMING));
    }
  }

  List<Monitor> monitors() {
    return monitors;
  }

  /** Follows the oldest unanswered request, and continues into Raft if it may be waiting there. */
  Optional<Holdup> stuck(long nowNanos, List<ThreadPosition> threads) {
    ServiceStages service = new ServiceStages(raft, operations, nowNanos, threads);
    Optional<Unanswered> request = service.oldestUnanswered();
    if (request.isPresent() && !request.get().mayAwaitRaft()) {
      return request.map(Unanswered::holdup);
    }
    LogStages log = new LogStages(raft, raft.facts(), nowNanos, threads);
    Optional<ServerFacts> leader = raft.leader(nowNanos);
    Optional<Holdup> inRaft =
        leader.isPresent()
            ? log.find(leader.get())
            : log.blockedHandler()
                .or(() -> new ElectionStage(raft, elections, preVotes, nowNanos).find());
    return inRaft
        .or(() -> new VisibleStages(raft, nowNanos, threads).find())
        .or(() -> request.map(Unanswered::holdup))
        .or(() -> leader.flatMap(service::refusals))
        .or(service::abandonedInMinority);
  }

  /** The leader, if it has led for long enough that a clerk should have found it. */
  Optional<Integer> settledLeader(long nowNanos) {
    return raft.leader(nowNanos)
        .map(it -> it.id)
        .filter(id -> raft.isOverdue(raft.termLedBy(id).orElseThrow().sinceNanos, nowNanos));
  }

  /** Work that has gone wrong without keeping any request waiting. */
  Optional<Holdup> neglected(long nowNanos) {
    return transfers
        .failed()
        .or(() -> changes.find(nowNanos))
        .or(() -> duties.find(nowNanos))
        .or(() -> recentChallenge(nowNanos));
  }

  private Optional<Holdup> recentChallenge(long nowNanos) {
    return Optional.ofNullable(elections.lastChallenge)
        .filter(it -> nowNanos - it.nanos() < RECENT_NANOS)
        .map(it -> Holdup.withoutThreads(it.evidence()));
  }
}
