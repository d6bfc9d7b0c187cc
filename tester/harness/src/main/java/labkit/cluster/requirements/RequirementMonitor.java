package labkit.cluster.requirements;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import labkit.Requirement;
import labkit.events.Act;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.events.ServerId;
import labkit.events.Subject;
import org.apache.commons.lang3.ClassUtils;
import org.jspecify.annotations.Nullable;
import raft.RaftState;

/**
 * Follows one simulated run, and checks its lab's requirements in short intervals. It relies only
 * on the contracts and on the fate of messages, so it is fair to every design.
 *
 * <p>Threading: needs no lock, because the simulator never preempts the kit's code.
 */
public final class RequirementMonitor {

  private static final long ROUND_NANOS = Duration.ofMillis(40).toNanos();

  /** The lab of each package of tests that is held to the requirements. */
  private static final Map<String, Integer> LABS =
      Map.of("raft", 3, "rsm", 4, "kvraft", 4, "shardkv", 5);

  private final int lab;
  private final LongSupplier clock;
  private final Backtracking backtracking;
  private final Findings findings;
  private final Traffic traffic = new Traffic();
  private final ClerkReplies clerkReplies = new ClerkReplies();
  private final Deadlines deadlines;
  private final CallChecks calls;
  private final Map<Integer, Group> groups = new TreeMap<>();

  private final @Nullable Stakes stakes;

  // For group 0, which is the only one in Labs 3 and 4.
  private @Nullable LogChecks logs;
  private @Nullable LeaderChecks leaders;

  private long lastRoundNanos;
  private int newestConfig;
  private boolean hasCrashed;

  private RequirementMonitor(
      int lab,
      LongSupplier clock,
      boolean areClocksSkewed,
      Backtracking backtracking,
      Findings findings) {
    this.lab = lab;
    this.clock = clock;
    this.backtracking = backtracking;
    this.findings = findings;
    deadlines = new Deadlines(findings, areClocksSkewed);
    calls = new CallChecks(traffic, deadlines);
    stakes =
        findings.wantsCells() ? new Stakes(lab, groups, calls, traffic, findings::onReached) : null;
  }

  /** Empty unless the class tests Lab 3, 4 or 5. The clock counts nanoseconds from the start. */
  public static Optional<RequirementMonitor> of(
      String testClass,
      LongSupplier clock,
      boolean areClocksSkewed,
      Backtracking backtracking,
      Findings findings) {
    return Optional.ofNullable(LABS.get(ClassUtils.getPackageName(testClass)))
        .map(lab -> new RequirementMonitor(lab, clock, areClocksSkewed, backtracking, findings));
  }

  // ---- What no event shows

  public void onGroupAdded(int number, int size, Testbed testbed) {
    Group group = new Group(size, testbed, traffic);
    groups.put(number, group);
    if (number == 0) {
      logs = new LogChecks(group, deadlines, backtracking, findings);
      leaders = lab == 3 ? new LeaderChecks(group, traffic, findings) : null;
    }
  }

  public void onLinksChanged(int number) {
    Group group = groups.get(number);
    if (group != null) {
      group.onLinksChanged(clock.getAsLong());
      if (stakes != null) {
        stakes.onLinksChanged(group, clock.getAsLong());
      }
    }
  }

  /** A result of getState(). A server's results must arrive in order. */
  public void onState(int id, RaftState state) {
    Server server = server(id);
    if (server == null) {
      return;
    }
    long nanos = clock.getAsLong();
    if (leaders != null && state.term() > server.state.term()) {
      leaders.onTerm(server, state.term(), nanos);
    }
    if (stakes != null && state.isLeader() && !state.equals(server.state)) {
      stakes.onElected(id, nanos);
    }
    server.state = state;
    checkIfDue(nanos);
  }

  /** Reports a call to Raft's start(). Run the result when the call ends. */
  public Runnable onStartCalled(int id) {
    Server server = server(id);
    LogChecks checks = logs;
    if (server == null || checks == null) {
      return () -> {};
    }
    checks.onStartCalled(server);
    if (stakes != null) {
      stakes.onStartCalled(id, clock.getAsLong());
    }
    if (leaders != null) {
      leaders.onStartCalled(server, clock.getAsLong());
    }
    check(clock.getAsLong());
    return () -> checks.onStartEnded(server);
  }

  /** The test is about to call a server's kill(). */
  public void onKill(int id) {
    if (stakes != null) {
      stakes.onKill(id, clock.getAsLong());
    }
    onStopped(id);
  }

  private void onStopped(int id) {
    Server server = server(id);
    if (server != null) {
      server.isRunning = false;
      calls.onStopped(id);
      onLinksChanged(ServerId.groupOf(id));
    }
  }

  /** The test's service will keep a server's Raft waiting for this long. */
  public void onServiceBusy(int id, Duration time) {
    Server server = server(id);
    if (server != null) {
      server.hasSlowService = true;
    }
    if (time.toNanos() > Traffic.LATE_NANOS) {
      excuse(id, clock.getAsLong() + time.toNanos());
    }
  }

  /** Reports a call to a controller's query(). Give the result the configuration's number. */
  public IntConsumer onQuery(int client) {
    int known = newestConfig;
    return found -> {
      newestConfig = Math.max(newestConfig, found);
      if (found < known) {
        findings.fail(
            Requirement.CONFIG_ADVANCES,
            Subject.NONE,
            Act.NONE,
            ("%s's query() returned configuration %d, but an earlier one had returned %d;"
                    + " a controller must never replace a newer configuration")
                .formatted(Caller.client(client), found, known));
      }
    };
  }

  /** A call of a Lab 4 clerk has returned, and this is the result of its leader(). */
  public void onLeaderNamed(int client, int named) {
    Server server = server(named);
    if (server == null || !server.state.isLeader()) {
      clerkReplies.check(client, named, clock.getAsLong());
    }
  }

  /** Ask for this last, because a wrong result says more about a clerk than its leader() does. */
  public Optional<String> describeWrongLeader() {
    return clerkReplies.firstViolation();
  }

  /** The test may hold back a client's requests before they reach the network. */
  public void onClientRelayed(int client) {
    calls.excuse(client);
  }

  // ---- Events

  public void onEvent(RecordedEvent entry) {
    try {
      if (!hasCrashed) {
        update(entry);
      }
    } catch (RuntimeException thrown) {
      onCrash(thrown);
    }
  }

  /** The exception would otherwise reach the solution's thread, and be blamed on its code. */
  private void onCrash(RuntimeException thrown) {
    hasCrashed = true;
    findings.onCrash(thrown);
  }

  private void update(RecordedEvent entry) {
    long nanos = entry.nanos();
    if (stakes != null) {
      stakes.onEvent(entry.event(), nanos);
    }
    switch (entry.event()) {
      case Event.Sent sent -> onSent(sent, nanos);
      case Event.Delivered(long rpc, int _) -> onDelivered(rpc, nanos);
      case Event.Answered(long rpc, int _, var reply) -> traffic.onAnswered(rpc, reply, nanos);
      case Event.Arrived(long rpc, Caller _) -> onArrived(rpc, nanos);
      case Event.Lost(long rpc, Caller _, var _) -> traffic.onLost(rpc, nanos);
      case Event.Redelivered(Event.Sent copy) -> onRedelivered(copy, nanos);
      case Event.Called called -> {
        Server target = called.target().map(this::server).orElse(null);
        calls.onCalled(called, target != null && target.state.isLeader(), nanos);
        clerkReplies.onCalled(called.client(), nanos);
        if (target != null) {
          check(nanos); // or a submit that returns at once would never count
        }
      }
      case Event.Returned returned -> calls.onEnded(returned.operation());
      case Event.Abandoned(int operation) -> calls.onEnded(operation);
      case Event.ClientReachChanged change -> calls.onReachChanged(change, nanos);
      case Event.GroupRemoved(int number) -> groups.remove(number);
      case Event.ServerEvent event -> onServerEvent(event, nanos);
      default -> {}
    }
  }

  private void onServerEvent(Event.ServerEvent event, long nanos) {
    Group group = groups.get(ServerId.groupOf(event.server()));
    if (group != null && event instanceof Event.Started) {
      group.onStarted(event.server(), nanos);
    }
    Server server = server(event.server());
    if (group == null || server == null) {
      return;
    }
    switch (event) {
      case Event.Crashed(int id) -> {
        traffic.onCrashed(id);
        onStopped(id);
      }
      case Event.StateRestored restored when restored.snapshotBytes() > 0 ->
          group.onRestoredSnapshot(server, restored.snapshotBytes());
      case Event.Saved saved when saved.isNewSnapshot() -> {
        server.snapshotBytes = saved.snapshotBytes();

        server.unsavedSnapshotNanos = -1;
      }
      case Event.SnapshotTaken(int _, int index, int bytes) when logs != null ->
          logs.onSnapshotTaken(server, index, bytes, nanos);
      case Event.Applied(int _, int index, Object _) -> group.onCommand(server, index);
      case Event.SnapshotApplied(int _, int index) -> {
        // Raft may have ignored the service's own snapshot, because it had this newer one.
        server.unsavedSnapshotNanos = -1;
        server.snapshotIndex = index;
        group.onApplied(server, index);
      }
      case Event.Accepted(int _, int index, int term) -> {
        if (leaders != null) {
          leaders.onAccepted(server, index, nanos);
        }
        server.onAccepted(index, term);
      }
      default -> {}
    }
  }

  private void onSent(Event.Sent sent, long nanos) {
    traffic.onSent(sent.rpc(), sent.from(), sent.to(), !canReach(sent.from(), sent.to()), nanos);
    if (leaders != null && sent.from().kind() == Caller.Kind.SERVER) {
      leaders.onSent(sent.from().number(), sent.to(), sent.request().bytes(), nanos);
    }
    checkIfDue(nanos);
  }

  private boolean canReach(Caller from, int to) {
    Group group = groups.get(ServerId.groupOf(to));
    Server receiver = server(to);
    if (group == null || receiver == null) {
      return false;
    }
    if (from.kind() == Caller.Kind.CLIENT) {
      return calls.canReach(from.number(), to);
    }
    Server sender = server(from.number());
    return sender != null && group.isLinked(sender, receiver);
  }

  private void onDelivered(long rpc, long nanos) {
    Traffic.Flight flight = traffic.flight(rpc);
    if (flight == null) {
      return;
    }
    if (flight.from.kind() == Caller.Kind.SERVER) {
      if (flight.isLate(nanos)) {
        excuse(flight.to, nanos); // it may bring a newer term from a server that is now cut off
      }
      if (leaders != null) {
        leaders.onDelivered(flight.from.number(), flight.to, nanos);
      }
    }
    traffic.onDelivered(flight, nanos);
  }

  private void onArrived(long rpc, long nanos) {
    Traffic.Flight flight = traffic.flight(rpc);
    if (flight != null) {
      if (flight.from.kind() == Caller.Kind.SERVER && flight.isLate(nanos)) {
        excuse(flight.from.number(), nanos);
      }
      if (leaders != null && flight.from.kind() == Caller.Kind.SERVER) {
        leaders.onReply(flight.to, flight.from.number(), nanos);
      }
      if (lab == 4 && flight.from.kind() == Caller.Kind.CLIENT) {
        clerkReplies.onReply(flight.from.number(), flight.to, flight.reply, nanos);
      }
      traffic.onArrived(rpc, flight, nanos);
    }
  }

  /** A duplicate is no excuse, unless it comes from a server that the receiver cannot hear. */
  private void onRedelivered(Event.Sent copy, long nanos) {
    if (copy.from().kind() == Caller.Kind.SERVER && !canReach(copy.from(), copy.to())) {
      excuse(copy.to(), nanos);
    }
  }

  private void excuse(int id, long untilNanos) {
    Server server = server(id);
    if (server != null) {
      server.excusedUntilNanos = Math.max(server.excusedUntilNanos, untilNanos);
    }
  }

  private @Nullable Server server(int id) {
    Group group = groups.get(ServerId.groupOf(id));
    return group == null ? null : group.server(id);
  }

  // ---- Checking

  private void checkIfDue(long nanos) {
    if (nanos - lastRoundNanos >= ROUND_NANOS) {
      check(nanos);
    }
  }

  private void check(long nanos) {
    try {
      if (!hasCrashed) {
        checkAll(nanos);
      }
    } catch (RuntimeException thrown) {
      onCrash(thrown);
    }
  }

  private void checkAll(long nanos) {
    Group first = groups.get(0);
    if (first == null || logs == null) {
      return;
    }
    lastRoundNanos = nanos;
    traffic.checkFlights(nanos);

    deadlines.beginRound(nanos);
    if (leaders != null) {
      leaders.check(nanos);
      logs.checkRaft();
    } else if (lab == 4) {
      calls.checkReplicated(first, nanos);
      logs.checkReplicas();
    } else {
      calls.checkSharded(groups.values());
    }
    if (stakes != null) {
      stakes.onRound(leaders != null && leaders.hasSettledLeader(nanos), nanos);
    }
  }
}
