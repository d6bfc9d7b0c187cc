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
import labkit.simulator.WaitGraph.Wait;
import labkit.simulator.WaitGraph.What;

/**
 * Threads of servers that cannot go on, in real time: they wait for locks in a circle, or for a
 * lock whose holder waits without a limit.
 *
 * @param kind which of these two
 * @param what all of it in a sentence
 * @param details a line for each thread of a circle, or what cannot be known
 * @param waits the waits that make it up; if they are the same some time later, that is proof
 */
public record RealTimeDeadlock(
    Kind kind, String what, List<String> details, List<Wait<OwnedThread>> waits) {

  /** How sure it is that the threads never go on. */
  public enum Kind {
    /** Certain: each of them waits for the next. */
    CIRCLE,
    /** Unknown: they go on if what the last one waits for happens. */
    CHAIN
  }

  public RealTimeDeadlock {
    details = List.copyOf(details);
    waits = List.copyOf(waits);
  }

  /** Whether a later sample has found the same threads in the same waits, and perhaps more. */
  private boolean isIn(RealTimeDeadlock later) {
    return later.waits.containsAll(waits);
  }

  /** The first deadlock that an earlier sample has found, too. */
  public static Optional<RealTimeDeadlock> lasting(
      List<RealTimeDeadlock> earlier, List<RealTimeDeadlock> now) {
    return now.stream()
        .filter(found -> earlier.stream().anyMatch(before -> before.isIn(found)))
        .findFirst();
  }

  /** Finds the deadlocks among a test's threads; circles come first. */
  public static List<RealTimeDeadlock> find(
      Collection<OwnedThread> threads, Optional<OpenRpcs> rpcs) {
    WaitGraph<OwnedThread> graph = LockWaits.of(threads, rpcs);
    List<RealTimeDeadlock> all = new ArrayList<>();
    graph.circles().forEach(circle -> all.add(circle(circle)));
    graph
        .byHolder()
        .forEach((holder, waiting) -> {
          Wait<OwnedThread> last = graph.waits().get(holder);
          if (last != null && !last.what().isHeld()) {
            all.add(chain(last, waiting));
          }
        });
    for (Wait<OwnedThread> wait : graph.waits().values()) {
      if (wait.what() == What.MONITOR && wait.by() == null && !wait.waiting().isTests()) {
        unknownHolder(wait, threads, graph.waits()).ifPresent(all::add);
      }
    }
    return all;
  }

  /** The lines to print about it. */
  public List<String> lines() {
    String first = (kind == Kind.CIRCLE ? "warning: " : "note: ") + what;
    return Stream.concat(Stream.of(first), details.stream().map(detail -> "    " + detail))
        .toList();
  }

  private static RealTimeDeadlock circle(List<Wait<OwnedThread>> circle) {
    Event.Warned found = WaitGraph.deadlock(circle);
    return new RealTimeDeadlock(
        Kind.CIRCLE,
        found.what().text(),
        found.details().stream().map(ThreadSentence::text).toList(),
        circle);
  }

  /** A lock whose holder waits for something that is no lock. */
  private static RealTimeDeadlock chain(Wait<OwnedThread> last, List<Wait<OwnedThread>> waiting) {
    List<Wait<OwnedThread>> all = new ArrayList<>(waiting);
    all.add(last);
    return new RealTimeDeadlock(
        Kind.CHAIN,
        "%s waits for %s while holding a lock that blocks %d thread(s): %s"
            .formatted(last.waiting(), last.what().text, waiting.size(), WaitGraph.names(waiting)),
        List.of(),
        all);
  }

  /**
   * A monitor whose holder the JVM does not tell. A thread of the same server must hold it. If all
   * of them wait without a limit, the holder does, too.
   */
  private static Optional<RealTimeDeadlock> unknownHolder(
      Wait<OwnedThread> wait,
      Collection<OwnedThread> threads,
      Map<OwnedThread, Wait<OwnedThread>> waits) {
    List<OwnedThread> ofServer =
        threads.stream()
            .filter(found -> found.owner().equals(wait.waiting().owner()))
            .filter(found -> !found.at().isEmpty())
            .toList();
    if (!waits.keySet().containsAll(ofServer)) {
      return Optional.empty();
    }
    List<Wait<OwnedThread>> all = ofServer.stream().map(waits::get).toList();
    List<Wait<OwnedThread>> others = all.stream().filter(other -> !other.what().isHeld()).toList();
    String possible =
        others.isEmpty()
            ? "all of them are waiting for monitors: " + WaitGraph.names(all)
            : "it may be one of these: " + WaitGraph.names(others);
    return Optional.of(
        new RealTimeDeadlock(
            Kind.CHAIN,
            wait.waiting()
                + " is waiting for a monitor, and all other threads on its server are blocked too",
            List.of(
                "the JVM cannot safely report which thread holds a monitor when"
                    + " virtual threads are involved; "
                    + possible),
            all));
  }
}
