package labkit.simulator;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import labkit.events.Event;
import labkit.events.Plurals;
import labkit.events.ThreadSentence;
import labkit.simulator.WaitGraph.Resource;
import labkit.simulator.WaitGraph.Wait;
import labkit.usercode.UserCode;

/**
 * Collects warnings about deadlocks, busy loops, locks held across RPCs, blocking in the common
 * pool, and unsupported calls.
 */
final class WarningCollector {

  private static final long CHECK_INTERVAL_NANOS = 1_000_000_000;
  private static final long LONG_WAIT_NANOS = 500_000_000;
  private static final int MAX_REPORTED_PER_KIND = 5;

  /** A busy wait that is shorter than this may be about to end. */
  private static final long LONG_SPIN_NANOS = 1_000_000_000;

  /** A thread's latest busy loop. */
  private record Spin(int number, long sinceNanos) {}

  private final Scheduler scheduler;
  private final Map<SimulatedThread, Event.Warned> busyLoops = new LinkedHashMap<>();

  /** Includes locks held across a send to the ApplyChannel. Repeated warnings are kept once. */
  private final Set<Event.Warned> locksAcrossRpcs = new LinkedHashSet<>();

  private final Set<String> unsupportedCalls = new LinkedHashSet<>();

  private final CommonPoolBlocking commonPool = new CommonPoolBlocking();

  private final Map<SimulatedThread, Spin> spins = new LinkedHashMap<>();
  private List<SimulatedThread> deadlocked = List.of();
  private long nextCheckNanos;
  private Optional<Event.Warned> suspectedDeadlock = Optional.empty();
  private Optional<Event.Warned> deadlock = Optional.empty();

  WarningCollector(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /** Records the exception, which the code under test may swallow, and returns it for throwing. */
  NotSimulatedException recordUnsupportedCall(NotSimulatedException exception) {
    if (unsupportedCalls.size() < MAX_REPORTED_PER_KIND) {
      unsupportedCalls.add(String.valueOf(exception.getMessage()));
    }
    return exception;
  }

  Set<String> unsupportedCalls() {
    return Collections.unmodifiableSet(unsupportedCalls);
  }

  void onRpc(SimulatedThread thread) {
    commonPool.onRpc(thread);
    if (holdsUserLock(thread)) {
      recordLockHeldAcross(
          "an RPC%s, which blocks other threads until the call returns"
              .formatted(thread.locationSuffix()));
    }
  }

  void onChannelSend(SimulatedThread thread) {
    if (holdsUserLock(thread)) {
      recordLockHeldAcross(
          ("a send to the ApplyChannel%s, which blocks other threads until the"
                  + " service receives the message")
              .formatted(thread.locationSuffix()));
    }
  }

  /**
   * Detects a lock held across another thread's RPC. If the waking thread finished an RPC while the
   * woken thread was blocked, the woken thread was in effect waiting for that RPC, as when it joins
   * a future that makes the call.
   */
  void onUnpark(SimulatedThread waker, SimulatedThread woken) {
    if (waker != woken
        && woken.host == waker.host // the same simulated machine
        && waker.kitCalls.lastRpcEndNanos() >= woken.lastRanNanos()
        && woken.isWaitingForResult()
        && holdsUserLock(woken)) {
      recordLockHeldAcross(
          ("an RPC%s that %s makes on the holder's behalf, which blocks other"
                  + " threads until the call returns")
              .formatted(woken.locationSuffix(), waker));
    }
  }

  private static boolean holdsUserLock(SimulatedThread thread) {
    return thread.host != null && thread.heldLocks.hasUserLock(); // test threads have no host
  }

  private void recordLockHeldAcross(String call) {
    locksAcrossRpcs.add(warning(Event.Warning.LOCK_ACROSS_RPC, "a lock is held across " + call));
  }

  void recordBusyLoop(SimulatedThread thread) {
    Spin spin = spins.get(thread);
    if (spin == null || spin.number != thread.polling.waitCount()) {
      spins.put(thread, new Spin(thread.polling.waitCount(), scheduler.timers.nowNanos()));
      busyLoops.computeIfAbsent(thread, _ -> describeBusyLoop(thread, "spun"));
    }
  }

  private static Event.Warned describeBusyLoop(SimulatedThread thread, String verb) {
    return warning(
        Event.Warning.BUSY_LOOP,
        "busy loop: ",
        thread.asServerThread(),
        " "
            + verb
            + " without sleeping or waiting on a condition"
            + UserCode.placeSuffix(thread.stackTrace(), 2));
  }

  private Optional<Event.Warned> currentBusyLoop() {
    return spins.entrySet().stream()
        .filter(it -> it.getKey().isAlive() && it.getKey().polling.isInBusyLoop())
        .filter(it -> scheduler.timers.nowNanos() - it.getValue().sinceNanos >= LONG_SPIN_NANOS)
        .findFirst()
        .map(it -> describeBusyLoop(it.getKey(), "spins"));
  }

  /** Looks for a deadlock or a blocked common pool, at most once per virtual second. */
  void inspectThreads() {
    if (scheduler.timers.nowNanos() >= nextCheckNanos && deadlock.isEmpty()) {
      nextCheckNanos = scheduler.timers.nowNanos() + CHECK_INTERVAL_NANOS;
      scheduler.threads.removeEnded();
      scheduler.threads.alive().forEach(it -> commonPool.inspect(it, scheduler.timers.nowNanos()));
      Optional<Event.Warned> found = findDeadlock();
      if (found.isPresent() && found.equals(suspectedDeadlock)) { // seen twice, so not transient
        deadlock = found;
        deadlocked =
            SimulatedWaits.of(scheduler.threads).cycles().getFirst().stream()
                .map(Wait::waiter)
                .toList();
      }
      suspectedDeadlock = found;
    }
  }

  /** The warnings so far, most severe first. */
  List<Event.Warned> all() {
    List<Event.Warned> all = new ArrayList<>();
    deadlock.or(this::findDeadlock).ifPresent(all::add);
    busyLoops.values().stream().limit(MAX_REPORTED_PER_KIND).forEach(all::add);
    locksAcrossRpcs.stream().limit(MAX_REPORTED_PER_KIND).forEach(all::add);
    commonPool.warning().ifPresent(all::add);
    return all;
  }

  private Optional<Event.Warned> findDeadlock() {
    return SimulatedWaits.of(scheduler.threads).cycles().stream()
        .findFirst()
        .map(WaitGraph::describeDeadlock);
  }

  /**
   * Explains a lack of progress by what is stuck now: a deadlock, a busy loop, or a thread that
   * blocks others.
   */
  Optional<Event.Warned> noProgressCause() {
    return deadlock
        .filter(_ -> deadlocked.stream().allMatch(SimulatedThread::isAlive))
        .or(this::findDeadlock)
        .or(this::currentBusyLoop)
        .or(() -> blockers().stream().findFirst());
  }

  /** Blocked threads that hold up others, because they hold a lock or occupy an executor. */
  List<Event.Warned> blockers() {
    return Stream.concat(blockedHolders().stream(), BlockedExecutors.find(scheduler).stream())
        .toList();
  }

  private List<Event.Warned> blockedHolders() {
    WaitGraph<SimulatedThread> waits = SimulatedWaits.of(scheduler.threads);
    Set<String> places = new HashSet<>(); // every server tends to have the same problem
    return waits.waitsByHolder().entrySet().stream()
        .filter(holder -> isStuck(holder.getKey(), waits.waits()))
        .filter(holder -> holder.getValue().stream().anyMatch(this::hasLasted))
        .filter(holder -> places.add(holder.getKey().callsSuffix()))
        .limit(MAX_REPORTED_PER_KIND)
        .map(holder -> describeBlocker(holder.getKey(), holder.getValue()))
        .toList();
  }

  /** Correct code also waits briefly, as for a service that is busy with the previous message. */
  private boolean hasLasted(Wait<SimulatedThread> wait) {
    return scheduler.timers.nowNanos() - wait.waiter().lastRanNanos() >= LONG_WAIT_NANOS;
  }

  /** Whether this thread is blocked, as are all that it transitively waits for (RPCs aside). */
  private static boolean isStuck(
      SimulatedThread thread, Map<SimulatedThread, Wait<SimulatedThread>> waits) {
    Set<SimulatedThread> visited = new HashSet<>();
    SimulatedThread next = thread;
    while (next != null && visited.add(next)) {
      if (next.canMakeProgress()) {
        return false;
      }
      Wait<SimulatedThread> wait = waits.get(next);
      next = wait == null || !wait.resource().isHeldByOwner() ? null : wait.owner();
    }
    return true;
  }

  private static Event.Warned describeBlocker(
      SimulatedThread holder, List<Wait<SimulatedThread>> waiting) {
    for (Wait<SimulatedThread> wait : waiting) {
      if (wait.resource() == Resource.RECEIVER) {
        return describeBlockedReceiver(holder, wait.waiter());
      }
    }
    return warning(
        Event.Warning.LOCK_IN_DEMAND,
        holder.asServerThread(),
        " %s; that blocks %s: %s"
            .formatted(
                holder.thread().isAlive()
                    ? "holds a lock while it waits" + holder.callsSuffix()
                    : "has exited but still holds a lock",
                Plurals.of(waiting.size(), "thread", "threads"),
                WaitGraph.describeWaiters(waiting)));
  }

  /**
   * The service (the receiver) is blocked in a call to Raft, such as {@code snapshot()}, while Raft
   * (the sender) waits for it on the ApplyChannel. We cannot tell which thread should wake the
   * service, so this may not be a deadlock.
   */
  private static Event.Warned describeBlockedReceiver(
      SimulatedThread receiver, SimulatedThread sender) {
    return warning(
        Event.Warning.LOCK_IN_DEMAND,
        sender.asServerThread(),
        sender.locationSuffix() + " waits for ",
        receiver.asServerThread(),
        " to receive a message, but the receiver is blocked" + receiver.callsSuffix());
  }

  static Event.Warned warning(Event.Warning kind, Object... parts) {
    return new Event.Warned(kind, ThreadSentence.of(parts), List.of());
  }
}
