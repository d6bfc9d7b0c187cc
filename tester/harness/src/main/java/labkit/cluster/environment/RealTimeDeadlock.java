package labkit.cluster.environment;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.events.Event;
import labkit.events.ThreadSentence;
import labkit.simulator.WaitGraph;
import labkit.simulator.WaitGraph.Resource;
import labkit.simulator.WaitGraph.Wait;

/**
 * Server threads that are stuck in a real-time (unsimulated) test, either in a cycle of waits or
 * behind a lock holder that is waiting without a timeout.
 *
 * @param details one line per thread in a cycle, or a note on what cannot be determined
 * @param waits the waits involved, which confirm the deadlock if they are still there later
 */
public record RealTimeDeadlock(
    Kind kind, String summary, List<String> details, List<Wait<OwnedThread>> waits) {

  public enum Kind {
    /** Certainly stuck, because each thread is waiting for the next. */
    CYCLE,
    /** Possibly stuck, unless the event that the lock holder is waiting for happens. */
    CHAIN
  }

  public RealTimeDeadlock {
    details = List.copyOf(details);
    waits = List.copyOf(waits);
  }

  private boolean persistsIn(RealTimeDeadlock later) {
    return later.waits.containsAll(waits);
  }

  /** The first current deadlock that includes all the waits of an earlier one. */
  public static Optional<RealTimeDeadlock> firstPersistent(
      List<RealTimeDeadlock> earlier, List<RealTimeDeadlock> now) {
    return now.stream()
        .filter(found -> earlier.stream().anyMatch(before -> before.persistsIn(found)))
        .findFirst();
  }

  /** Finds the deadlocks among a test's threads, with cycles first. */
  public static List<RealTimeDeadlock> find(
      Collection<OwnedThread> threads, Optional<InFlightRpcs> rpcs) {
    WaitGraph<OwnedThread> graph = new LockWaits(threads, rpcs).graph();
    List<RealTimeDeadlock> all = new ArrayList<>();
    graph.cycles().forEach(cycle -> all.add(cycle(cycle)));
    graph
        .waitsByHolder()
        .forEach((holder, waiting) -> {
          Wait<OwnedThread> holderWait = graph.waits().get(holder);
          if (holderWait != null && !holderWait.resource().isLock()) {
            all.add(chain(holderWait, waiting));
          }
        });
    for (Wait<OwnedThread> wait : graph.waits().values()) {
      if (wait.resource() == Resource.MONITOR
          && wait.owner() == null // the monitor's holder is unknown
          && !wait.waiter().belongsToTest()) {
        behindUnknownHolder(wait, threads, graph.waits()).ifPresent(all::add);
      }
    }
    return all;
  }

  public List<String> lines() {
    return Stream.concat(
            Stream.of("note: " + summary), details.stream().map(detail -> "    " + detail))
        .toList();
  }

  private static RealTimeDeadlock cycle(List<Wait<OwnedThread>> cycle) {
    Event.Warned found = WaitGraph.describeDeadlock(cycle);
    return new RealTimeDeadlock(
        Kind.CYCLE,
        found.summary().text(),
        found.details().stream().map(ThreadSentence::text).toList(),
        cycle);
  }

  /** Describes a lock whose holder is waiting for something other than a lock. */
  private static RealTimeDeadlock chain(
      Wait<OwnedThread> holderWait, List<Wait<OwnedThread>> waiting) {
    List<Wait<OwnedThread>> all = new ArrayList<>(waiting);
    all.add(holderWait);
    return new RealTimeDeadlock(
        Kind.CHAIN,
        "%s waits for %s while holding a lock that blocks %d thread(s): %s"
            .formatted(
                holderWait.waiter().fullName() + holderWait.waiter().callsSuffix(),
                holderWait.resource().text,
                waiting.size(),
                WaitGraph.describeWaiters(waiting)),
        List.of(),
        all);
  }

  /**
   * Handles a monitor whose holder the JVM does not reveal. The holder must be on the same server,
   * so if all of that server's threads are waiting without a timeout, the holder is too.
   */
  private static Optional<RealTimeDeadlock> behindUnknownHolder(
      Wait<OwnedThread> wait,
      Collection<OwnedThread> threads,
      Map<OwnedThread, Wait<OwnedThread>> waits) {
    List<OwnedThread> serverThreads =
        threads.stream()
            .filter(owned -> owned.owner().equals(wait.waiter().owner())) // on the same server
            .filter(owned -> !owned.locationSuffix().isEmpty()) // has user code on its stack
            .toList();
    if (!waits.keySet().containsAll(serverThreads)) {
      return Optional.empty();
    }
    List<Wait<OwnedThread>> all = serverThreads.stream().map(waits::get).toList();
    List<Wait<OwnedThread>> nonLockWaits =
        all.stream().filter(other -> !other.resource().isLock()).toList();
    String suspects =
        nonLockWaits.isEmpty()
            ? "all of them are waiting for monitors: " + WaitGraph.describeWaiters(all)
            : "it may be one of these: " + WaitGraph.describeWaiters(nonLockWaits);
    return Optional.of(
        new RealTimeDeadlock(
            Kind.CHAIN,
            wait.waiter()
                + " is waiting for a monitor, and all other threads on its server are blocked too",
            List.of(
                "the JVM cannot safely report which thread holds a monitor when"
                    + " virtual threads are involved; "
                    + suspects),
            all));
  }
}
