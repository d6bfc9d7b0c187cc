package labkit.cluster.requirements;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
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
      case Event.Answered(long rpc, int server, MessageJson reply) ->
          onSent(rpc, server, reply, nanos);
      case Event.Delivered(long rpc, int server) -> at(server, nanos, it -> onDelivered(rpc, it));
      case Event.Arrived(long rpc, Caller caller) when caller.kind() == Caller.Kind.SERVER ->
          at(caller.number(), nanos, it -> onReceived(rpc, Circumstance.REPLY, it));
      case Event.Called called ->
          called.target().ifPresent(server -> at(server, nanos, Stakes::onSubmit));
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
    place.circumstances.onCall(place.server.id, place.nanos);
    if (place.isInMajority() && lab == 4) {
      place.atStake(Requirement.CLERK_RETURNS);
    } else if (place.isInMajority()) {
      boolean isStep = calls.isMovingShards(flight.from.number());
      place.atStake(isStep ? Requirement.CHANGE_COMPLETES : Requirement.CALL_RETURNS);
    }
  }

  private void onReceived(long rpc, Circumstance kind, Place place) {
    if (!place.experience().onReceived(terms.getOrDefault(rpc, MessageFields.UNKNOWN), kind)) {
      return;
    }
    if (lab == 3) {
      place.atStake(Requirement.ONE_LEADER);
    } else if (place.server.state.isLeader() && calls.hasSubmitsAt(place.server.id)) {
      place.atStake(Requirement.DEPOSED_SUBMIT);
    }
  }

  private static void onSubmit(Place place) {
    place.circumstances.onCall(place.server.id, place.nanos);
    if (!place.server.state.isLeader()) {
      place.atStake(Requirement.FOLLOWER_SUBMIT);
    } else if (place.isInMajority()) {
      place.atStake(place.group.isWhole() ? Requirement.SUBMIT_RETURNS : Requirement.EXECUTION);
    }
  }

  private void onServerEvent(Event.ServerEvent event, Place place) {
    switch (event) {
      case Event.Accepted _ when place.isInMajority() -> place.atStake(Requirement.COMMIT);
      case Event.Applied _ -> onApplied(place);
      case Event.SnapshotApplied _ -> {
        place.experience().onSnapshot();
        onApplied(place);
      }
      case Event.StateRestored restored when restored.snapshotBytes() > 0 ->
          place.experience().onSnapshot();
      case Event.SnapshotTaken _ -> place.atStake(Requirement.SNAPSHOT_TRIMS);
      case Event.Saved saved when lab == 4 && saved.isNewSnapshot() ->
          place.atStake(Requirement.LOG_LIMIT);
      case Event.Crashed _ when lab == 3 -> place.atStake(Requirement.RESTART_KEEPS_STATE);
      default -> {}
    }
  }

  private void onApplied(Place place) {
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
          it.circumstances.onCall(server, nanos);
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
      boolean isLeaderless =
          lab == 3 && group.leader() == null && nanos - group.calmSinceNanos() > LEADERLESS_NANOS;
      for (Server server : group.majority()) {
        if (isLeaderless || hasSettledLeader) {
          Requirement requirement = isLeaderless ? Requirement.ELECTION : Requirement.STABLE_LEADER;
          of(group).atStake(requirement, server.id, nanos);
        }
      }
    }
  }
}
