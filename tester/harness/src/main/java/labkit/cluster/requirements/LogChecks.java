package labkit.cluster.requirements;

import static labkit.events.LogLine.shortSeconds;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import labkit.Requirement;
import labkit.cluster.requirements.Deadlines.Complaint;
import labkit.events.Act;
import labkit.events.Caller;
import labkit.events.Subject;
import org.jspecify.annotations.Nullable;

/** Checks that servers elect a leader, and accept, apply and compact commands in time. */
final class LogChecks {

  /** The election deadline allows for two split votes. After more, the clock starts again. */
  private static final int ELECTIONS_PER_DEADLINE = 3;

  /** Ample time for a Raft that hands a snapshot to another thread. */
  private static final long SNAPSHOT_NANOS = Duration.ofMillis(200).toNanos();

  private final Group group;
  private final Findings findings;
  private final Deadlines deadlines;
  private final Backtracking backtracking;

  /** Identifies the leader and the calm period that the two fields below belong to. */
  private List<?> period = List.of();

  private int firstTerm;

  /** The servers that have applied one of the leader's own entries, and had no others to apply. */
  private final Set<Server> upToDate = new HashSet<>();

  private final Map<Server, Integer> startsInProgress = new HashMap<>();
  private int startsEnded;

  LogChecks(Group group, Deadlines deadlines, Backtracking backtracking, Findings findings) {
    this.backtracking = backtracking;
    this.group = group;
    this.findings = findings;
    this.deadlines = deadlines;
  }

  void onStartCalled(Server server) {
    startsInProgress.merge(server, 1, Integer::sum);
  }

  void onStartEnded(Server server) {
    startsInProgress.computeIfPresent(server, (_, count) -> count == 1 ? null : count - 1);
    startsEnded++;
  }

  /**
   * The test's service is about to call snapshot(). By now, its last call must have had an effect.
   */
  void onSnapshotTaken(Server server, int index, int bytes, long nanos) {
    long takenNanos = server.unsavedSnapshotNanos;
    if (takenNanos < 0) {
      // Raft may have a newer snapshot that the service has not received. It would be larger.
      if (index > server.snapshotIndex && bytes > server.snapshotBytes) {
        server.snapshotIndex = index;
        server.unsavedSnapshotNanos = nanos;
      }
    } else if (nanos - Math.max(takenNanos, group.lastDisturbedNanos(server)) > SNAPSHOT_NANOS) {
      findings.fail(
          Requirement.SNAPSHOT_TRIMS,
          Subject.of(
              new Subject.Call(
                  Caller.server(server.id), "snapshot", Subject.Call.NO_OPERATION, takenNanos)),
          Act.NONE,
          "%s's service called snapshot(%d) at %s, but by %s its Raft had persisted no new snapshot"
              .formatted(
                  server, server.snapshotIndex, shortSeconds(takenNanos), shortSeconds(nanos)));
    }
  }

  /** Lab 3's checks. */
  void checkRaft() {
    checkStarts();
    if (group.majority().isEmpty()) {
      return;
    }
    Server leader = group.leader();
    updatePeriod(leader);
    if (leader == null) {
      deadlines.expect(
          Requirement.ELECTION,
          List.of(period, (group.highestTerm() - firstTerm) / ELECTIONS_PER_DEADLINE),
          group.calmSinceNanos(),
          () ->
              new Complaint(
                  "there is still no leader",
                  group.describeCalm(),
                  Subject.NONE,
                  Act.DID_NOT_ELECT));
      return;
    }
    int accepted = leader.acceptedInTerm();
    int goal = Math.max(accepted, leader.lastCommand);
    for (Server server : group.majority()) {
      if (server.applied < goal) {
        expectProgress(requirementFor(server, leader), server, leader, goal);
      } else if (accepted > 0 && server.lastCommand >= goal) {
        upToDate.add(server);
      }
    }
  }

  /** Lab 4's check. Its tests do not see what start() returns. */
  void checkReplicas() {
    Server leader = group.leader();
    updatePeriod(leader);
    for (Server server : group.majority()) {
      if (leader != null && server.applied < leader.lastCommand) {
        expectProgress(Requirement.REPLICAS_CATCH_UP, server, leader, leader.lastCommand);
      }
    }
  }

  private void updatePeriod(@Nullable Server leader) {
    List<?> latest = List.of(group.calmSinceNanos(), leader == null ? 0 : leader.state.term());
    if (!latest.equals(period)) {
      period = latest;
      firstTerm = group.highestTerm();
      upToDate.clear();
    }
  }

  private void checkStarts() {
    for (Server server : group.running()) {
      if (startsInProgress.containsKey(server)) {
        deadlines.expect(
            Requirement.START_RETURNS,
            List.of(server, startsEnded),
            group.lastDisturbedNanos(server),
            () ->
                new Complaint(
                    "start() on %s has not returned".formatted(server),
                    "it has been running",
                    Subject.NONE,
                    Act.NONE));
      }
    }
  }

  /** The short deadline applies only if no commit has to wait for a log to be repaired. */
  private Requirement requirementFor(Server server, Server leader) {
    if (upToDate.contains(server) && group.isMajority(upToDate.size())) {
      return Requirement.COMMIT;
    }
    return server.id == leader.id ? Requirement.AGREEMENT : Requirement.FOLLOWER_PROGRESS;
  }

  private void expectProgress(Requirement requirement, Server server, Server leader, int goal) {
    // Before the leader has committed anything, it may be waiting for any of its followers.
    int progress =
        requirement == Requirement.COMMIT || server.applied < leader.lastCommand
            ? server.applied
            : group.majority().stream().mapToInt(it -> it.applied).sum();
    int least = group.majority().stream().mapToInt(it -> it.applied).min().orElseThrow();
    deadlines.expect(
        requirement,
        requirement == Requirement.COMMIT
            ? requirement.limit()
            : backtracking.extend(requirement.limit(), leader.state.term(), goal, least),
        List.of(period, server, progress),
        group.calmSinceNanos(),
        () ->
            new Complaint(
                "%s, the leader of term %d, has %s index %d, but %s has applied %s"
                    .formatted(
                        leader,
                        leader.state.term(),
                        leader.lastCommand < goal ? "accepted a command at" : "applied",
                        goal,
                        server.id == leader.id ? "it" : server,
                        server.applied == 0 ? "nothing" : "nothing beyond index " + server.applied),
                group.describeCalm(),
                Subject.NONE,
                Act.DID_NOT_AGREE));
  }
}
