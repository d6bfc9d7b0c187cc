package labkit.monitors;

import static labkit.events.Assumption.FIXED_MEMBERSHIP;
import static labkit.events.Assumption.RAFT;
import static labkit.monitors.facts.MessagePart.ENTRIES;
import static labkit.monitors.facts.MessagePart.PURPOSE;
import static labkit.monitors.facts.MessagePart.VOTES;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import labkit.events.Event;
import labkit.events.ViolationKind;
import labkit.monitors.clients.AppliedOperations;
import labkit.monitors.clients.ClerkRules;
import labkit.monitors.clients.ContractRules;
import labkit.monitors.clients.EarlyAnswers;
import labkit.monitors.clients.JobRules;
import labkit.monitors.clients.LockRules;
import labkit.monitors.clients.RequestNumbers;
import labkit.monitors.clients.ServiceAnswers;
import labkit.monitors.clients.SingleServerPuts;
import labkit.monitors.facts.Monitor;

/** The monitors (checks of invariants) for a server group, with or without Raft. */
final class AllMonitors {

  private AllMonitors() {}

  /**
   * {@link AppliedOperations} comes first, so that it is up to date when other monitors consult it.
   * Otherwise, the order only breaks ties: list the monitor with the better explanation first.
   */
  static List<Monitor> create() {
    AppliedOperations operations = new AppliedOperations();
    RequestNumbers requestIds = new RequestNumbers(); // the clerks' deduplication IDs
    List<Monitor> all = new ArrayList<>(List.of(operations, new OwnRules(), new ModelResults()));
    raftRules(operations).forEach(monitor -> all.add(monitor.assuming(RAFT)));
    all.add(new ContractRules());
    all.add(new SingleServerPuts(operations));
    all.add(new ServiceAnswers(operations));
    all.add(new EarlyAnswers());
    all.add(requestIds);
    all.add(new ClerkRules.ClerkAnswers(operations, requestIds));
    all.add(new ClerkRules.CounterAnswers());
    all.add(new LockRules());
    all.add(new JobRules());
    return all;
  }

  private static List<Monitor> raftRules(AppliedOperations operations) {
    return List.of(
        new VoteRules.OneVote(),
        new VoteRules.LeadersVotes().reading(VOTES).assuming(FIXED_MEMBERSHIP),
        new VoteRules.OneLeader(),
        new VoteRules.SaidToLead().reading(VOTES).assuming(FIXED_MEMBERSHIP),
        new VoteRules.TermsGrow(),
        new VoteRules.UpToDateVotes().reading(ENTRIES),
        new LogRules.LogMatching().reading(PURPOSE, ENTRIES),
        new LogRules.AcknowledgedEntries().reading(ENTRIES),
        new LogClaims().reading(PURPOSE, ENTRIES),
        new LogRules.LeaderAppendOnly(),
        new LogRules.CommitRule().reading(ENTRIES).assuming(FIXED_MEMBERSHIP),
        new LogRules.LeaderCompleteness(),
        new PersistenceRules.SavedFirst(),
        new PersistenceRules.SavedTermAndVote(),
        new ApplyRules.AppliedInOrder(),
        new ApplyRules.StateMachineSafety(),
        new SnapshotRules.SnapshotsKept(operations),
        new SnapshotRules.EmptySnapshots(operations));
  }

  /** Whether other monitors depend on this monitor's state, and so cannot continue without it. */
  static boolean isSharedTracker(Monitor monitor) {
    return monitor instanceof AppliedOperations || monitor instanceof RequestNumbers;
  }

  /** Reports the lab-specific violations that are recorded with {@code TestRun.breaksRule}. */
  private static final class OwnRules extends Monitor {

    @Override
    public void onEvent(Event event) {
      if (event instanceof Event.RuleBroken(String headline, var servers)) {
        reportViolation(ViolationKind.CUSTOM, headline)
            .involving(servers.toArray(Integer[]::new))
            .lastsWhile(() -> true); // violations that last until a failure are blamed first
      }
    }
  }

  /**
   * Reports a result that a lab's own model rejects, dated when the client received it. Operations
   * with a key are left to the key/value monitors, which can name a cause.
   */
  private static final class ModelResults extends Monitor {

    /** When each operation returned or, until then, when it was called. */
    private final Map<Integer, Long> nanosByOperation = new HashMap<>();

    @Override
    public void onEvent(Event event) {
      switch (event) {
        case Event.Called called when called.key().isEmpty() ->
            nanosByOperation.put(called.operation(), facts.nowNanos());
        case Event.Called called -> nanosByOperation.remove(called.operation());
        case Event.Returned returned ->
            nanosByOperation.replace(returned.operation(), facts.nowNanos());
        case Event.NotLinearizable verdict when !verdict.operations().isEmpty() -> {
          Long nanos = nanosByOperation.get(verdict.operations().getLast());
          if (nanos != null) {
            reportViolation(ViolationKind.IMPOSSIBLE_RESULT)
                .because("%s", verdict.explanation().getFirst())
                .since(nanos)
                .lastsWhile(() -> true);
          }
        }
        default -> {}
      }
    }
  }
}
