package labkit.simulator;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import labkit.events.Event;
import labkit.events.ThreadPosition;
import labkit.events.ThreadSentence;
import labkit.events.ThreadSentence.ServerThread;
import labkit.usercode.UserCode;
import org.jspecify.annotations.Nullable;

/**
 * A wait-for graph of the threads that are blocked without a timeout. Simulated and real-time runs
 * build it differently, but share the deadlock detection.
 */
public record WaitGraph<T extends WaitGraph.Node>(Map<T, Wait<T>> waits) {

  private static final int MAX_NAMES = 2;

  /** A thread, as reports refer to it. */
  public interface Node {
    ServerThread asServerThread();

    StackTraceElement[] stackTrace();

    /** A phrase to append to its name; see {@link UserCode#placeSuffix}. */
    default String locationSuffix() {
      return UserCode.placeSuffix(stackTrace(), 1);
    }

    /** Likewise with its callers, one of which took any lock that it holds. */
    default String callsSuffix() {
      return UserCode.placeSuffix(stackTrace(), ThreadPosition.MAX_FRAMES_OF_HOLDER);
    }
  }

  /** What a thread waits for. */
  public enum Resource {
    LOCK("a lock"),
    MONITOR("a monitor"),
    REPLY("the reply to an RPC"),
    /** The consumer of an ApplyChannel. */
    RECEIVER("another thread to receive its message"),
    EXIT("another thread to end"),
    OTHER("a signal");

    public final String text;

    Resource(String text) {
      this.text = text;
    }

    /** False if the awaited thread merely has work to finish, and so blocks nobody. */
    boolean isHeldByOwner() {
      return this != REPLY && this != EXIT;
    }

    public boolean isLock() {
      return this == LOCK || this == MONITOR;
    }
  }

  /**
   * An edge of the graph, from a waiting thread to the one that holds the lock or owes the reply.
   *
   * @param blocker the object that the thread is parked on, if known, which distinguishes this wait
   *     from the thread's later waits
   * @param owner the thread being waited for; null if it is unknown
   */
  public record Wait<T extends Node>(
      T waiter, Resource resource, @Nullable Object blocker, @Nullable T owner) {

    private ThreadSentence describe(String place, ServerThread other) {
      ServerThread thread = waiter.asServerThread();
      String waits = place + " waits for ";
      return switch (resource) {
        case LOCK, MONITOR ->
            ThreadSentence.of(thread, waits + resource.text + " that ", other, " holds");
        case RECEIVER -> ThreadSentence.of(thread, waits, other, " to receive its message");
        case EXIT -> ThreadSentence.of(thread, waits, other, " to end");
        case REPLY, OTHER -> ThreadSentence.of(thread, waits + "a reply from ", other);
      };
    }
  }

  /** The cycles in the graph. Each is listed once per member, starting at that member. */
  public List<List<Wait<T>>> cycles() {
    List<List<Wait<T>>> cycles = new ArrayList<>();
    for (Wait<T> first : waits.values()) {
      Set<Wait<T>> path = new LinkedHashSet<>();
      Wait<T> wait = first;
      while (wait != null && path.add(wait)) {
        wait = wait.owner == null ? null : waits.get(wait.owner);
      }
      if (first.equals(wait)) {
        cycles.add(List.copyOf(path));
      }
    }
    return cycles;
  }

  /** Describes a cycle in one sentence, with a detail for each thread. */
  public static <T extends Node> Event.Warned describeDeadlock(List<Wait<T>> cycle) {
    // The likeliest culprit is a thread that blocks while it holds a lock.
    Wait<T> forLock =
        cycle.stream().filter(it -> it.resource.isLock()).findFirst().orElse(cycle.getLast());
    T holder = cycle.get((cycle.indexOf(forLock) + 1) % cycle.size()).waiter;
    List<ThreadSentence> details = new ArrayList<>();
    Set<String> shown = new HashSet<>(Set.of(holder.callsSuffix()));
    for (int i = 0; i < cycle.size(); i++) {
      Wait<T> wait = cycle.get(i);
      T next = cycle.get((i + 1) % cycle.size()).waiter;
      String calls = wait.waiter.callsSuffix();
      String place = shown.add(calls) ? calls : wait.waiter.locationSuffix();
      details.add(wait.describe(place, next.asServerThread()));
    }
    boolean isForLock = forLock.resource.isLock();
    return new Event.Warned(
        Event.Warning.DEADLOCK,
        ThreadSentence.of(
            "deadlock: ",
            holder.asServerThread(),
            (isForLock ? " holds a lock while it is blocked" : " is blocked")
                + holder.callsSuffix()
                + "; ",
            forLock.waiter.asServerThread(),
            (isForLock ? " needs that lock" : " waits for it") + forLock.waiter.locationSuffix()),
        details);
  }

  /** Groups the waits by the awaited thread, leaving out waits for a reply, an exit or oneself. */
  public Map<T, List<Wait<T>>> waitsByHolder() {
    Map<T, List<Wait<T>>> byHolder = new LinkedHashMap<>();
    for (Wait<T> wait : waits.values()) {
      if (wait.resource.isHeldByOwner() && wait.owner != null && !wait.owner.equals(wait.waiter)) {
        byHolder.computeIfAbsent(wait.owner, _ -> new ArrayList<>()).add(wait);
      }
    }
    return byHolder;
  }

  /** Lists the first few waiting threads with their source locations. */
  public static <T extends Node> String describeWaiters(List<Wait<T>> waits) {
    int more = waits.size() - MAX_NAMES;
    return waits.stream()
            .limit(MAX_NAMES)
            .map(wait -> wait.waiter.asServerThread().fullName() + wait.waiter.locationSuffix())
            .collect(Collectors.joining(", "))
        + (more > 0 ? " and " + more + " more" : "");
  }
}
