package labkit.cluster.requirements;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import labkit.Requirement;
import labkit.cluster.requirements.Deadlines.Complaint;
import labkit.events.Act;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.Request;
import labkit.events.Subject;

/** The deadlines for the test's calls to submit(), to clerks and to controllers. */
final class CallChecks {

  /** Ample time for submit() to call start(), and for the kit to poll the term after that. */
  private static final long START_NANOS = Duration.ofMillis(200).toNanos();

  private static final int MAX_TEXT_LENGTH = 60;
  private static final int UNKNOWN = -1;

  private static final class Call {
    final Event.Called event;
    final long sinceNanos;

    /** For a submit: whether its server led when it began. */
    final boolean wasAtLeader;

    /** For a submit: its server's term at a time when it must have called start(). */
    int term = UNKNOWN;

    Call(Event.Called event, long nanos, boolean wasAtLeader) {
      this.event = event;
      this.wasAtLeader = wasAtLeader;
      sinceNanos = nanos;
    }

    boolean movesShards() {
      return event.request() instanceof Request.Configure
          || event.request() == Request.Simple.INIT_CONTROLLER;
    }

    Complaint complain(String condition) {
      String text = event.text();
      String caller = event.target().isPresent() ? "" : Caller.client(event.client()) + "'s ";
      String shown =
          text.length() > MAX_TEXT_LENGTH ? text.substring(0, MAX_TEXT_LENGTH) + "..." : text;
      Caller receiver = event.target().map(Caller::server).orElse(Caller.client(event.client()));
      return new Complaint(
          caller + shown + " has not returned",
          condition,
          Subject.of(
              new Subject.Call(
                  receiver, Subject.Call.methodIn(text), event.operation(), sinceNanos)),
          Act.NONE);
    }
  }

  private final Traffic traffic;
  private final Deadlines deadlines;
  private final Map<Integer, Call> calls = new LinkedHashMap<>();
  private final Map<Integer, Event.ClientReachChanged> reach = new HashMap<>();
  private final Set<Integer> excusedClients = new HashSet<>();
  private int finishedChanges;

  CallChecks(Traffic traffic, Deadlines deadlines) {
    this.traffic = traffic;
    this.deadlines = deadlines;
  }

  void onCalled(Event.Called event, boolean isAtLeader, long nanos) {
    calls.put(event.operation(), new Call(event, nanos, isAtLeader));
  }

  void onEnded(int operation) {
    Call call = calls.remove(operation);
    if (call != null && call.movesShards()) {
      finishedChanges++;
    }
  }

  void onStopped(int server) {
    calls.values().removeIf(call -> call.event.target().orElse(UNKNOWN) == server);
  }

  boolean hasSubmitsAt(int server) {
    return calls.values().stream().anyMatch(call -> call.event.target().orElse(UNKNOWN) == server);
  }

  boolean isMovingShards(int client) {
    return calls.values().stream().anyMatch(it -> it.event.client() == client && it.movesShards());
  }

  Optional<Event.Called> pendingCall(int client) {
    return calls.values().stream()
        .map(it -> it.event)
        .filter(it -> it.client() == client)
        .findFirst();
  }

  void onReachChanged(Event.ClientReachChanged change, long nanos) {
    reach.put(change.client(), change);
    traffic.onClientTrouble(change.client(), nanos);
  }

  boolean canReach(int client, int server) {
    Event.ClientReachChanged limit = reach.get(client);
    return limit == null || limit.reachesAll() || limit.servers().contains(server);
  }

  void excuse(int client) {
    excusedClients.add(client);
  }

  /** Lab 4's checks. */
  void checkReplicated(Group group, long nanos) {
    if (calls.isEmpty()) {
      return;
    }
    long calmNanos = group.calmSinceNanos();
    for (Call call : calls.values()) {
      Server target = call.event.target().map(group::server).orElse(null);
      if (target != null) {
        checkSubmit(call, target, group, calmNanos, nanos);
      } else if (call.event.target().isEmpty() && reachesOnlyMajority(call.event.client(), group)) {
        deadlines.expect(
            Requirement.CLERK_RETURNS,
            List.of(call),
            Math.max(calmNanos, traffic.lastTroubleNanos(call.event.client())),
            () -> call.complain("its clerk and a majority have been connected, without faults,"));
      }
    }
  }

  private void checkSubmit(Call call, Server server, Group group, long calmNanos, long nanos) {
    long disturbedNanos = group.lastDisturbedNanos(server);
    int term = server.state.term();
    if (call.term == UNKNOWN && nanos - Math.max(call.sinceNanos, disturbedNanos) > START_NANOS) {
      call.term = term;
    }
    if (!server.state.isLeader() || (call.term != UNKNOWN && call.term != term)) {
      // The kit only polls, so it may be wrong about the server's role when the call began.
      // If a plan has relaxed one of the two deadlines, the longer one therefore applies.
      int order = Requirement.DEPOSED_SUBMIT.limit().compareTo(Requirement.FOLLOWER_SUBMIT.limit());
      boolean isDeposed = order == 0 ? call.wasAtLeader : order > 0;
      deadlines.expect(
          isDeposed ? Requirement.DEPOSED_SUBMIT : Requirement.FOLLOWER_SUBMIT,
          List.of(call),
          disturbedNanos,
          () ->
              call.complain(
                  server
                      + (server.state.isLeader()
                          ? " has known of a newer term"
                          : " has known that it is not the leader")));
    } else if (group.majority().contains(server)) {
      deadlines.expect(
          group.isWhole() ? Requirement.SUBMIT_RETURNS : Requirement.EXECUTION,
          List.of(call),
          calmNanos,
          () -> call.complain(group.describeCalm()));
    }
  }

  /** A clerk that also reaches a leader in the minority may rightly keep waiting for it. */
  private boolean reachesOnlyMajority(int client, Group group) {
    if (excusedClients.contains(client) || group.majority().isEmpty()) {
      return false;
    }
    return group.running().stream()
        .allMatch(server -> group.majority().contains(server) == canReach(client, server.id));
  }

  /**
   * Lab 5's check. The kit cannot tell which groups a call needs, so all of them must be healthy,
   * and so must every controller that may have left a shard frozen.
   */
  void checkSharded(Collection<Group> groups) {
    if (calls.isEmpty() || !groups.stream().allMatch(Group::isUndivided)) {
      return;
    }
    long calmNanos = 0;
    for (Group group : groups) {
      calmNanos = Math.max(calmNanos, group.calmSinceNanos());
    }
    for (Call call : calls.values()) {
      if (call.movesShards()) {
        if (isHindered(call.event.client())) {
          return;
        }
        calmNanos = Math.max(calmNanos, traffic.lastTroubleNanos(call.event.client()));
      }
    }
    for (Call call : calls.values()) {
      int client = call.event.client();
      if (!isHindered(client)) {
        deadlines.expect(
            Requirement.CALL_RETURNS,
            List.of(call, finishedChanges),
            Math.max(calmNanos, traffic.lastTroubleNanos(client)),
            () -> call.complain("every group has had a connected majority, without faults,"));
      }
    }
  }

  private boolean isHindered(int client) {
    Event.ClientReachChanged limit = reach.get(client);
    return excusedClients.contains(client) || (limit != null && !limit.reachesAll());
  }
}
