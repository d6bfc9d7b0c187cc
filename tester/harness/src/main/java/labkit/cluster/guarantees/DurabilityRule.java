package labkit.cluster.guarantees;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import labkit.TestName;
import labkit.cluster.CheckFailedError;
import labkit.cluster.ServerGroup;
import labkit.cluster.TestRun;
import labkit.cluster.environment.CalmPeriod;
import labkit.cluster.guarantees.ObservedGroup.Server;
import labkit.events.Plurals;
import labkit.events.Subject;
import labkit.script.ScriptFile;
import labkit.simulator.SimulatedHost;
import org.jspecify.annotations.Nullable;
import raft.Persister;
import raft.RaftPeer;
import raft.StartResult;

/**
 * Leader Completeness across crashes: once any server has applied a command, a crash of every
 * server cannot lose it, whichever majority restarts.
 *
 * <p>When an index is first applied, this searches the disks for its command. If a majority of the
 * voters seem to lack it, it copies the disks. That is only a suspicion, since a Raft may store its
 * log in any form. So when the test is over, it restarts those servers from the copies, and fails
 * the test only if they really do give the index to another command.
 */
final class DurabilityRule {

  /** Searching a larger state for every command would slow the test down. */
  private static final int MAX_SEARCHED_BYTES = 32_000;

  private static final Duration EXPERIMENT_LIMIT = Duration.ofSeconds(8);
  private static final Duration POLL = Duration.ofMillis(20);

  /** A command that was applied while the servers in {@code lacking} seemed not to have it. */
  private record Suspicion(
      String time,
      int server,
      int index,
      Object command,
      CommandJson json,
      List<Integer> lacking,
      List<Persister> disks) {

    /** If no disk shows the command, the likelier reason is a format that the kit cannot read. */
    boolean isStrong() {
      return lacking.size() < disks.size();
    }

    String describeRestarted() {
      return Plurals.list(lacking.stream().map(it -> "S" + it).toList());
    }
  }

  private final ObservedGroup group;
  private final boolean isPersistenceRequired;
  private @Nullable Suspicion suspicion;
  private boolean isExperimentRunning;
  private boolean hasSurvived;

  DurabilityRule(ObservedGroup group) {
    this.group = group;
    TestRun run = group.cluster.run();
    isPersistenceRequired =
        TestName.requiresPersistence(
            run.settings().script().map(ScriptFile::part).orElse(TestName.of(run.name()).part()));
  }

  void onCommand(int server, int index, Object command) {
    if (isExperimentRunning) {
      onCommandAfterRestart(Objects.requireNonNull(suspicion), server, index, command);
    } else if (isPersistenceRequired
        && index > group.highestApplied() // so no snapshot can cover it yet
        && (suspicion == null || !suspicion.isStrong())) {
      searchDisks(server, index, command);
    }
  }

  private void searchDisks(int server, int index, Object command) {
    CommandJson json = CommandJson.of(command);
    List<Integer> lacking = new ArrayList<>();
    int lackingVoters = 0;
    for (Server other : group.servers) {
      if (other.raftStateSize() <= MAX_SEARCHED_BYTES && !json.isIn(other.readRaftState())) {
        lacking.add(other.number);
        lackingVoters += group.voters.contains(other.number) ? 1 : 0;
      }
    }
    if (lackingVoters > group.voters.size() / 2
        && (suspicion == null || lacking.size() < group.servers.size())) {
      List<Persister> disks = group.servers.stream().map(it -> it.disk.copy()).toList();
      suspicion = new Suspicion(group.now(), server, index, command, json, lacking, disks);
    }
  }

  /** A run without restarts may belong to a part that comes before persistence, so it is exempt. */
  void check() throws InterruptedException {
    if (suspicion != null && group.hasRestarted && !isExperimentRunning && group.hasTimeToWait()) {
      try (CalmPeriod _ = CalmPeriod.begin()) {
        experiment(suspicion);
      }
    }
  }

  private void experiment(Suspicion suspect) throws InterruptedException {
    TestRun run = group.cluster.run();
    ServerGroup servers = group.cluster.servers();
    run.step(
        "checking what %s would have restarted with at %s"
            .formatted(suspect.describeRestarted(), suspect.time));
    run.takeOver(); // stops the test's clients
    run.events().turnOff(); // the monitors would blame the servers for going back in time
    servers.crashAll();
    isExperimentRunning = true;
    group.cluster.network().reliable(true);
    for (int server : suspect.lacking) {
      servers.replaceDisk(server, suspect.disks.get(server));
      try {
        servers.start(server);
      } catch (RuntimeException thrown) {
        throw new GuaranteeChecker.SolutionException(thrown);
      }
    }
    Set<Integer> askedTerms = new HashSet<>();
    long deadline = group.nowNanos() + EXPERIMENT_LIMIT.toNanos();
    while (!hasSurvived && group.nowNanos() < deadline) {
      Thread.sleep(POLL);
      for (Server server : group.servers) {
        if (server.isRunning && server.state.isLeader() && askedTerms.add(server.state.term())) {
          RaftPeer raft = Objects.requireNonNull(server.raft);
          var _ =
              run.fork(
                  "starter", () -> servers.ask(server.number, () -> start(suspect, server, raft)));
        }
      }
    }
    servers.crashAll();
  }

  /**
   * A leader commits its log only along with an entry of its own. The suspect command serves as
   * that entry, because it is the one command that this solution is known to accept.
   */
  private StartResult start(Suspicion suspect, Server leader, RaftPeer raft) {
    StartResult result = raft.start(suspect.command);
    if (result.isLeader() && result.index() <= suspect.index) {
      throw fail(
          suspect,
          "S%d is elected with a log that ends at index %d"
              .formatted(leader.number, result.index() - 1));
    }
    return result;
  }

  private void onCommandAfterRestart(Suspicion suspect, int server, int index, Object command) {
    if (index < suspect.index) {
      return;
    }
    CommandJson json = CommandJson.of(command);
    if (index == suspect.index
        && json.differsFrom(suspect.json)
        && !suspect.command.equals(command)) {
      throw fail(suspect, "S%d applies %s there".formatted(server, json));
    }
    endExperiment();
  }

  /** Call this on the thread of a server that has received a command. */
  void endExperiment() {
    if (isExperimentRunning) {
      hasSurvived = true;
      // Later entries may rightly differ from those of the original run, so none may be applied.
      Runnable _ = SimulatedHost.suspendCurrentHost();
    }
  }

  private CheckFailedError fail(Suspicion suspect, String outcome) {
    Subject entry = new Subject(List.of(suspect.server), List.of(suspect.index));
    group.cluster.run().events().diagnosis().subjects().blame(entry);
    return CheckFailedError.unsafe(
        "at %s, S%d applied %s at index %d before a majority had persisted it: if every server"
            + " crashes at that moment and %s restart%s, %s",
        suspect.time,
        suspect.server,
        suspect.json,
        suspect.index,
        suspect.describeRestarted(),
        suspect.lacking.size() == 1 ? "s" : "",
        outcome);
  }
}
