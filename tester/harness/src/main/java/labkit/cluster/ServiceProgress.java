package labkit.cluster;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import labkit.events.Event;
import labkit.simulator.Simulation;
import org.jspecify.annotations.Nullable;
import raft.RaftPeer;

/**
 * What the service of a server instance has taken from its Raft, and what a snapshot covers that it
 * gives to its Raft.
 *
 * <p>Threading: any thread.
 */
final class ServiceProgress {

  /** Whether a class is a Raft, by the name of the class. */
  private static final Map<String, Boolean> RAFTS = new ConcurrentHashMap<>();

  /** The last message, and the thread that has taken it. */
  private record Taken(Thread thread, int index) {}

  private volatile @Nullable Taken last;

  /** The calling thread has taken a message from Raft. */
  void takes(int index) {
    last = new Taken(Thread.currentThread(), index);
  }

  /** The index of the last message; 0 before the first one. */
  int index() {
    Taken taken = last;
    return taken == null ? 0 : taken.index;
  }

  /** The thread that has taken the last message, if it has ended. */
  Optional<Thread> endedReceiver() {
    return Optional.ofNullable(last).map(Taken::thread).filter(thread -> !thread.isAlive());
  }

  /**
   * The last entry that a snapshot covers, if the service is just giving one to its Raft; else
   * {@link Event.Saved#NO_SNAPSHOT_CALL}. The snapshot is the service's state after the last
   * message, because the thread that takes the messages takes the next one only later.
   */
  int snapshotCall() {
    Taken taken = last;
    return taken != null && mayLookAt(taken.thread) && isInSnapshot(taken.thread)
        ? taken.index
        : Event.Saved.NO_SNAPSHOT_CALL;
  }

  /**
   * Whether it changes nothing to take the stack trace of a thread. In a simulation, that would
   * wake another thread than the running one.
   */
  private static boolean mayLookAt(Thread thread) {
    return thread == Thread.currentThread() || !Simulation.isRunning();
  }

  private static boolean isInSnapshot(Thread service) {
    return Arrays.stream(service.getStackTrace())
        .anyMatch(
            frame -> frame.getMethodName().equals("snapshot") && isRaft(frame.getClassName()));
  }

  // Not with computeIfAbsent, which may lock: most classes are already in the map.
  private static boolean isRaft(String className) {
    Boolean known = RAFTS.get(className);
    if (known == null) {
      known = isSubclassOfRaftPeer(className);
      RAFTS.put(className, known);
    }
    return known;
  }

  private static boolean isSubclassOfRaftPeer(String className) {
    try {
      ClassLoader loader = ServiceProgress.class.getClassLoader();
      return RaftPeer.class.isAssignableFrom(Class.forName(className, false, loader));
    } catch (ClassNotFoundException | LinkageError _) { // a class that another loader has made
      return false;
    }
  }
}
