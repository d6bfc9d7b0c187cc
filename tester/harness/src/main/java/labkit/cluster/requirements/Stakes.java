package labkit.cluster.requirements;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import labkit.Requirement;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.MessageJson;
import labkit.events.ServerId;
import labkit.messages.MessageFields;

/**
 * Knows when each requirement is <em>at stake</em>, which is when a bug could violate it. That
 * depends on what happens to a server, and not on how soon its code reacts.
 *
 * <p>Requirements that are at stake at the same moments share a stake, which is named after the
 * first of them in the catalog's circumstances.txt.
 *
 * <p>This measures the tests, and judges no solution. It reads the terms in messages, so it cannot
 * tell how a server learned the news if the solution gives that field another name.
 */
final class Stakes {
  /** A script's own elections are over sooner, and they prove nothing about a server's timer. */
  private static final long LEADERLESS_NANOS = Duration.ofMillis(200).toNanos();

  private final int lab;
  private final CallChecks calls;
  private final Traffic traffic;
  private final Consumer<Cell> listener;
  private final Map<Integer, Group> groups;
  private final Map<Group, Circumstances> circumstances = new HashMap<>();

  /** The term in the latest message of each RPC between servers. */
  private final Map<Long, Integer> terms = new HashMap<>();

  /** Each client's requests that are in flight, by RPC number. */
  private final Map<Long, List<String>> requests = new HashMap<>();

  /** The Puts and the steps of moves that have reached a leader. */
  private final Set<Object> attempted = new HashSet<>();

  /** The servers that have got a submit while they led a minority. */
  private final Set<Server> stranded = new HashSet<>();

  /** Such servers, from when they learn of a newer term until they apply something. */
  private final Set<Server> overruled = new HashSet<>();

  private boolean isShutDown;

  Stakes(
      int lab,
      Map<Integer, Group> groups,
      CallChecks calls,
      Traffic traffic,
      Consumer<Cell> listener) {
    this.lab = lab;
    this.groups = groups;
    this.calls = calls;
    this.traffic = traffic;
    this.listener = listener;
  }

  /** A running server, at some moment. */
  private record Place(Group group, Circumstances circumstances, Server server, long nanos) {
    void atStake(Requirement requirement) {
      circumstances.atStake(requirement, server.id, nanos);
    }

    Experience experience() {
      return circumstances.of(server.id);
    }

    boolean isBehind() {
      return server.applied < group.highestApplied();
    }

    boolean isInMajority() {
      return group.majority().contains(server);
    }
  }

  private Circumstances of(Group group) {
    return circumstances.computeIfAbsent(group, _ -> new Circumstances(group, listener));
  }

  private void at(int id, long nanos, Consumer<Place> action) {
    Group group = groups.get(ServerId.groupOf(id));
    Server server = group == null ? null : group.server(id);
    if (group != null && server != null) {
      action.accept(new Place(group, of(group), server, nanos));
    }
  }

  /** Call this before the checks see the event, so that a server that crashes is still running. */
  void onEvent(Event event, long nanos) {
    switch (event) {
      case Event.Sent sent when sent.from().kind() == Caller.Kind.SERVER ->
          onSent(sent.rpc(), sent.from().number(), sent.request(), nanos);
      case Event.Sent sent ->
          requests.put(sent.rpc(), List.of(sent.method(), sent.request().text()));
      case Event.Answered(long rpc, int server, MessageJson reply) -> {
        onSent(rpc, server, reply, nanos);
        if (lab == 5
            && MessageFields.of(reply).text("err").filter("ErrWrongGroup"::equals).isPresent()) {
          at(server, nanos, it -> it.atStake(Requirement.WRONG_GROUP));
        }
      }
      case Event.Step step when lab == 3 && step.equals(Event.Step.SHUTDOWN) -> onShutdown(nanos);
      case Event.Delivered(long rpc, int server) -> at(server, nanos, it -> onDelivered(rpc, it));
      case Event.Arrived(long rpc, Caller caller) when caller.kind() == Caller.Kind.SERVER ->
          at(caller.number(), nanos, it -> onReceived(rpc, Circumstance.REPLY, it));
      case Event.Called called ->
          called.target().ifPresent(server -> at(server, nanos, this::onSubmit));
      case Event.Started(int server) -> {
        Group group = groups.get(ServerId.groupOf(server));
        if (group != null) {
          of(group).onStarted(server, nanos);
        }
      }
      case Event.ServerEvent own -> at(own.server(), nanos, it -> onServerEvent(own, it));
      default -> {}
    }
  }

  private void onSent(long rpc, int sender, MessageJson message, long nanos) {
    int term = MessageFields.of(message).number("term");
    terms.put(rpc, term);
    at(sender, nanos, it -> it.experience().onSent(term));
  }

  private void onDelivered(long rpc, Place place) {
    Traffic.Flight flight = traffic.flight(rpc);
    if (flight == null || flight.from.kind() == Caller.Kind.SERVER) {
      onReceived(rpc, Circumstance.REQUEST, place);
      return;
    }
    int client = flight.from.number();
    Optional<Event.Called> call = calls.pendingCall(client);
    place.circumstances.onCall(place.server.id, call.isPresent() ? call.get() : rpc, place.nanos);
    boolean isStep = calls.isMovingShards(client);
    List<String> request = requests.remove(rpc);
    if (!place.isInMajority()) {
      if (lab == 4 && place.server.state.isLeader() && place.isBehind()) {
        place.atStake(Requirement.LOGGED_GETS);
      }
    } else if (isStep) {
      place.atStake(Requirement.CHANGE_COMPLETES);
      if (request != null && isRepeated(request, place)) {
        place.atStake(Requirement.OLD_STEPS);
      }
    } else {
      place.atStake(lab == 4 ? Requirement.CLERK_RETURNS : Requirement.CALL_RETURNS);
      if (call.filter(it -> it.request().isPut() && isRepeated(it, place)).isPresent()) {
        place.atStake(lab == 4 ? Requirement.ERR_MAYBE : Requirement.UNCERTAIN_PUT);
      }
    }
  }

  /** Whether a leader gets something that may already have been executed. */
  private boolean isRepeated(Object what, Place place) {
    return place.server.state.isLeader() && !attempted.add(what);
  }

  private void onReceived(long rpc, Circumstance kind, Place place) {
    if (!place.experience().onReceived(terms.getOrDefault(rpc, MessageFields.UNKNOWN), kind)) {
      return;
    }
    if (stranded.remove(place.server)) {
      overruled.add(place.server);
    }
    if (lab == 3) {
      place.atStake(Requirement.ONE_LEADER);
    } else if (place.server.state.isLeader() && calls.hasSubmitsAt(place.server.id)) {
      place.atStake(Requirement.DEPOSED_SUBMIT);
    }
  }

  private void onSubmit(Place place) {
    place.circumstances.onCall(place.server.id, new Object(), place.nanos);
    if (!place.server.state.isLeader()) {
      place.atStake(Requirement.FOLLOWER_SUBMIT);
    } else if (place.isInMajority()) {
      place.atStake(place.group.isWhole() ? Requirement.SUBMIT_RETURNS : Requirement.EXECUTION);
    } else {
      stranded.add(place.server);
    }
  }

  private void onServerEvent(Event.ServerEvent event, Place place) {
    switch (event) {
      case Event.Accepted _ when place.isInMajority() -> place.atStake(Requirement.COMMIT);
      case Event.Applied _ -> onApplied(place, Requirement.OVERWRITTEN_SUBMIT);
      case Event.SnapshotApplied _ -> {
        onSnapshot(place, Requirement.SNAPSHOT_DELIVERY);
        onApplied(place, Requirement.COVERED_SUBMIT);
      }
      case Event.StateRestored restored when restored.snapshotBytes() > 0 ->
          onSnapshot(place, Requirement.RESTORE_ON_STARTUP);
      case Event.SnapshotTaken _ -> place.atStake(Requirement.SNAPSHOT_TRIMS);
      case Event.Saved saved when lab == 4 && saved.isNewSnapshot() ->
          place.atStake(Requirement.LOG_LIMIT);
      case Event.Crashed _ when lab == 3 && !isShutDown ->
          place.atStake(Requirement.RESTART_KEEPS_STATE);
      default -> {}
    }
  }

  /** A service gets a snapshot. The requirement applies only in its own lab. */
  private void onSnapshot(Place place, Requirement requirement) {
    place.experience().onSnapshot();
    if (lab == 5) {
      place.atStake(Requirement.GROUP_SNAPSHOTS);
    } else if (lab == requirement.lab()) {
      place.atStake(requirement);
    }
  }

  private void onShutdown(long nanos) {
    isShutDown = true;
    for (Group group : groups.values()) {
      group
          .running()
          .forEach(it -> of(group).atStake(Requirement.SILENCE_AFTER_KILL, it.id, nanos));
    }
  }

  private void onApplied(Place place, Requirement ifOverruled) {
    if (overruled.remove(place.server)) {
      place.atStake(ifOverruled);
    }
    if (lab < 5 && place.isInMajority() && !place.server.state.isLeader()) {
      place.atStake(lab == 3 ? Requirement.FOLLOWER_PROGRESS : Requirement.REPLICAS_CATCH_UP);
    }
  }

  void onElected(int server, long nanos) {
    at(
        server,
        nanos,
        it -> {
          it.experience().onElected();
          if (lab == 3) {
            it.atStake(Requirement.ONE_LEADER);
          }
        });
  }

  void onStartCalled(int server, long nanos) {
    at(
        server,
        nanos,
        it -> {
          it.circumstances.onCall(server, new Object(), nanos);
          it.atStake(Requirement.START_RETURNS);
        });
  }

  void onKill(int server, long nanos) {
    if (calls.hasSubmitsAt(server)) {
      at(server, nanos, it -> it.atStake(Requirement.KILLED_SUBMIT));
    }
  }

  void onLinksChanged(Group group, long nanos) {
    of(group).update(nanos);
  }

  /** {@code hasSettledLeader} says whether an election in Lab 3's group would now be needless. */
  void onRound(boolean hasSettledLeader, long nanos) {
    for (Group group : groups.values()) {
      of(group).update(nanos);
      Server leader = group.leader();
      if (leader != null
          && leader.lastCommand < leader.acceptedInTerm()
          && traffic.isKeptWaiting(leader.id, nanos)) {
        of(group).atStake(Requirement.RESEND, leader.id, nanos);
      }
      boolean isLeaderless =
          lab == 3 && leader == null && nanos - group.calmSinceNanos() > LEADERLESS_NANOS;
      for (Server server : group.majority()) {
        if (isLeaderless || hasSettledLeader) {
          Requirement requirement = isLeaderless ? Requirement.ELECTION : Requirement.STABLE_LEADER;
          of(group).atStake(requirement, server.id, nanos);
        }
      }
    }
  }
}
