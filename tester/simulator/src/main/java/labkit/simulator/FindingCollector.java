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
import labkit.UserCode;
import labkit.events.Counted;
import labkit.events.Event;
import labkit.events.ThreadSentence;
import labkit.simulator.WaitGraph.Wait;
import labkit.simulator.WaitGraph.What;

/** Collects deadlocks, busy loops and locks held across an RPC. */
final class FindingCollector {

  private static final long NANOS_FROM_LOOK_TO_LOOK = 1_000_000_000;
  private static final int MAX_PER_KIND = 5;
  private static final int MAX_HOLDERS = 5;

  private final Scheduler scheduler;
  private final Map<SimulatedThread, Event.Warned> busyLoops = new LinkedHashMap<>();

  /** One finding for each place in the code. */
  private final Set<Event.Warned> locksAcrossRpcs = new LinkedHashSet<>();

  /** What was refused, with the place in the code. */
  private final Set<String> refusals = new LinkedHashSet<>();

  private long nextLookNanos;
  private Optional<Event.Warned> suspected = Optional.empty();
  private Optional<Event.Warned> deadlock = Optional.empty();

  FindingCollector(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /** Remembers what the code under test may never look at. */
  NotSimulatedException refused(NotSimulatedException why) {
    if (refusals.size() < MAX_PER_KIND) {
      refusals.add(String.valueOf(why.getMessage()));
    }
    return why;
  }

  Set<String> refusals() {
    return Collections.unmodifiableSet(refusals);
  }

  /** A thread begins a call to another host. */
  void rpcBegins(SimulatedThread thread) {
    if (holdsUsersLock(thread)) {
      lockHeld(
          "an RPC at %s, which blocks other threads until the call returns"
              .formatted(thread.place()));
    }
  }

  /** A thread begins to send to a channel without a buffer. */
  void sendBegins(SimulatedThread thread) {
    if (holdsUsersLock(thread)) {
      lockHeld(
          ("a send to the ApplyChannel at %s, which blocks other threads until the"
                  + " service receives the message")
              .formatted(thread.place()));
    }
  }

  /**
   * A thread wakes another one. If it has finished an RPC while the other one was waiting, the
   * other one has in effect waited for that RPC, as with {@code join()} of a future that makes the
   * call.
   */
  void wakes(SimulatedThread thread, SimulatedThread woken) {
    if (thread != woken
        && woken.host == thread.host
        && thread.calls.callEndedNanos() >= woken.stoppedNanos()
        && woken.isWaitingForResult()
        && holdsUsersLock(woken)) {
      lockHeld(
          ("an RPC at %s that %s makes on the holder's behalf, which blocks other"
                  + " threads until the call returns")
              .formatted(woken.place(), thread));
    }
  }

  private static boolean holdsUsersLock(SimulatedThread thread) {
    return thread.host != null && thread.held.hasUsersLock();
  }

  private void lockHeld(String across) {
    locksAcrossRpcs.add(finding(Event.Warning.LOCK_ACROSS_RPC, "a lock is held across " + across));
  }

  /** A thread has been looping for so long that it must be waiting for others. */
  void busyLoop(SimulatedThread thread) {
    if (!busyLoops.containsKey(thread)) {
      busyLoops.put(
          thread,
          finding(
              Event.Warning.BUSY_LOOP,
              "busy loop: ",
              thread.inSentence(),
              " at %s spins without sleeping or waiting on a condition".formatted(thread.place())));
    }
  }

  /** Looks for a deadlock, at most once in a virtual second. */
  void look() {
    if (scheduler.timers.nowNanos() >= nextLookNanos && deadlock.isEmpty()) {
      nextLookNanos = scheduler.timers.nowNanos() + NANOS_FROM_LOOK_TO_LOOK;
      scheduler.threads.forgetEnded();
      Optional<Event.Warned> found = findDeadlock();
      if (found.isPresent() && found.equals(suspected)) { // seen twice, so it lasts
        deadlock = found;
      }
      suspected = found;
    }
  }

  /** All findings, the worst first. */
  List<Event.Warned> all() {
    List<Event.Warned> all = new ArrayList<>();
    deadlockNow().ifPresent(all::add);
    busyLoops.values().stream().limit(MAX_PER_KIND).forEach(all::add);
    locksAcrossRpcs.stream().limit(MAX_PER_KIND).forEach(all::add);
    return all;
  }

  private Optional<Event.Warned> deadlockNow() {
    return deadlock.or(this::findDeadlock);
  }

  private Optional<Event.Warned> findDeadlock() {
    return SimulatedWaits.of(scheduler.threads).circles().stream()
        .findFirst()
        .map(WaitGraph::deadlock);
  }

  /** Why threads do not go on: a deadlock, a busy loop, or a lock whose holder waits. */
  Optional<Event.Warned> standstill() {
    return deadlockNow()
        .or(() -> busyLoops.values().stream().findFirst())
        .or(() -> locksAcrossRpcs.stream().findFirst().filter(_ -> !locksInDemand().isEmpty()))
        .or(() -> inDemand().stream().findFirst());
  }

  /** The threads that wait while others wait for their locks, or to run on them. */
  List<Event.Warned> inDemand() {
    return Stream.concat(locksInDemand().stream(), BusyExecutors.in(scheduler).stream()).toList();
  }

  private List<Event.Warned> locksInDemand() {
    WaitGraph<SimulatedThread> waits = SimulatedWaits.of(scheduler.threads);
    return waits.byHolder().entrySet().stream()
        .filter(holder -> isStuck(holder.getKey(), waits.waits()))
        .limit(MAX_HOLDERS)
        .map(holder -> inDemand(holder.getKey(), holder.getValue()))
        .toList();
  }

  /** Whether neither this thread can run nor the one whose lock it waits for, and so on. */
  private static boolean isStuck(
      SimulatedThread thread, Map<SimulatedThread, Wait<SimulatedThread>> waits) {
    Set<SimulatedThread> way = new HashSet<>();
    SimulatedThread next = thread;
    while (next != null && way.add(next)) {
      if (next.isAboutToGoOn()) {
        return false;
      }
      Wait<SimulatedThread> wait = waits.get(next);
      next = wait == null || wait.what() == What.REPLY ? null : wait.by();
    }
    return true;
  }

  private static Event.Warned inDemand(
      SimulatedThread holder, List<Wait<SimulatedThread>> waiting) {
    return waiting.stream()
        .filter(wait -> wait.what() == What.RECEIVER)
        .findFirst()
        .map(wait -> receiverInDemand(holder, wait.waiting()))
        .orElseGet(() -> lockInDemand(holder, waiting));
  }

  /**
   * The service waits in a call of its Raft, such as {@code snapshot()}, while the Raft waits for
   * the service. Nobody knows who should wake the service, so this may be no deadlock.
   */
  private static Event.Warned receiverInDemand(SimulatedThread receiver, SimulatedThread sender) {
    String call = UserCode.callOfRaft(receiver.stackTrace()).map(" in %s()"::formatted).orElse("");
    return finding(
        Event.Warning.LOCK_IN_DEMAND,
        sender.inSentence(),
        sender.at() + " waits for ",
        receiver.inSentence(),
        " to receive a message, but the receiver is blocked%s%s".formatted(call, receiver.at()));
  }

  private static Event.Warned lockInDemand(
      SimulatedThread holder, List<Wait<SimulatedThread>> waiting) {
    return finding(
        Event.Warning.LOCK_IN_DEMAND,
        holder.inSentence(),
        "%s holds a lock that is blocking %s: %s"
            .formatted(
                holder.thread().isAlive() ? holder.at() : " has exited but still",
                Counted.of(waiting.size(), "thread", "threads"),
                WaitGraph.names(waiting)));
  }

  static Event.Warned finding(Event.Warning kind, Object... parts) {
    return new Event.Warned(kind, ThreadSentence.of(parts), List.of());
  }
}
