package labkit.cluster.requirements;

import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import labkit.Requirement;

/**
 * Works out the circumstances in which requirements are at stake in one group, and reports each
 * {@link Cell}. It holds on to a stake until it knows what came next.
 */
final class Circumstances {
  /** Longer than the shortest deadlines, with their slack. */
  private static final long QUIET_NANOS = Duration.ofMillis(1300).toNanos();

  /** What happens later than this is no longer the sequel. */
  private static final long SEQUEL_NANOS = Duration.ofMillis(3500).toNanos();

  /** Equal stakes within this time count once. */
  private static final long TICK_NANOS = Duration.ofMillis(50).toNanos();

  /** For these, only the calls to the server itself are its load. Others depend on the leader's. */
  private static final Set<Requirement> ABOUT_OWN_CALLS =
      EnumSet.of(
          Requirement.START_RETURNS,
          Requirement.DEPOSED_SUBMIT,
          Requirement.OVERWRITTEN_SUBMIT,
          Requirement.COVERED_SUBMIT,
          Requirement.FOLLOWER_SUBMIT,
          Requirement.KILLED_SUBMIT);

  private record Stake(Requirement requirement, int server, Set<Circumstance> known, long nanos) {}

  private final Group group;
  private final Consumer<Cell> listener;
  private final Load load = new Load();
  private final Map<Integer, Experience> servers = new HashMap<>();
  private final Set<Stake> open = new HashSet<>();

  Circumstances(Group group, Consumer<Cell> listener) {
    this.group = group;
    this.listener = listener;
  }

  Experience of(int server) {
    return servers.computeIfAbsent(server, _ -> new Experience());
  }

  void onStarted(int server, long nanos) {
    if (servers.containsKey(server)) {
      update(nanos);
      of(server).onRestart();
    } else {
      servers.put(server, new Experience());
    }
  }

  void onCall(int server, Object operation, long nanos) {
    load.onCall(operation, nanos);
    of(server).load.onCall(operation, nanos);
  }

  void atStake(Requirement requirement, int server, long nanos) {
    Set<Circumstance> known = of(server).history();
    known.addAll(of(server).lag());
    Load calls = ABOUT_OWN_CALLS.contains(requirement) ? of(server).load : load;
    calls.at(nanos).ifPresent(known::add);
    Stake stake = new Stake(requirement, server, known, nanos - nanos % TICK_NANOS);
    if (open.add(stake)) {
      report(stake, Set.of());
    }
  }

  /** Call this in each round of checks, and whenever a link changes. */
  void update(long nanos) {
    servers.forEach((id, experience) -> {
      if (experience.isOutageDue(nanos)) {
        onFault(experience.awaySinceNanos());
        experience.beginOutage();
      }
      Server server = group.server(id);
      if (server != null) {
        experience.onApplied(server.applied);
      }
      experience.update(
          server == null || !group.majority().contains(server), group.highestApplied(), nanos);
    });
    open.removeIf(stake -> isSettled(stake, nanos));
  }

  /** Reports a stake again if a quiet spell has followed, and returns whether to forget it. */
  private boolean isSettled(Stake stake, long nanos) {
    long age = nanos - stake.nanos;
    if (age >= QUIET_NANOS && nanos - load.lastCallNanos() >= QUIET_NANOS) {
      report(stake, Set.of(Circumstance.THEN_QUIET));
      return true;
    }

    return age >= SEQUEL_NANOS;
  }

  /** A crash is not the sequel of what it puts at stake itself. */
  private void onFault(long nanos) {
    open.removeIf(stake -> {
      boolean isEarlier = stake.nanos + TICK_NANOS <= nanos;
      if (isEarlier) {
        report(stake, Set.of(Circumstance.THEN_FAULT));
      }
      return isEarlier;
    });
  }

  /** The lag is read again, because a server that returns gets its snapshot only after the news. */
  private void report(Stake stake, Set<Circumstance> sequel) {
    Set<Circumstance> all = of(stake.server).lag();
    all.addAll(stake.known);
    if (all.stream().noneMatch(it -> it.aspect == Circumstance.Aspect.LAG)) {
      all.add(Circumstance.CLOSE_BEHIND);
    }
    all.addAll(sequel);
    Cell.allOf(stake.requirement, all).forEach(listener);
  }
}
