package labkit.monitors;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import labkit.events.Event;
import labkit.events.ViolationKind;
import labkit.monitors.clients.AppliedOperations;
import labkit.monitors.clients.ClerkRules;
import labkit.monitors.clients.EarlyAnswers;
import labkit.monitors.clients.JobRules;
import labkit.monitors.clients.LockRules;
import labkit.monitors.clients.RequestNumbers;
import labkit.monitors.clients.ServiceAnswers;
import labkit.monitors.clients.SingleServerPuts;
import labkit.monitors.facts.ClusterFacts;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.Monitor;

/** Creates all monitors and finds those that override a method. */
final class AllMonitors {

  private AllMonitors() {}

  /** If two can find the same fault, the one with the better explanation comes first. */
  static List<Monitor> of(ClusterFacts facts, MonitorRunner.Pace pace) {
    AppliedOperations operations = new AppliedOperations();
    RequestNumbers numbers = new RequestNumbers();
    List<Monitor> all =
        new ArrayList<>(
            List.of(
                new OwnRules(),
                new VoteRules.OneVote(),
                new VoteRules.LeadersVotes(),
                new VoteRules.OneLeader(),
                new VoteRules.SaidToLead(),
                new PersistenceRules.TermsGrow(),
                new VoteRules.UpToDateVotes(),
                new LogRules.LogMatching(),
                new LogRules.AcknowledgedEntries(),
                new LogRules.LeaderAppendOnly(),
                new ApplyRules.CommitRule(),
                new LogRules.LeaderCompleteness(),
                new PersistenceRules.SavedFirst(),
                new PersistenceRules.SavedTermAndVote(),
                new ApplyRules.AppliedInOrder(),
                new ApplyRules.StateMachineSafety(),
                new SnapshotRules.SnapshotsKept(operations),
                operations, // before the monitors that use it
                new SnapshotRules.EmptySnapshots(operations),
                new SingleServerPuts(operations),
                new ServiceAnswers(operations),
                new EarlyAnswers(),
                numbers, // before the monitor that uses it
                new ClerkRules.ClerkAnswers(operations, numbers),
                new ClerkRules.CounterAnswers(),
                new LockRules(),
                new JobRules(),
                new RequestSuspicions.LeaderRefuses(),
                new BacktrackingSuspicions.RefusedAgain(),
                new LeaderSuspicions.HeartbeatPace(),
                new ServerSuspicions.RepeatedTasks(),
                new ServerSuspicions.FailedLookups(),
                new ServerSuspicions.KeptOverRestarts()));
    if (pace == MonitorRunner.Pace.STEADY) {
      all.addAll(
          List.of(
              new LeaderSuspicions.CommitsInTime(),
              new ReplicationSuspicions.CommittedNotApplied(),
              new ReplicationSuspicions.LeftBehind(),
              new BacktrackingSuspicions.AcknowledgedSnapshots(),
              new ReplicationSuspicions.DelayedEntries(),
              new BacktrackingSuspicions.OneEntryAHeartbeat(),
              new ElectionSuspicions.EndlessElections(),
              new LeaderSuspicions.SilentLeader(),
              new VotingSuspicions.RefusedVotes(),
              new CandidateSuspicions.WonElections(),
              new CandidateSuspicions.VotesInParallel(),
              new CandidateSuspicions.SilentCandidates(),
              new CandidateSuspicions.TermsOfCampaigns(),
              new VotingSuspicions.LeaderCampaigns(),
              new VotingSuspicions.LaterTermIgnored(),
              new ElectionSuspicions.ElectionDue(),
              new ServerSuspicions.PromptHandlers(),
              new RequestSuspicions.AnswersInTime()));
    }
    all.forEach(monitor -> monitor.facts = facts);
    return all;
  }

  /** Whether other monitors depend on this one's state, and so cannot continue without it. */
  static boolean isSharedTracker(Monitor monitor) {
    return monitor instanceof AppliedOperations || monitor instanceof RequestNumbers;
  }

  /** Calling only these saves time: most monitors need only a few kinds of events. */
  static List<Monitor> thatOverride(String method, List<Monitor> monitors) {
    return monitors.stream()
        .filter(monitor ->
            Arrays.stream(monitor.getClass().getDeclaredMethods())
                .map(Method::getName)
                .anyMatch(method::equals))
        .collect(Collectors.toCollection(ArrayList::new));
  }

  /** Reports the violations that a lab's own tests record with {@code TestRun.breaksRule}. */
  private static final class OwnRules extends Monitor {

    @Override
    public void onEvent(Event event) {
      if (event instanceof Event.RuleBroken(String headline, var servers)) {
        reportViolation(Evidence.of(ViolationKind.CUSTOM, headline))
            .at(servers.toArray(Integer[]::new))
            .lastsWhile(() -> true);
      }
    }
  }
}
